package io.barrel.p2p.internal.runtime.loop;

import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/**
 * Creates threads that report an uncaught {@link OutOfMemoryError} or {@link LinkageError} as fatal. Linkage errors
 * of application code are caught where it is called, so these have aborted the node's own work, and whatever depends
 * on it would wait for ever. Other failures go to the thread's previous handler.
 */
public final class FatalErrorThreadFactory implements ThreadFactory {

    private final ThreadFactory delegate;
    private final Consumer<Throwable> onFatalError;

    /** Makes its threads with that factory. {@code onFatalError} is called on the thread of the task. */
    public FatalErrorThreadFactory(ThreadFactory delegate, Consumer<Throwable> onFatalError) {
        this.delegate = delegate;
        this.onFatalError = onFatalError;
    }

    /** A new daemon thread. */
    public static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    @Override
    public Thread newThread(Runnable task) {
        Thread thread = delegate.newThread(task);
        Thread.UncaughtExceptionHandler previous = thread.getUncaughtExceptionHandler();
        thread.setUncaughtExceptionHandler((failed, failure) -> {
            if (failure instanceof OutOfMemoryError || failure instanceof LinkageError) {
                onFatalError.accept(failure);
            } else {
                previous.uncaughtException(failed, failure);
            }
        });
        return thread;
    }
}
