package io.barrel.p2p.test.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** A serial executor under virtual time, each task in its own event. Awaiting its termination advances the time. */
final class MemoryExecutor extends AbstractExecutorService {

    private final Life life;
    private final BlockingQueue<Runnable> tasks;
    private boolean running;
    private volatile boolean shutDown;

    MemoryExecutor(Life life, int capacity) {
        this.life = life;
        this.tasks = new LinkedBlockingQueue<>(capacity);
    }

    @Override
    public void execute(Runnable task) {
        if (shutDown || life.isDead()) {
            throw new RejectedExecutionException("the executor is shut down");
        }
        if (!tasks.offer(task)) {
            throw new RejectedExecutionException(tasks.size() + " tasks wait");
        }
        life.after(0, this::turn);
    }

    private void turn() {
        if (running) {
            // The task that runs is letting time pass. The next one runs after it.
            return;
        }
        running = true;
        try {
            Runnable task = tasks.poll();
            if (task != null) {
                Life.guard(task);
            }
        } finally {
            running = false;
        }
        if (!tasks.isEmpty()) {
            life.after(0, this::turn);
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
        return shutDown && (life.isDead() || (tasks.isEmpty() && !running));
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return life.time().advanceUntil(this::isTerminated, Duration.ofMillis(unit.toMillis(timeout)));
    }
}
