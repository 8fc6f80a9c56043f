package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import io.barrel.p2p.internal.state.job.ScheduleNotice;
import io.barrel.p2p.internal.state.task.FixedDelay;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.PreviousRecurrence;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.ScheduledJob;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A job that this node's application has registered.
 *
 * <p>Any thread that computes a plan writes its volatile problem, and any thread reads it; the rest is immutable.
 */
final class DeclaredJob implements ScheduledJob {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.schedule.DeclaredJob");

    private final String name;
    private final Recurrence recurrence;
    private final JobOptions options;
    private final Job job;
    private final TaskDefinition definition;
    private final Consumer<DeclaredJob> onClose;
    private volatile @Nullable Problem problem;

    DeclaredJob(String name, Recurrence recurrence, JobOptions options, Job job, Consumer<DeclaredJob> onClose) {
        this.name = name;
        this.recurrence = recurrence;
        this.options = options;
        this.job = job;
        this.onClose = onClose;
        this.definition =
                TaskDefinition.of(recurrence, options, ByteString.EMPTY).withTimeout(0);
        if (recurrence instanceof FixedDelay && (options.missed() != Missed.ONCE || options.notLaterThan() != null)) {
            throw new IllegalArgumentException(
                    "The job " + name + " has a fixed delay, so it misses no ticks: do not set missed or notLaterThan");
        }
    }

    @Override
    public String name() {
        return name;
    }

    Job job() {
        return job;
    }

    ScheduleCommand.Declare declare() {
        return new ScheduleCommand.Declare(
                name,
                definition,
                options.timeoutMillis(),
                options.initialDelay().toMillis(),
                isExclusive(),
                options.backoff());
    }

    boolean isExclusive() {
        return options.guarantee() == Guarantee.EXCLUSIVE;
    }

    /**
     * Computes the plan after a tick; null if the recurrence fails.
     *
     * @param reader reads the text of a former recurrence
     */
    @Nullable
    TickPlan plan(ScheduleNotice.PlanRequested request, Function<String, Recurrence> reader) {
        TickPlan plan = ApplicationCode.<@Nullable TickPlan>call(() -> compute(request, reader), failure -> {
            problem = ProblemCode.JOB_FAILING
                    .error(
                            name,
                            "Its recurrence has failed, so the job does not run: " + failure,
                            "Fix the recurrence. It is evaluated again each minute.")
                    .causedBy(failure);
            return null;
        });
        if (plan != null) {
            problem = null;
        }
        return plan;
    }

    /** The state with which the job would begin now. With an initial delay, its first tick is not known yet. */
    JobState initialState(long now, Function<String, Recurrence> reader) {
        TickPlan plan = options.initialDelay().isZero()
                ? plan(new ScheduleNotice.PlanRequested(name, 0, now, null), reader)
                : null;
        JobState state = JobState.newJob(definition);
        return plan == null ? state : state.planned(plan);
    }

    Stream<Problem> problems() {
        return Stream.ofNullable(problem);
    }

    private TickPlan compute(ScheduleNotice.PlanRequested request, Function<String, Recurrence> reader) {
        PreviousRecurrence previous = request.former();
        if (recurrence instanceof FixedDelay delay) {
            TickPlan before = previous == null
                    ? null
                    : TickPlan.of(
                            previous.followedBy(read(previous, reader), null), options, request.after(), request.now());
            return delay.plan(request.after(), request.now(), before);
        }
        Recurrence ticks = previous == null ? recurrence : previous.followedBy(read(previous, reader), recurrence);
        return TickPlan.of(ticks, options, request.after(), request.now());
    }

    private @Nullable Recurrence read(PreviousRecurrence previous, Function<String, Recurrence> reader) {
        if (FixedDelay.isFixedDelay(previous.text())) {
            return null;
        }
        try {
            return reader.apply(previous.text());
        } catch (IllegalArgumentException e) {
            log.atWarn()
                    .addKeyValue("job", name)
                    .log(
                            "The job {} has missed ticks of its previous recurrence {} since {}. This node cannot"
                                    + " parse that recurrence, and counts the ticks of the current one instead",
                            name,
                            previous.text(),
                            Instant.ofEpochMilli(previous.first()));
            return recurrence instanceof FixedDelay ? null : recurrence;
        }
    }

    @Override
    public void close() {
        onClose.accept(this);
    }
}
