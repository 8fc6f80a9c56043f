package io.barrel.p2p.schedule;

/** The work of a job, or the handler of a reminder. */
@FunctionalInterface
public interface Job {

    /**
     * Does the work once. Called on a thread for jobs, and may block for as long as the work takes. Meanwhile no other
     * node runs the same occurrence, unless this node is marked dead. The thread is interrupted at the end of
     * {@link ScheduleConfig#stopTimeout} or of {@link JobOptions#timeout}, or by an operator. A run that was
     * interrupted counts as unsuccessful, even if it returns normally.
     *
     * @throws Exception if the run failed; it is retried with backoff
     */
    void run(Occurrence occurrence) throws Exception;
}
