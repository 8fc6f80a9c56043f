package io.barrel.p2p.schedule;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Runs scheduled jobs, each time on one of the nodes that have the job. Thread-safe.
 *
 * <p>Normally each occurrence runs once. If its node dies during the run, another node runs it again, with the same
 * {@link Occurrence#id}. Without a database, it can run on each side of a network partition. Every node keeps the
 * state of all jobs on disk. So after all nodes have stopped, each job continues from the tick it had reached.
 *
 * <p>The operations {@link #runNow}, {@link #interrupt}, {@link #pause}, {@link #resume} and {@link #delete} need a
 * synchronized node. On a job that this node has, they wait up to 30 s for that, and need no earlier run or election.
 * Before the first start of the node, they complete immediately, and take effect when it is synchronized, before it
 * runs any job. If such an operation is refused then, a warning is logged.
 */
public interface Schedules {

    /** The maximum length of the name of a job, in bytes of UTF-8. */
    int MAX_NAME = 160;

    /** The largest number of jobs in a cluster. */
    int MAX_JOBS = 10_000;

    /** Schedules a job with the default options. See {@link #schedule(String, Recurrence, JobOptions, Job)}. */
    default ScheduledJob schedule(String name, Recurrence recurrence, Job job) {
        return schedule(name, recurrence, JobOptions.DEFAULT, job);
    }

    /**
     * Schedules a job, to run on this node or another one that has it. May be called before the node starts. The
     * recurrence and the options of a job should be the same on all nodes. If they differ, those of the node that was
     * started last apply, and nodes with others do not run the job, and report a problem if that lasts. Only the
     * timeout, the backoff, the initial delay and the guarantee may differ. Unless {@link ScheduleConfig#isEnabled},
     * this {@linkplain #turnOff turns the job off}.
     *
     * @param name 1 to {@value #MAX_NAME} bytes without control characters
     * @param recurrence the times at which the job runs
     * @throws IllegalArgumentException if the name or the text of the recurrence is not valid, this node already has
     *     a job of that name, a fixed delay has options for missed ticks, or the node cannot give the guarantee
     */
    ScheduledJob schedule(String name, Recurrence recurrence, JobOptions options, Job job);

    /** All jobs that this node knows, ordered by name. Once it has been synchronized, they include all of its own. */
    List<JobStatus> jobs();

    /**
     * Declares that a job is turned off on this node on purpose. Once it is turned off on all nodes that had it, it
     * does not count as unattended, and when it is scheduled again it does not catch up on the ticks in between. Has no
     * effect while this node has a job of that name. May be called before the node starts.
     *
     * @return a handle that undoes this when closed
     * @throws IllegalArgumentException if the name is not valid, or {@value #MAX_JOBS} jobs are turned off
     */
    ScheduledJob turnOff(String name);

    /**
     * Runs a job once, on one of its nodes, even if it is paused; its retries then wait for {@link #resume}. Its next
     * tick stays as it is; a fixed delay counts from the end of this run. If an attempt is pending, that one begins
     * now; if a tick is due within a second, that tick is the run. Any node may be asked.
     *
     * @return completes when the request is on the disk of this node and is being replicated, not when the job has run.
     *     Fails with {@link JobOperationException} if the job is unknown, running or without nodes, or this node is not
     *     synchronized; with {@link io.barrel.p2p.store.StoreException} if it cannot be written to disk now, although
     *     it takes effect; with {@link IllegalStateException} if this node has stopped
     */
    CompletionStage<Void> runNow(String name);

    /**
     * Interrupts the run of a job, on whichever node it is. The attempt counts as failed, so the next one follows
     * unless the job is paused.
     *
     * @return completes and fails as {@link #runNow}; refused if the job is not running
     */
    CompletionStage<Void> interrupt(String name);

    /**
     * Prevents all nodes from starting runs and retries of a job until {@link #resume}, also after restarts. A run in
     * progress continues. Idempotent.
     *
     * @return completes and fails as {@link #runNow}
     */
    CompletionStage<Void> pause(String name);

    /**
     * Resumes a paused job with a pending attempt, if any, and its next tick from now on. The ticks in between are
     * neither caught up on nor counted as missed. Idempotent.
     *
     * @return completes and fails as {@link #runNow}
     */
    CompletionStage<Void> resume(String name);

    /**
     * Deletes a job that no node has. If a node declares it again, it is not paused, and goes on as after
     * {@link #resume}.
     *
     * @return completes and fails as {@link #runNow}; refused while a member has the job
     */
    CompletionStage<Void> delete(String name);
}
