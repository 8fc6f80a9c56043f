package io.barrel.p2p.schedule;

import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The state of a job or a reminder. Times are in milliseconds since 1970. Immutable.
 *
 * @param declaration its definition
 * @param previous the last tick that is finished: it ran, was abandoned or was left out
 * @param turn the occurrence that runs now or is next
 * @param runner the node that runs it; null if it does not run
 * @param notBefore when the next attempt is due, if the occurrence was begun and does not run now; otherwise 0
 * @param missedEver how many ticks were left out altogether
 * @param last the last run that ended; null if there is none
 * @param failure the last run that failed; null if there is none
 * @param control what operators and deployments have changed
 * @param attempt details of the attempt that runs or is next
 */
record JobState(
        Declaration declaration,
        long previous,
        Turn turn,
        @Nullable Runner runner,
        long notBefore,
        long missedEver,
        @Nullable JobRun last,
        @Nullable JobRun failure,
        Control control,
        Attempt attempt) {

    /** An occurrence is given up after this many nodes have died while they ran it: the job itself may be the cause. */
    static final int MOST_DEATHS = 3;

    /** The backoff before the second attempt. It doubles with each further one. */
    static final long FIRST_RETRY_MILLIS = 1_000;

    /** The longest time between two attempts. */
    static final long LAST_RETRY_MILLIS = 600_000;

    private static final int MOST_DOUBLINGS = 20;

    /** A run is not reported before this time, however close its ticks are. */
    private static final long SHORTEST_LIMIT_MILLIS = 5_000;

    /** A run that no tick follows is reported after this time. */
    private static final long LIMIT_WITHOUT_TICK_MILLIS = 60_000;

    /**
     * Where the present occurrence is in its life, as all nodes see it. While it runs, its node has a {@link TaskRun}.
     *
     * <pre>
     * phase          event                                     method    next phase
     * SCHEDULED      the next tick is computed                 planned   SCHEDULED
     * SCHEDULED      it is due, and a thread is free           begun     RUNNING
     * SCHEDULED      an operator or a failover requests a run  retried   RETRY_PENDING
     * RUNNING        success, or the last attempt fails        ended     SCHEDULED, the next tick
     * RUNNING        an attempt fails or is put back           ended     RETRY_PENDING
     * RUNNING        its node is gone                          orphaned  RETRY_PENDING; the third time SCHEDULED
     * RETRY_PENDING  the backoff is over                       begun     RUNNING
     * RETRY_PENDING  it is too late                            givenUp   SCHEDULED, the next tick
     * </pre>
     */
    enum Phase {
        SCHEDULED,
        RUNNING,
        RETRY_PENDING
    }

    /** A state with nothing but what e3651f1 knows. */
    JobState(
            Declaration declaration,
            long previous,
            Turn turn,
            @Nullable Runner runner,
            long notBefore,
            long missedEver,
            @Nullable JobRun last,
            @Nullable JobRun failure) {
        this(declaration, previous, turn, runner, notBefore, missedEver, last, failure, Control.NONE, Attempt.NONE);
    }

    /** The state of a new job. */
    static JobState begin(Declaration declaration) {
        return new JobState(declaration, 0, Turn.of(0, 0, 0), null, 0, 0, null, null);
    }

    /** The state of a reminder that was cancelled: nothing is known of it any longer. */
    static final JobState CANCELLED = begin(new Declaration("", Missed.ONCE, 0, 0));

    /**
     * The state of a new reminder.
     *
     * @param first its first occurrence
     * @param now the time of the wall clock
     */
    static JobState remind(Declaration declaration, long first, long now) {
        return new JobState(
                declaration,
                Math.min(first, now) - Plan.SHORTEST_MILLIS + 1,
                Turn.of(first, 0, 0),
                null,
                0,
                0,
                null,
                null);
    }

    /** The same state without what the handlers of a reminder get. */
    JobState withoutPayload() {
        return with(declaration.withoutPayload());
    }

    JobState with(Declaration other) {
        return new JobState(other, previous, turn, runner, notBefore, missedEver, last, failure, control, attempt);
    }

    JobState with(Control other) {
        return new JobState(declaration, previous, turn, runner, notBefore, missedEver, last, failure, other, attempt);
    }

    JobState with(long newPrevious, Turn newTurn) {
        return new JobState(
                declaration, newPrevious, newTurn, runner, notBefore, missedEver, last, failure, control, attempt);
    }

    /** The present occurrence waits for an attempt. */
    JobState retried(long newNotBefore, Attempt next) {
        return new JobState(declaration, previous, turn, null, newNotBefore, missedEver, last, failure, control, next);
    }

    /** An operator wants the run interrupted. */
    JobState interrupted() {
        return new JobState(
                declaration,
                previous,
                turn,
                runner,
                notBefore,
                missedEver,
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

    boolean isRunning() {
        return phase() == Phase.RUNNING;
    }

    /** Whether a reminder will not fire again. */
    boolean isOver() {
        return !isRunning() && due() == 0;
    }

    /** Whether a reminder is finished because its last occurrence failed too often. */
    boolean isFailed() {
        return isOver() && last != null && last.isGivenUp();
    }

    /**
     * The state that fires a reminder now: with the occurrence that failed last, if it was abandoned and nothing fired
     * since; with its only one, if it does not repeat; otherwise with an extra one. Null if it was cancelled, is
     * running, or has fired for the last time.
     */
    @Nullable
    JobState atOnce(long now) {
        Turn next;
        if (isRunning() || (isOver() && !isFailed())) {
            return null;
        } else if (isToRunAgain()) {
            next = turn;
        } else if (last != null
                && last.isGivenUp()
                && !isTooLate(last.scheduledFor().toEpochMilli(), now)) {
            next = Turn.of(last.scheduledFor().toEpochMilli(), turn.scheduledFor(), 0);
        } else if (declaration.recurrence().isEmpty()) {
            // It keeps its scheduled time, so that it has the same id if it also fires at that moment.
            boolean isLate = turn.scheduledFor() == 0 || isTooLate(turn.scheduledFor(), now);
            next = Turn.of(isLate ? now : turn.scheduledFor(), 0, turn.missed());
        } else {
            next = Turn.of(now, turn.scheduledFor(), turn.missed());
        }
        return with(previous, next).retried(now, Attempt.NONE);
    }

    /** Whether it is too late to run an occurrence of that time. */
    boolean isTooLate(long scheduledFor, long now) {
        return declaration.notLaterMillis() != 0 && now - scheduledFor > declaration.notLaterMillis();
    }

    /** Whether the occurrence was begun, did not succeed, and does not run now. */
    boolean isToRunAgain() {
        return phase() == Phase.RETRY_PENDING;
    }

    /** Whether the occurrence runs, or is to run again. */
    boolean isBegun() {
        return phase() != Phase.SCHEDULED;
    }

    /** Whether a pause keeps the next attempt from beginning. */
    boolean isHeldBack() {
        return control.paused() && (control.requested() == 0 || control.requested() != turn.scheduledFor());
    }

    /** The node on which the last attempt failed, if the occurrence waits for another one; otherwise null. */
    @Nullable
    NodeId failedAt() {
        return isToRunAgain()
                        && last != null
                        && last.error().isPresent()
                        && !last.isGivenUp()
                        && last.attempt() == turn.attempt()
                        && last.scheduledFor().toEpochMilli() == turn.scheduledFor()
                ? last.node()
                : null;
    }

    /** How long the run that is in progress may take: its timeout, or else the time from its tick to the next. */
    long limitMillis() {
        if (attempt.timeoutMillis() != 0) {
            return attempt.timeoutMillis();
        }
        long period = turn.following() - turn.scheduledFor();
        return period > 0 && control.requested() != turn.scheduledFor()
                ? Math.max(period, SHORTEST_LIMIT_MILLIS)
                : Math.max(Math.max(period, FixedDelay.millis(declaration.recurrence())), LIMIT_WITHOUT_TICK_MILLIS);
    }

    /** Whether a run is in progress and takes longer than {@link #limitMillis}. */
    boolean isOverrunning(long now) {
        return runner != null && now - runner.since() > limitMillis();
    }

    /** When the job is to run next, if it does not run now; 0 if that is not known, or never. */
    long due() {
        if (!isToRunAgain()) {
            return turn.scheduledFor();
        }
        return attempt.assignee() != null && attempt.assignedFor() != 0 ? attempt.assignedFor() : notBefore;
    }

    /** When it runs next after a run that is in progress, if any; 0 if that is not known, or never. */
    long next() {
        return isRunning() ? turn.following() : due();
    }

    /**
     * The run that has ended since an earlier state; null if none has.
     *
     * @param before the earlier state; null if none is known
     * @param now the time of the wall clock: a run whose node is gone ends when that is noticed
     */
    @Nullable
    JobRun endedSince(@Nullable JobState before, long now) {
        if (last != null && (before == null || !last.equals(before.last))) {
            return last;
        }
        if (before == null
                || before.runner == null
                || turn.scheduledFor() != before.turn.scheduledFor()
                || turn.deaths() <= before.turn.deaths()) {
            return null;
        }
        return before.run(before.runner, now, "its node died during the run", false);
    }

    /** The run with which an occurrence was abandoned since an earlier state; null if none was, as far as is known. */
    @Nullable
    JobRun givenUpSince(@Nullable JobState before) {
        boolean isNew = before != null && failure != null && failure.isGivenUp() && !failure.equals(before.failure);
        return isNew ? failure : null;
    }

    /** The last tick that ran to its end or was abandoned; 0 if none is known. */
    long ran() {
        return last == null ? 0 : Math.min(previous, last.scheduledFor().toEpochMilli());
    }

    /** The next occurrence is known. */
    JobState planned(Plan plan) {
        int missed = turn.missed() + plan.missed();
        Turn next =
                plan.run() == 0 ? Turn.of(plan.following(), 0, missed) : Turn.of(plan.run(), plan.following(), missed);
        return new JobState(
                declaration,
                plan.previous(),
                next,
                null,
                0,
                missedEver + plan.missed(),
                last,
                failure,
                control.reached(plan.previous()),
                Attempt.NONE);
    }

    /** A node has begun to run it, with that timeout; 0 for none. */
    JobState begun(Runner by, long timeoutMillis) {
        Turn begun = new Turn(turn.scheduledFor(), turn.following(), turn.attempt() + 1, turn.deaths(), turn.missed());
        return new JobState(
                declaration,
                previous,
                begun,
                by,
                0,
                missedEver,
                last,
                failure,
                control,
                Attempt.running(timeoutMillis));
    }

    /** The node that runs it has taken a new incarnation. */
    JobState runBy(Runner by) {
        return new JobState(declaration, previous, turn, by, 0, missedEver, last, failure, control, attempt);
    }

    /** The run has ended. */
    JobState ended(Runner by, Result result, long now) {
        return switch (result.kind()) {
            case DONE -> next(run(by, now, "", false), failure);
            case PUT_BACK -> again(Math.max(0, turn.attempt() - 1), turn.deaths(), now, last, failure);
            case FAILED -> {
                if (turn.attempt() >= declaration.attempts()) {
                    yield givenUp(by, result.error(), now);
                }
                JobRun failed = run(by, now, result.error(), false);
                yield again(turn.attempt(), turn.deaths(), now + retryMillis(), failed, failed);
            }
        };
    }

    /** The node that ran it is gone. */
    JobState orphaned(Runner by, long now) {
        int deaths = turn.deaths() + 1;
        return deaths >= MOST_DEATHS
                ? givenUp(by, "its node died " + deaths + " times during the run", now)
                : again(turn.attempt(), deaths, now, last, failure);
    }

    /** The occurrence is abandoned. */
    JobState givenUp(Runner by, String error, long now) {
        JobRun failed = run(by, now, error, true);
        return next(failed, failed);
    }

    private JobRun run(Runner by, long now, String error, boolean givenUp) {
        return new JobRun(turn.scheduledFor(), turn.attempt(), by, now, error, givenUp);
    }

    private JobState next(JobRun newLast, @Nullable JobRun newFailure) {
        long reached = Math.max(previous, turn.scheduledFor());
        long following = turn.following();
        if (FixedDelay.isOne(declaration.recurrence()) && (following == 0 || control.former() == null)) {
            following = 0;
            reached = Math.max(reached, newLast.endedAt());
        }
        return new JobState(
                declaration,
                reached,
                Turn.of(following, 0, 0),
                null,
                0,
                missedEver,
                newLast,
                newFailure,
                control.withRequested(0).reached(reached),
                Attempt.NONE);
    }

    private JobState again(int attempt, int deaths, long at, @Nullable JobRun newLast, @Nullable JobRun newFailure) {
        Turn same = new Turn(turn.scheduledFor(), turn.following(), attempt, deaths, turn.missed());
        return new JobState(
                declaration, previous, same, null, at, missedEver, newLast, newFailure, control, Attempt.NONE);
    }

    /** Later ticks wait for the retries. Unless all missed ticks run, the backoff is capped at the tick interval. */
    private long retryMillis() {
        int doublings = Math.min(turn.attempt() - 1, MOST_DOUBLINGS);
        long pause = Math.min(LAST_RETRY_MILLIS, FIRST_RETRY_MILLIS << doublings);
        long period = turn.following() - turn.scheduledFor();
        return period <= 0 || declaration.missed() == Missed.ALL
                ? pause
                : Math.min(pause, Math.max(period, FIRST_RETRY_MILLIS));
    }
}
