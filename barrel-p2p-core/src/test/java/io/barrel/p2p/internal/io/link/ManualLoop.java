package io.barrel.p2p.internal.io.link;

import java.util.PriorityQueue;
import java.util.concurrent.RejectedExecutionException;

/** A loop with manually advanced time. Any thread may submit tasks. */
public final class ManualLoop implements Loop {

    private final PriorityQueue<Task> tasks = new PriorityQueue<>();
    private long now;
    private long sequence;
    private boolean ended;

    /** Whether there is no memory for another task. */
    public boolean withoutMemory;

    @Override
    public boolean inLoop() {
        return true;
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public void execute(Runnable task) {
        schedule(task, 0);
    }

    @Override
    public synchronized Cancellable schedule(Runnable task, long delayMillis) {
        if (ended) {
            throw new RejectedExecutionException("the loop has ended");
        }
        if (withoutMemory) {
            throw new OutOfMemoryError("of the test");
        }
        Task scheduled = new Task(now + delayMillis, sequence++, task);
        tasks.add(scheduled);
        return () -> cancel(scheduled);
    }

    /** Refuses everything from now on. */
    public synchronized void end() {
        ended = true;
    }

    /** Whether no task waits for its time. */
    public synchronized boolean isIdle() {
        return tasks.isEmpty();
    }

    private synchronized void cancel(Task task) {
        tasks.remove(task);
    }

    /** Time passes while a task runs. */
    public synchronized void pass(long millis) {
        now += millis;
    }

    /** Runs what is due within that time. */
    public synchronized void advance(long millis) {
        long until = now + millis;
        for (Task next = tasks.peek(); next != null && next.at <= until; next = tasks.peek()) {
            tasks.poll();
            now = Math.max(now, next.at);
            next.task.run();
        }
        now = Math.max(now, until);
    }

    private record Task(long at, long sequence, Runnable task) implements Comparable<Task> {

        @Override
        public int compareTo(Task other) {
            return at == other.at ? Long.compare(sequence, other.sequence) : Long.compare(at, other.at);
        }
    }
}
