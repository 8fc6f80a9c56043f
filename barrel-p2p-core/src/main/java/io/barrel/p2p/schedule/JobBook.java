package io.barrel.p2p.schedule;

/** Reads and writes the replicated entries of jobs, and their definitions. On the loop. */
interface JobBook extends TaskBook {

    /** Writes a new definition. It wins over every entry that other nodes write before they hear of it. */
    void declare(String name, JobState state);
}
