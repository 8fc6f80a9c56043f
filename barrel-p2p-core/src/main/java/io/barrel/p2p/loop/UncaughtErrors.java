package io.barrel.p2p.loop;

import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/**
 * Makes threads that report when a task ends for want of memory or of a class. Where the application is called, its {@link LinkageError} is caught,
 * so the node's own work was cut short, and what waits behind it would wait for ever. Other failures go to the handler that the thread had.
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
