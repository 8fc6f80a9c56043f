package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging.Page;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The jobs that a node knows.
 *
 * @param schedules a page of them, by name
 * @param total how many there are
 * @param matching how many of them match the search
 */
record SchedulesDescriptor(List<Scheduled> schedules, int total, int matching) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static SchedulesDescriptor of(List<JobStatus> jobs, Paging paging) {
        Page<Scheduled> page = paging.search(jobs.stream(), JobStatus::name, Scheduled::of);
        return new SchedulesDescriptor(page.rows(), jobs.size(), page.matching());
    }

    /**
     * A job.
     *
     * @param job its name
     * @param recurrence the text of its recurrence
     * @param nodes the first {@value #LIMIT} nodes that can run it, ordered by name; if there is none, it does not run
     * @param runningAt the node on which it runs now; null if it does not run
     * @param next when it runs next; null if that is never, or not known yet
     * @param attempts how many attempts the current occurrence has had
     * @param missed how many ticks were skipped
     * @param overrunning whether a run takes too long
     * @param off whether it is turned off on all nodes
     * @param pausedSince when an operator paused it; null if it is not paused
     * @param lastRun the last run that ended; null if none is known
     * @param lastFailure the last run that failed; null if none is known
     * @param lastRuns the last runs that ended, the latest first; null in the list of all jobs, which would be long
     */
    public record Scheduled(
            String job,
            String recurrence,
            List<String> nodes,
            @Nullable String runningAt,
            @Nullable Instant next,
            int attempts,
            long missed,
            boolean overrunning,
            boolean off,
            @Nullable Instant pausedSince,
            @Nullable Run lastRun,
            @Nullable Run lastFailure,
            @Nullable List<Run> lastRuns)
            implements OperationResponseBody {

        /** A job as an entry of the list of all jobs. */
        static Scheduled of(JobStatus job) {
            return of(job, null);
        }

        /** A job shown on its own. */
        static Scheduled withRuns(JobStatus job) {
            return of(job, job.lastRuns().stream().map(Run::of).toList());
        }

        private static Scheduled of(JobStatus job, @Nullable List<Run> lastRuns) {
            return new Scheduled(
                    job.name(),
                    job.recurrence(),
                    job.nodes().stream().limit(LIMIT).map(NodeId::value).toList(),
                    job.runningOn().map(NodeId::value).orElse(null),
                    job.next().orElse(null),
                    job.attempts(),
                    job.missed(),
                    job.isOverrunning(),
                    job.isOff(),
                    job.pausedSince().orElse(null),
                    job.lastRun().map(Run::of).orElse(null),
                    job.lastFailure().map(Run::of).orElse(null),
                    lastRuns);
        }
    }

    /**
     * A run that ended.
     *
     * @param reminder the name of the reminder, among the runs of a topic; otherwise null
     * @param scheduledFor the time for which it was scheduled
     * @param node the node on which it ran
     * @param startedAt when it began, by the clock of its node
     * @param tookMillis how long it took
     * @param attempt the number of the attempt, from 1
     * @param error the error; null if the run succeeded
     * @param givenUp whether the occurrence was abandoned after this run
     */
    public record Run(
            @Nullable String reminder,
            Instant scheduledFor,
            String node,
            Instant startedAt,
            long tookMillis,
            int attempt,
            @Nullable String error,
            boolean givenUp) {

        static Run of(JobRun run) {
            return of(null, run);
        }

        /** A run of the handler of any reminder. */
        static Run ofReminder(JobRun run) {
            return of(run.job(), run);
        }

        private static Run of(@Nullable String reminder, JobRun run) {
            return new Run(
                    reminder,
                    run.scheduledFor(),
                    run.node().value(),
                    run.startedAt(),
                    run.took().toMillis(),
                    run.attempt(),
                    run.error().orElse(null),
                    run.isGivenUp());
        }
    }

    /**
     * The result of an operator's action.
     *
     * @param change as it was requested
     */
    public record Change(String job, String change) implements OperationResponseBody {}
}
