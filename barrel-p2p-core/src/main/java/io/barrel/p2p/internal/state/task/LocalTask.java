package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.RetryBackoff;
import org.jspecify.annotations.Nullable;

/** The local scheduling state of a job or a reminder that this node may have to run. On the loop. */
public class LocalTask {

    public final String name;
    public TaskDefinition definition;

    /** After how long a run on this node is interrupted, in milliseconds; 0 for never. */
    public long timeoutMillis;

    /** The delays after attempts that fail on this node. */
    public RetryBackoff backoff = RetryBackoff.DEFAULT;

    /** Whether this node has the seat that decides who runs it. */
    public boolean held;

    /** Whether it is a job that runs only under its lease. */
    public boolean exclusive;

    /** Whether no run may begin, because the job is exclusive and this node does not have its lease. */
    public boolean lacksLease;

    /** Whether the last review found that the next run is up to this node. */
    public boolean runsNext;

    /** The plan request to which the client has not responded yet; null if there is none. */
    @Nullable
    PendingPlan pendingPlan;

    /**
     * When the node that runs the present occurrence was first found to be gone or restarted;
     * {@link Long#MAX_VALUE} if it is alive.
     */
    long missingSince = Long.MAX_VALUE;

    /** The last run whose node the roster did not know, and when that was first found, with or without the seat. */
    @Nullable
    RunOwner unknownRunner;

    long unknownSince;

    /** Since when its due tick waits for the {@link RunLimit}, by the wall clock; {@link Long#MAX_VALUE} if not. */
    long heldUpAt = Long.MAX_VALUE;

    /**
     * A request to the client for the plan after a tick.
     *
     * @param after the last tick that is finished
     * @param entry the entry at that time; null if there was none
     * @param requestedAt when it was requested
     */
    record PendingPlan(long after, @Nullable ScheduleEntry entry, long requestedAt) {}

    public LocalTask(String name, TaskDefinition definition) {
        this.name = name;
        this.definition = definition;
    }
}
