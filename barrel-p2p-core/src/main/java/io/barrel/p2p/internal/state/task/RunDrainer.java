package io.barrel.p2p.internal.state.task;

import java.util.List;
import java.util.function.Supplier;

/** Drains the runs of a stopping node: waits for them, then interrupts them, then abandons them. On the loop. */
public final class RunDrainer {

    /** How long a run may take to end after it was interrupted. */
    private static final long INTERRUPT_GRACE_MILLIS = 2_000;

    private final long timeoutMillis;
    private boolean draining;

    /** When runs in progress are interrupted. */
    private long interruptAt = Long.MAX_VALUE;

    /** Until when the node waits for the end of interrupted runs. */
    private long abandonAt = Long.MAX_VALUE;

    public RunDrainer(long timeoutMillis) {
        this.timeoutMillis = timeoutMillis;
    }

    public void begin(long now) {
        draining = true;
        interruptAt = now + timeoutMillis;
        abandonAt = interruptAt + INTERRUPT_GRACE_MILLIS;
    }

    /** When {@link #check} is to be called next; {@link Long#MAX_VALUE} if the node does not retire. */
    public long nextCheckAt() {
        return Math.min(interruptAt, abandonAt);
    }

    /** Returns true once, when no run is in progress any more. */
    public boolean check(Supplier<List<TaskRunner>> busy, long now) {
        if (!draining) {
            return false;
        }
        List<TaskRunner> all = busy.get();
        if (now >= abandonAt) {
            all.forEach(TaskRunner::requeueAll);
        } else if (now >= interruptAt) {
            interruptAt = Long.MAX_VALUE;
            all.forEach(TaskRunner::interruptAll);
        }
        if (all.stream().anyMatch(taskRunner -> taskRunner.runningCount() > 0)) {
            return false;
        }
        draining = false;
        interruptAt = Long.MAX_VALUE;
        abandonAt = Long.MAX_VALUE;
        return true;
    }
}
