package io.barrel.p2p.schedule;

import org.jspecify.annotations.Nullable;

/** Reads and writes the replicated entries of jobs or reminders. On the loop. */
interface TaskBook {

    /** The entry of that name; null if there is none. */
    @Nullable
    ScheduleEntry entry(String name);

    /** Writes a new state. It loses to what users write, whether or not this node has heard of it. */
    void progress(ScheduleEntry before, JobState state);

    /** Writes the first state of a job that this node does not know. If other nodes know the job, their entry wins. */
    void create(String name, JobState state);

    /** The latest tick that is finished, as far as this node knows; 0 if there is none. */
    long reached(String name);

    /** Whether this node knows what the others know. Then a job without an entry is a new one. */
    boolean isSynchronized();
}
