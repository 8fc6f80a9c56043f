package io.barrel.p2p.loop;

import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/**
 * Creates threads that report an uncaught {@link OutOfMemoryError} or {@link LinkageError} as fatal. Linkage errors
 * of application code are caught where it is called, so these have aborted the node's own work, and whatever depends
 * on it would wait for ever. Other failures go to the thread's previous handler.
 */
public final class UncaughtErrors implements ThreadFactory {

    private final ThreadFactory threads;
    private final Consumer<Throwable> failed;

    /** Makes its threads with that factory. {@code failed} is called on the thread of the task. */
    public UncaughtErrors(ThreadFactory threads, Consumer<Throwable> failed) {
        this.threads = threads;
        this.failed = failed;
    }

    /** A new daemon thread. */
    public static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = threads.newThread(task);
        Thread.UncaughtExceptionHandler usual = thread.getUncaughtExceptionHandler();
        thread.setUncaughtExceptionHandler((of, failure) -> {
            if (failure instanceof OutOfMemoryError || failure instanceof LinkageError) {
                failed.accept(failure);
            } else {
                usual.uncaughtException(of, failure);
            }
        });
        return thread;
    }
}
