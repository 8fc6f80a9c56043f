package io.barrel.p2p.internal.base.concurrent;

import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A thread pool whose {@link #awaitTermination} also waits until its threads are no longer alive. */
public final class JoiningThreadPool extends ThreadPoolExecutor {

    private final JoinableThreads threads;

    /** The parameters are those of {@link ThreadPoolExecutor}. */
    public JoiningThreadPool(
            int core, int max, Duration keepAlive, BlockingQueue<Runnable> queue, ThreadFactory factory) {
        super(core, max, keepAlive.toNanos(), TimeUnit.NANOSECONDS, queue);
        this.threads = new JoinableThreads(factory);
        setThreadFactory(threads);
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        long start = System.nanoTime();
        if (!super.awaitTermination(timeout, unit)) {
            return false;
        }
        threads.join(unit.toMillis(timeout) - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
        return true;
    }
}
