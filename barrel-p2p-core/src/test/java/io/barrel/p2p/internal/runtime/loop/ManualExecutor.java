package io.barrel.p2p.internal.runtime.loop;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** An executor without a thread: it runs its queued tasks on demand. */
public final class ManualExecutor extends AbstractExecutorService {

    private final Queue<Runnable> held = new ArrayDeque<>();
    private boolean shutDown;

    /** Whether there is no memory for a thread. */
    public boolean withoutMemory;

    /** What happens while a caller waits for its termination. */
    public Runnable whileAwaited = () -> {};

    public void runAll() {
        for (Runnable task = held.poll(); task != null; task = held.poll()) {
            task.run();
        }
    }

    @Override
    public void execute(Runnable task) {
        if (shutDown) {
            throw new RejectedExecutionException("shut down");
        }
        if (withoutMemory) {
            throw new OutOfMemoryError("of the test");
        }
        held.add(task);
    }

    @Override
    public void shutdown() {
        shutDown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutDown = true;
        List<Runnable> left = new ArrayList<>(held);
        held.clear();
        return left;
    }

    @Override
    public boolean isShutdown() {
        return shutDown;
    }

    @Override
    public boolean isTerminated() {
        return shutDown && held.isEmpty();
    }

    /** No time passes meanwhile. */
    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        whileAwaited.run();
        return isTerminated();
    }
}
