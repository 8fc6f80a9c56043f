package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.io.link.Loop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** The loop of a node. While a task lets time pass, no other task of this loop runs. */
final class MemoryLoop implements Loop {

    private final SimulatedProcess process;
    private final Deque<Runnable> reentrantTasks = new ArrayDeque<>();
    private boolean running;
    private volatile boolean closed;

    MemoryLoop(SimulatedProcess process) {
        this.process = process;
    }

    @Override
    public boolean inLoop() {
        return process.time().isOwnerThread() && running;
    }

    @Override
    public long now() {
        return process.time().now();
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0);
    }

    /** As the interface specifies. Throws once the loop is closed. */
    @Override
    public Cancellable schedule(Runnable task, long delayMillis) {
        if (closed || process.isDead()) {
            throw new RejectedExecutionException("the loop is closed");
        }
        VirtualTime.Task scheduled = process.afterOnLoop(delayMillis, () -> run(task));
        scheduled.loop = this;
        return scheduled::cancel;
    }

    @Override
    public int maxBlockedCallbacks() {
        return 32;
    }

    @Override
    public <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
        return MemoryFuture.of(future, process.time());
    }

    @Override
    public boolean canWait() {
        return process.time().isOwnerThread();
    }

    /** Handles a packet. */
    void arrive(Runnable task) {
        process.receive(() -> run(task));
    }

    boolean isDead() {
        return process.isDead();
    }

    void close() {
        closed = true;
        process.time().dropTasksOf(this);
    }

    private void run(Runnable task) {
        if (closed) {
            return;
        }
        if (running) {
            reentrantTasks.add(task);
            return;
        }
        running = true;
        try {
            SimulatedProcess.runGuarded(task);
            for (Runnable next = reentrantTasks.poll(); next != null; next = reentrantTasks.poll()) {
                SimulatedProcess.runGuarded(next);
            }
        } finally {
            running = false;
        }
    }
}
