package io.barrel.p2p.test.internal.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** An executor under virtual time, each task in its own event. Awaiting its termination advances the time. */
final class MemoryExecutor extends AbstractExecutorService {

    private final SimulatedProcess process;
    private final BlockingQueue<Runnable> tasks;
    private final boolean serial;
    private int running;
    private boolean blocked;
    private volatile boolean shutDown;

    /** Unless it is serial, a task also begins while another lets time pass. */
    MemoryExecutor(SimulatedProcess process, int capacity, boolean serial) {
        this.serial = serial;
        this.process = process;
        this.tasks = new LinkedBlockingQueue<>(capacity);
    }

    @Override
    public void execute(Runnable task) {
        if (shutDown || process.isDead()) {
            throw new RejectedExecutionException("the executor is shut down");
        }
        if (!tasks.offer(task)) {
            throw new RejectedExecutionException(tasks.size() + " tasks wait");
        }
        process.after(0, this::runNext);
    }

    /** While it is blocked, its tasks wait as behind a system call that hangs. */
    void setBlocked(boolean blocked) {
        this.blocked = blocked;
        process.after(0, this::runNext);
    }

    private void runNext() {
        if ((serial && running > 0) || blocked) {
            // The task that runs is letting time pass, or hangs. The next one runs after it.
            return;
        }
        running++;
        // All tasks share the test's thread, and an interrupt belongs to the one that lets time pass.
        boolean interrupted = Thread.interrupted();
        try {
            Runnable task = tasks.poll();
            if (task != null) {
                SimulatedProcess.runGuarded(task);
            }
        } finally {
            running--;
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        if (!tasks.isEmpty()) {
            process.after(0, this::runNext);
        }
    }

    @Override
    public void shutdown() {
        shutDown = true;
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutDown = true;
        List<Runnable> left = new ArrayList<>();
        tasks.drainTo(left);
        return left;
    }

    @Override
    public boolean isShutdown() {
        return shutDown;
    }

    @Override
    public boolean isTerminated() {
        return shutDown && (process.isDead() || (tasks.isEmpty() && running == 0));
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return process.time().advanceUntil(this::isTerminated, Duration.ofMillis(unit.toMillis(timeout)));
    }
}
