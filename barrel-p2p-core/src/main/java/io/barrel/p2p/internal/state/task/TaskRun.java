package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.schedule.RetryBackoff;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a job or a reminder on this node, from its start until its thread returns. Times are those of the
 * monotonic clock. On the loop.
 *
 * <pre>
 * state             event                                  next state   intervention
 * RUNNING           deadline, without a timeout            OVERDUE      WARN
 * RUNNING           deadline, with a timeout               INTERRUPTED  INTERRUPT
 * RUNNING, OVERDUE  an operator requests an interrupt      INTERRUPTED  INTERRUPT
 * INTERRUPTED       deadline of the grace period           ABANDONED    ABANDON
 * any               the thread returns, or the node stops  FINISHED
 * </pre>
 */
final class TaskRun {

    /** How long a run may take to end after it was interrupted for its timeout or by an operator. */
    private static final long GRACE_MILLIS = 10_000;

    /** The deadline of a state that has none. */
    static final long NO_DEADLINE = Long.MAX_VALUE;

    enum State {
        /** Handed to a thread, and within its time. */
        RUNNING,
        /** Takes too long, and goes on because it has no timeout. */
        OVERDUE,
        /** Interrupted, and within the grace period. */
        INTERRUPTED,
        /** Ignores its interrupt. It counts as failed, but keeps its thread. */
        ABANDONED,
        /** Has a result and no thread. */
        FINISHED
    }

    private final long scheduledFor;
    private final int attempt;
    private final long startedAt;
    private final boolean hasTimeout;
    private final RetryBackoff backoff;

    private State state = State.RUNNING;
    private long deadline;
    private RunResult result = RunResult.REQUEUED;

    /** Starts the attempt that the replicated state shows as running. */
    TaskRun(JobState started, RetryBackoff backoff, long now) {
        this.backoff = backoff;
        this.scheduledFor = started.occurrence().scheduledFor();
        this.attempt = started.occurrence().attempt();
        this.startedAt = now;
        this.hasTimeout = started.attempt().timeoutMillis() != 0;
        this.deadline = now + started.limitMillis();
    }

    State state() {
        return state;
    }

    /** What applies if it fails, even if its job or handler was closed meanwhile. */
    RetryBackoff backoff() {
        return backoff;
    }

    /** When {@link #check} is to be called next. */
    long deadline() {
        return deadline;
    }

    /** How it ended; final once it is no longer {@linkplain #isActive active}. */
    RunResult result() {
        return result;
    }

    /** Whether the cluster still waits for its result. */
    boolean isActive() {
        return state != State.ABANDONED && state != State.FINISHED;
    }

    boolean is(long otherScheduledFor, int otherAttempt) {
        return scheduledFor == otherScheduledFor && attempt == otherAttempt;
    }

    /** Takes the transition that is due, and returns what to do about the thread; null if none is due. */
    @Nullable
    WatchdogAction check(boolean interruptRequested, long now) {
        boolean expired = now >= deadline;
        return switch (state) {
            case RUNNING, OVERDUE -> {
                if (interruptRequested) {
                    yield interrupt("it was interrupted by an operator", now);
                }
                if (expired && hasTimeout) {
                    yield interrupt("it exceeded its timeout of " + Duration.ofMillis(deadline - startedAt), now);
                }
                yield expired ? warn(now) : null;
            }
            case INTERRUPTED -> expired ? abandon(now) : null;
            case ABANDONED, FINISHED -> null;
        };
    }

    private WatchdogAction warn(long now) {
        enter(State.OVERDUE, NO_DEADLINE, result);
        return new WatchdogAction(WatchdogAction.Kind.WARN, RunResult.DONE, now - startedAt);
    }

    private WatchdogAction interrupt(String reason, long now) {
        enter(State.INTERRUPTED, now + GRACE_MILLIS, RunResult.failed(reason));
        return new WatchdogAction(WatchdogAction.Kind.INTERRUPT, result, now - startedAt);
    }

    private WatchdogAction abandon(long now) {
        enter(State.ABANDONED, NO_DEADLINE, RunResult.failed(result.error() + ", and ignores its interrupt"));
        return new WatchdogAction(WatchdogAction.Kind.ABANDON, result, now - startedAt);
    }

    /** The thread has returned, or the node stops. An abandoned run keeps the result that was replicated for it. */
    void finish(RunResult returned) {
        enter(State.FINISHED, NO_DEADLINE, isActive() ? returned : result);
    }

    private void enter(State next, long nextDeadline, RunResult nextResult) {
        state = next;
        deadline = nextDeadline;
        result = nextResult;
    }
}
