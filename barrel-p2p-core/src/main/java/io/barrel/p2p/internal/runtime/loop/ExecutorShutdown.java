package io.barrel.p2p.internal.runtime.loop;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Shuts down executors within a grace period. */
public final class ExecutorShutdown {

    /** How long interrupted tasks are awaited. One that ignores the interrupt keeps its thread. */
    private static final long INTERRUPTED_MILLIS = 100;

    private ExecutorShutdown() {}

    /** Interrupts the running tasks and waits briefly for their threads to end. Returns the unstarted tasks. */
    public static List<Runnable> interrupt(ExecutorService executor) {
        List<Runnable> notStarted = executor.shutdownNow();
        try {
            executor.awaitTermination(INTERRUPTED_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return notStarted;
    }

    /** Waits for tasks to end for the given time, and interrupts those that take longer. Returns unstarted ones. */
    public static List<Runnable> close(ExecutorService executor, long graceMillis) {
        executor.shutdown();
        try {
            return executor.awaitTermination(graceMillis, TimeUnit.MILLISECONDS) ? List.of() : interrupt(executor);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return executor.shutdownNow();
        }
    }
}
