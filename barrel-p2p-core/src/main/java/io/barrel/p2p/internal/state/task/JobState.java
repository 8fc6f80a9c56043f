package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of a job or a reminder. Times are in milliseconds since 1970. Immutable.
 *
 * @param definition its definition
 * @param previous the last tick that is finished: it ran, was abandoned or was left out
 * @param occurrence the occurrence that runs now or is next
 * @param runner the node that runs it; null if it does not run
 * @param notBefore when the next attempt is due, if the occurrence was started and does not run now; otherwise 0
 * @param totalMissed how many ticks were left out altogether
 * @param last the last run that ended; null if there is none
 * @param failure the last run that failed; null if there is none
 * @param control what operators and deployments have changed
 * @param attempt details of the attempt that runs or is next
 */
public record JobState(
        TaskDefinition definition,
        long previous,
        OccurrenceState occurrence,
        @Nullable RunOwner runner,
        long notBefore,
        long totalMissed,
        @Nullable JobRun last,
        @Nullable JobRun failure,
        JobControlState control,
        AttemptState attempt) {

    /** An occurrence is abandoned after this many nodes have died running it: the job itself may be the cause. */
    static final int MAX_DEATHS = 3;

    /** The longest time between two attempts, unless the backoff has its own. */
    static final long MAX_RETRY_MILLIS = RetryBackoff.DEFAULT_MAX_DELAY.toMillis();

    /** The time after which a run that could not start is repeated. */
    private static final long NOT_STARTED_MILLIS = 1_000;

    /** A run is not reported before this time, however close its ticks are. */
    private static final long MIN_LIMIT_MILLIS = 5_000;

    /** A run that no tick follows is reported after this time. */
    private static final long LIMIT_WITHOUT_TICK_MILLIS = 60_000;

    /**
     * The phase of the current occurrence, as all nodes see it. While it runs, its node has a {@link TaskRun}.
     *
     * <pre>
     * phase          event                                     method    next phase
     * SCHEDULED      the next tick is computed                 planned   SCHEDULED
     * SCHEDULED      it is due, and a thread is free           started   RUNNING
     * SCHEDULED      an operator or a failover requests a run  retried   RETRY_PENDING
     * RUNNING        success, or the last attempt fails        ended     SCHEDULED, the next tick
     * RUNNING        an attempt fails or is put back           ended     RETRY_PENDING
     * RUNNING        its node is gone                          orphaned  RETRY_PENDING; the third time SCHEDULED
     * RETRY_PENDING  the backoff is over                       started   RUNNING
     * RETRY_PENDING  it is too late                            abandoned SCHEDULED, the next tick
     * </pre>
     */
    enum Phase {
        SCHEDULED,
        RUNNING,
        RETRY_PENDING
    }

    /**
     * A state without an occurrence.
     *
     * @param failed its last run; null if it has had none
     */
    public static JobState idle(TaskDefinition definition, long previous, @Nullable JobRun failed) {
        OccurrenceState none = OccurrenceState.of(0, 0, 0);
        return new JobState(
                definition, previous, none, null, 0, 0, failed, failed, JobControlState.NONE, AttemptState.NONE);
    }

    /** The state of a new job. */
    public static JobState newJob(TaskDefinition definition) {
        return idle(definition, 0, null);
    }

    /** The state of a reminder that was cancelled: nothing is known of it any longer. */
    public static final JobState CANCELLED = newJob(new TaskDefinition("", Missed.ONCE, 0, 0));

    /**
     * The state of a new reminder.
     *
     * @param first its first occurrence
     * @param now the time of the wall clock
     */
    public static JobState newReminder(TaskDefinition definition, long first, long now) {
        long previous = Math.min(first, now) - TickPlan.MIN_INTERVAL_MILLIS + 1;
        return newJob(definition).with(previous, OccurrenceState.of(first, 0, 0));
    }

    /** The same state without what the handlers of a reminder get. */
    JobState withoutPayload() {
        return with(definition.withoutPayload());
    }

    public JobState with(TaskDefinition other) {
        return new JobState(
                other, previous, occurrence, runner, notBefore, totalMissed, last, failure, control, attempt);
    }

    public JobState with(JobControlState other) {
        return new JobState(
                definition, previous, occurrence, runner, notBefore, totalMissed, last, failure, other, attempt);
    }

    public JobState with(long newPrevious, OccurrenceState newOccurrence) {
        return new JobState(
                definition,
                newPrevious,
                newOccurrence,
                runner,
                notBefore,
                totalMissed,
                last,
                failure,
                control,
                attempt);
    }

    /** The present occurrence waits for an attempt. */
    public JobState retried(long newNotBefore, AttemptState next) {
        return new JobState(
                definition, previous, occurrence, null, newNotBefore, totalMissed, last, failure, control, next);
    }

    /**
     * A new reminder that does not fire before a time. It waits as for a retry, which nodes of every release obey.
     *
     * @param following the tick after its first; 0 if there is none
     */
    public JobState heldBack(long now, long until, long following) {
        return due() >= until || isTooLate(due(), now)
                ? this
                : with(previous, OccurrenceState.of(due(), following, 0)).retried(until, AttemptState.NONE);
    }

    /** Whether it waits for a retry without having been tried, as one that is {@link #heldBack} does. */
    boolean isHeldBack() {
        return isAwaitingRetry()
                && notBefore > occurrence.scheduledFor()
                && last == null
                && occurrence.attempt() == 0
                && attempt.equals(AttemptState.NONE);
    }

    /** An operator wants the run interrupted. */
    JobState interrupted() {
        return new JobState(
                definition,
                previous,
                occurrence,
                runner,
                notBefore,
                totalMissed,
                last,
                failure,
                control,
                attempt.interrupted());
    }

    /** The phase, which the wire format holds as {@code runner} and {@code notBefore}. */
    Phase phase() {
        if (runner != null) {
            return Phase.RUNNING;
        }
        return notBefore == 0 ? Phase.SCHEDULED : Phase.RETRY_PENDING;
    }

    public boolean isRunning() {
        return phase() == Phase.RUNNING;
    }

    /** Whether a reminder will not fire again. */
    public boolean isFinished() {
        return !isRunning() && due() == 0;
    }

    /** Whether a reminder is finished because its last occurrence failed too often. */
    public boolean isFailed() {
        return isFinished() && last != null && last.isGivenUp();
    }

    /**
     * The state that fires a reminder now: with the occurrence that failed last, if it was abandoned and nothing fired
     * since; with its only one, if it does not repeat; otherwise with an extra one. Null if it was cancelled, is
     * running, or has fired for the last time.
     */
    public @Nullable JobState firedNow(long now) {
        OccurrenceState next;
        if (isRunning() || (isFinished() && !isFailed())) {
            return null;
        } else if (isAwaitingRetry()) {
            next = occurrence;
        } else if (last != null
                && last.isGivenUp()
                && !isTooLate(last.scheduledFor().toEpochMilli(), now)) {
            next = OccurrenceState.of(last.scheduledFor().toEpochMilli(), occurrence.scheduledFor(), 0);
        } else if (definition.recurrence().isEmpty()) {
            // The occurrence keeps its scheduled time, so that it has the same id if it also fires at that moment.
            boolean isLate = occurrence.scheduledFor() == 0 || isTooLate(occurrence.scheduledFor(), now);
            next = OccurrenceState.of(isLate ? now : occurrence.scheduledFor(), 0, occurrence.missed());
        } else {
            next = OccurrenceState.of(now, occurrence.scheduledFor(), occurrence.missed());
        }
        return with(previous, next).retried(now, AttemptState.NONE);
    }

    /** Whether it is too late to run an occurrence of that time. */
    boolean isTooLate(long scheduledFor, long now) {
        return definition.notLaterMillis() != 0 && now - scheduledFor > definition.notLaterMillis();
    }

    /** Whether the occurrence was started, did not succeed, and does not run now. */
    public boolean isAwaitingRetry() {
        return phase() == Phase.RETRY_PENDING;
    }

    /** Whether the occurrence runs, or is to run again. */
    public boolean isStarted() {
        return phase() != Phase.SCHEDULED;
    }

    /** Whether a pause keeps the next attempt from beginning. */
    public boolean isBlockedByPause() {
        return control.paused() && (control.requested() == 0 || control.requested() != occurrence.scheduledFor());
    }

    /** The node on which the last attempt failed, if the occurrence waits for another one; otherwise null. */
    @Nullable
    NodeId failedAt() {
        return isAwaitingRetry()
                        && last != null
                        && last.error().isPresent()
                        && !last.isGivenUp()
                        && last.attempt() == occurrence.attempt()
                        && last.scheduledFor().toEpochMilli() == occurrence.scheduledFor()
                ? last.node()
                : null;
    }

    /**
     * Whether a clock that was ahead has set the time of the retry: it is far off, and follows no failure in the past.
     *
     * @param latest the latest time that a correct clock can show now
     */
    boolean isRetryFromTheFuture(long latest) {
        return due() > latest + MAX_RETRY_MILLIS && (last == null || failedAt() == null || last.endedAt() > latest);
    }

    /** How long the run that is in progress may take: its timeout, or else the time from its tick to the next. */
    long limitMillis() {
        if (attempt.timeoutMillis() != 0) {
            return attempt.timeoutMillis();
        }
        long period = occurrence.following() - occurrence.scheduledFor();
        return period > 0 && control.requested() != occurrence.scheduledFor()
                ? Math.max(period, MIN_LIMIT_MILLIS)
                : Math.max(Math.max(period, FixedDelay.millis(definition.recurrence())), LIMIT_WITHOUT_TICK_MILLIS);
    }

    /** Whether a run is in progress and takes longer than {@link #limitMillis}. */
    public boolean isOverrunning(long now) {
        return runner != null && now - runner.since() > limitMillis();
    }

    /** When the job is to run next, if it does not run now; 0 if that is not known, or never. */
    public long due() {
        if (!isAwaitingRetry()) {
            return occurrence.scheduledFor();
        }
        return attempt.assignee() != null && attempt.assignedFor() != 0 ? attempt.assignedFor() : notBefore;
    }

    /** When it runs next after a run that is in progress, if any; 0 if that is not known, or never. */
    public long next() {
        return isRunning() ? occurrence.following() : due();
    }

    /**
     * The run that has ended since an earlier state; null if none has.
     *
     * @param before the earlier state; null if none is known
     * @param now the time of the wall clock: a run whose node is gone ends when that is noticed
     */
    public @Nullable JobRun endedSince(@Nullable JobState before, long now) {
        if (last != null && (before == null || !last.equals(before.last))) {
            return last;
        }
        if (before == null
                || before.runner == null
                || occurrence.scheduledFor() != before.occurrence.scheduledFor()
                || occurrence.deaths() <= before.occurrence.deaths()) {
            return null;
        }
        return before.run(before.runner, now, "its node died during the run", false);
    }

    /** The run with which an occurrence was abandoned since an earlier state; null if none was, as far as is known. */
    public @Nullable JobRun abandonedSince(@Nullable JobState before) {
        boolean isNew = before != null && failure != null && failure.isGivenUp() && !failure.equals(before.failure);
        return isNew ? failure : null;
    }

    /** Whether an operator has deleted this job. Every other job has a recurrence. */
    public boolean isDeletedJob() {
        return definition.recurrence().isEmpty();
    }

    /** The last tick that ran to its end or was abandoned; 0 if none is known. */
    public long lastFinishedTick() {
        return last == null ? 0 : Math.min(previous, last.scheduledFor().toEpochMilli());
    }

    /** The next occurrence is known. */
    public JobState planned(TickPlan plan) {
        int missed = occurrence.missed() + plan.missed();
        OccurrenceState next = plan.run() == 0
                ? OccurrenceState.of(plan.following(), 0, missed)
                : OccurrenceState.of(plan.run(), plan.following(), missed);
        return new JobState(
                definition,
                plan.previous(),
                next,
                null,
                0,
                totalMissed + plan.missed(),
                last,
                failure,
                control.withFinishedTick(plan.previous()),
                AttemptState.NONE);
    }

    /** A node has started to run it, with that timeout; 0 for none. */
    public JobState started(RunOwner by, long timeoutMillis) {
        OccurrenceState started = new OccurrenceState(
                occurrence.scheduledFor(),
                occurrence.following(),
                occurrence.attempt() + 1,
                occurrence.deaths(),
                occurrence.missed());
        return new JobState(
                definition,
                previous,
                started,
                by,
                0,
                totalMissed,
                last,
                failure,
                control,
                attempt.running(timeoutMillis));
    }

    /** The node that runs it has taken a new incarnation. */
    JobState runBy(RunOwner by) {
        return new JobState(definition, previous, occurrence, by, 0, totalMissed, last, failure, control, attempt);
    }

    /** The run has ended. */
    public JobState ended(RunOwner by, RunResult result, RetryBackoff backoff, long now) {
        return switch (result.kind()) {
            case DONE -> next(run(by, now, "", false), failure);
            case REQUEUED -> requeued(result.equals(RunResult.NOT_STARTED) ? now + NOT_STARTED_MILLIS : now);
            case FAILED -> {
                if (occurrence.attempt() >= definition.attempts()) {
                    yield abandoned(by, result.error(), now);
                }
                JobRun failed = run(by, now, result.error(), false);
                // An operator's request lifts a pause for one attempt only.
                yield withRetry(occurrence.attempt(), occurrence.deaths(), now + retryMillis(backoff), failed, failed)
                        .with(control.paused() ? control.withRequested(0) : control);
            }
        };
    }

    /** The run does not count as an attempt, and is repeated at that time. */
    public JobState requeued(long at) {
        return withRetry(Math.max(0, occurrence.attempt() - 1), occurrence.deaths(), at, last, failure);
    }

    /** The node that ran it is gone. */
    JobState orphaned(RunOwner by, long now) {
        int deaths = occurrence.deaths() + 1;
        return deaths >= MAX_DEATHS
                ? abandoned(by, "its node died " + deaths + " times during the run", now)
                : withRetry(occurrence.attempt(), deaths, now, last, failure);
    }

    /** The occurrence is abandoned. */
    JobState abandoned(RunOwner by, String error, long now) {
        JobRun failed = run(by, now, error, true);
        return next(failed, failed);
    }

    private JobRun run(RunOwner by, long now, String error, boolean abandoned) {
        return new JobRun(occurrence.scheduledFor(), occurrence.attempt(), by, now, error, abandoned);
    }

    private JobState next(JobRun newLast, @Nullable JobRun newFailure) {
        long reached = Math.max(previous, occurrence.scheduledFor());
        long following = occurrence.following();
        if (FixedDelay.isFixedDelay(definition.recurrence())
                && (following == 0 || control.previousRecurrence() == null)) {
            following = 0;
            reached = Math.max(reached, newLast.endedAt());
        }
        return new JobState(
                definition,
                reached,
                OccurrenceState.of(following, 0, 0),
                null,
                0,
                totalMissed,
                newLast,
                newFailure,
                control.withRequested(0).withFinishedTick(reached),
                AttemptState.NONE);
    }

    private JobState withRetry(
            int attempt, int deaths, long at, @Nullable JobRun newLast, @Nullable JobRun newFailure) {
        OccurrenceState same = new OccurrenceState(
                occurrence.scheduledFor(), occurrence.following(), attempt, deaths, occurrence.missed());
        return new JobState(
                definition, previous, same, null, at, totalMissed, newLast, newFailure, control, AttemptState.NONE);
    }

    private long retryMillis(RetryBackoff backoff) {
        long first = backoff.delay().toMillis();
        long grown = Math.round(first * StrictMath.pow(backoff.multiplier(), occurrence.attempt() - 1));
        Duration max = backoff.maxDelay();
        return Math.max(first, Math.min(grown, max == null ? defaultMaxRetryMillis() : max.toMillis()));
    }

    /** Later ticks wait for the retries. Unless all missed ticks run, the backoff is capped at the tick interval. */
    private long defaultMaxRetryMillis() {
        long period = occurrence.following() - occurrence.scheduledFor();
        return period <= 0 || definition.missed() == Missed.ALL ? MAX_RETRY_MILLIS : Math.min(period, MAX_RETRY_MILLIS);
    }
}
