package io.barrel.p2p.test.internal.memory;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Time that passes only when it is advanced, and the tasks that are due. Tasks that are due in the same millisecond run
 * in the order in which they were added. A task may itself advance the time. Only one thread can advance it, at first
 * the one that created this object. Other threads may add tasks, which run when the time is next advanced.
 */
public final class VirtualTime {

    /** The time of the wall clock at the beginning. */
    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private volatile Thread owner = Thread.currentThread();
    private final PriorityQueue<Task> tasks = new PriorityQueue<>((one, other) ->
            one.due != other.due ? Long.compare(one.due, other.due) : Long.compare(one.sequence, other.sequence));
    private final Queue<Task> fromOtherThreads = new ConcurrentLinkedQueue<>();
    private volatile long now;
    private volatile long skipped;
    private long nextSequence;

    /** A task and its time. */
    public static final class Task {

        private final long due;
        private final long sequence;
        private final Runnable run;
        private volatile boolean cancelled;

        /** The loop on which it runs, if any. */
        volatile @Nullable MemoryLoop loop;

        Task(long due, long sequence, Runnable run) {
            this.due = due;
            this.sequence = sequence;
            this.run = run;
        }

        void cancel() {
            cancelled = true;
        }

        boolean isCancelled() {
            return cancelled;
        }
    }

    /** Milliseconds since the beginning. */
    public long now() {
        return now;
    }

    /** Milliseconds since the beginning by the wall clock. */
    public long wall() {
        return now + skipped;
    }

    /**
     * Sets the wall clock forward, without running tasks. Tasks that wait are due after as many milliseconds as before.
     */
    public void skip(long millis) {
        requireOwnerThread();
        long before = skipped;
        skipped = before + millis;
    }

    /** The wall clock of this time. */
    public Clock clock() {
        InstantSource source = () -> START.plusMillis(wall());
        return source.withZone(ZoneOffset.UTC);
    }

    /** Runs a task after some milliseconds. Any thread. */
    public Task after(long millis, Runnable run) {
        long due = now + Math.max(0, millis);
        if (!isOwnerThread()) {
            Task task = new Task(due, 0, run);
            fromOtherThreads.add(task);
            return task;
        }
        Task task = new Task(due, nextSequence++, run);
        tasks.add(task);
        return task;
    }

    /** Drops the tasks of a closed loop, which would keep its node in the heap until they are due. */
    void dropTasksOf(MemoryLoop loop) {
        if (isOwnerThread()) {
            tasks.removeIf(task -> task.loop == loop);
        }
    }

    /** Lets time pass and runs the tasks that are due. */
    public void advance(Duration duration) {
        advanceUntil(() -> false, duration);
    }

    /**
     * Lets time pass until a condition is true. It is checked after all tasks of a millisecond have run.
     *
     * @return whether it became true in time; if so, no more time has passed than was needed
     * @throws IllegalStateException if another thread than the calling one may advance the time
     */
    public boolean advanceUntil(BooleanSupplier condition, Duration atMost) {
        requireOwnerThread();
        if (owner instanceof Coroutine coroutine) {
            return coroutine.await(condition, atMost);
        }
        long end = now + atMost.toMillis();
        while (true) {
            drainOtherThreads();
            Task next = tasks.peek();
            boolean moves = next == null || next.due > now;
            if (moves && condition.getAsBoolean()) {
                return true;
            }
            if (next == null || next.due > end) {
                now = Math.max(now, end);
                return condition.getAsBoolean();
            }
            tasks.remove();
            if (!next.cancelled) {
                now = Math.max(now, next.due);
                next.run.run();
            }
        }
    }

    private void drainOtherThreads() {
        for (Task task = fromOtherThreads.poll(); task != null; task = fromOtherThreads.poll()) {
            tasks.add(task);
        }
    }

    /** Whether the calling thread is the one that may advance the time. */
    boolean isOwnerThread() {
        return Thread.currentThread() == owner;
    }

    /** Lets the calling thread advance the time from now on. The former thread must have finished its calls. */
    public void moveToCurrentThread() {
        owner = Thread.currentThread();
    }

    private void requireOwnerThread() {
        if (!isOwnerThread()) {
            throw new IllegalStateException("Only the thread of the test, " + owner.getName()
                    + ", can advance the time of an in-memory cluster, not "
                    + Thread.currentThread().getName() + ": do it in the test itself");
        }
    }
}
