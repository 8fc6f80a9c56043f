package io.barrel.p2p.internal.base.concurrent;

import java.util.List;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * An executor whose tasks call {@link ApplicationCode}. It knows which calls are in progress. Any thread may call it;
 * its state is in a concurrent set and an atomic counter.
 */
public final class ApplicationExecutor extends AbstractExecutorService {

    private final ExecutorService delegate;
    private final int threads;
    private final Set<RunningTask> running = ConcurrentHashMap.newKeySet();

    /** Tasks that run or wait. */
    private final AtomicInteger unfinished = new AtomicInteger();

    /** Passes its tasks to an executor that runs so many at once. */
    public ApplicationExecutor(ExecutorService delegate, int threads) {
        this.delegate = delegate;
        this.threads = threads;
    }

    @Override
    public void execute(Runnable task) {
        delegate.execute(() -> run(task));
        unfinished.incrementAndGet();
    }

    private void run(Runnable task) {
        RunningTask begun = new RunningTask(this);
        try {
            running.add(begun);
            begun.run(task);
        } finally {
            running.remove(begun);
            unfinished.decrementAndGet();
        }
    }

    /** Whether tasks wait for a thread. */
    boolean isSaturated() {
        return unfinished.get() > threads;
    }

    /** The calls in progress that have a site. */
    public Stream<RunningTask.Call> calls() {
        return running.stream().flatMap(task -> Stream.ofNullable(task.call()));
    }

    @Override
    public void shutdown() {
        delegate.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        return delegate.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
        return delegate.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return delegate.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return delegate.awaitTermination(timeout, unit);
    }
}
