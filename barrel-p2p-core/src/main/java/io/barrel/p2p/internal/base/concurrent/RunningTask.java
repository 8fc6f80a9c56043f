package io.barrel.p2p.internal.base.concurrent;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A task of an {@link ApplicationExecutor} while it runs, and the call of application code that it is in. Only its own
 * thread writes it. It counts calls and reads no clock, which would cost more than a short call.
 */
public final class RunningTask {

    private static final ThreadLocal<@Nullable RunningTask> current = new ThreadLocal<>();

    private final ApplicationExecutor executor;
    private final Thread thread = Thread.currentThread();

    /** Grows when a call begins or ends, and is odd during one. Its write publishes {@link #site}. */
    private final AtomicLong steps = new AtomicLong();

    private @Nullable CallSite site;

    /** The site of the enclosing {@link #multicast}; null if there is none. */
    private @Nullable CallSite multicastSite;

    /** One call of a task. Equal as long as the task is in the same call. */
    public record Call(RunningTask task, long number, CallSite site) {

        /** The thread that is in this call. */
        public Thread thread() {
            return task.thread;
        }

        /** Whether it has not returned yet. */
        boolean isInProgress() {
            return task.steps.get() == number;
        }

        /** What waits for this call. */
        public CallSite.Backlog backlog() {
            return site.backlog(task.executor.isSaturated());
        }
    }

    RunningTask(ApplicationExecutor executor) {
        this.executor = executor;
    }

    void run(Runnable task) {
        // In a simulation, tasks run within each other.
        RunningTask enclosing = current.get();
        current.set(this);
        try {
            task.run();
        } finally {
            current.set(enclosing);
        }
    }

    /** The task of this thread if an outermost call begins; otherwise null. */
    static @Nullable RunningTask beginCall(@Nullable CallSite site) {
        return beginCall(current(), site);
    }

    /** The task of this thread; null if it has none. */
    static @Nullable RunningTask current() {
        return current.get();
    }

    /** As {@link #beginCall(CallSite)}, for a caller that has looked the {@link #current} task up. */
    static @Nullable RunningTask beginCall(@Nullable RunningTask task, @Nullable CallSite site) {
        if (task == null || task.isInCall()) {
            return null;
        }
        task.site = site == null ? task.multicastSite : site;
        task.step();
        return task;
    }

    /** Ends what {@link #beginCall(CallSite)} has returned. */
    static void endCall(@Nullable RunningTask task) {
        if (task == null) {
            return;
        }
        task.step();
        // Cleared first: an executor shuts down, and then interrupts.
        if (Thread.interrupted() && task.executor.isShutdown()) {
            task.thread.interrupt();
        }
    }

    static void multicast(Runnable dispatcher) {
        RunningTask task = current.get();
        if (task == null || !task.isInCall() || task.multicastSite != null) {
            dispatcher.run();
            return;
        }
        task.multicastSite = task.site;
        task.step();
        try {
            dispatcher.run();
        } finally {
            task.site = task.multicastSite;
            task.multicastSite = null;
            task.step();
        }
    }

    /** That of its thread, because the first identity hash code of an object costs as much as a short task. */
    @Override
    @SuppressWarnings("EqualsHashCode") // compared by identity
    public int hashCode() {
        return thread.hashCode();
    }

    private boolean isInCall() {
        return (steps.getPlain() & 1) == 1;
    }

    private void step() {
        steps.setRelease(steps.getPlain() + 1);
    }

    /** The call that it is in; null if there is none, or that has no site. Any thread. */
    @Nullable
    Call call() {
        long number = steps.get();
        // A multicaster of the application may call its listeners directly.
        CallSite at = (number & 1) == 1 ? site : multicastSite;
        return at == null ? null : new Call(this, number, at);
    }
}
