package io.barrel.p2p.schedule;

import org.jspecify.annotations.Nullable;

/** The local scheduling state of a job or a reminder that this node may have to run. On the loop. */
class Task {

    final String name;
    Declaration declaration;

    /** After how long a run on this node is interrupted, in milliseconds; 0 for never. */
    long timeoutMillis;

    /** Whether this node has the seat that decides who runs it. */
    boolean held;

    /** The plan request to which the client has not responded yet; null if there is none. */
    @Nullable
    Question question;

    /**
     * When the node that runs the present occurrence was first found to be gone, restarted or unknown;
     * {@link Long#MAX_VALUE} if it is alive.
     */
    long missingSince = Long.MAX_VALUE;

    /**
     * A request to the client for the plan after a tick.
     *
     * @param after the last tick that is finished
     * @param about the entry at that time; null if there was none
     * @param at when it was requested
     */
    record Question(long after, @Nullable ScheduleEntry about, long at) {}

    Task(String name, Declaration declaration) {
        this.name = name;
        this.declaration = declaration;
    }
}
