package io.barrel.p2p.internal.state.schedule;

import static io.barrel.p2p.internal.protocol.replica.StandaloneReplica.statePorts;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.GroupScopes;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import io.barrel.p2p.internal.state.job.ScheduleNotice;
import io.barrel.p2p.internal.state.task.AttemptState;
import io.barrel.p2p.internal.state.task.FixedDelay;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.OccurrenceState;
import io.barrel.p2p.internal.state.task.RunOwner;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TaskNotice;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What one node does for its jobs. */
class ScheduleReplicaTests {

    private static final long EPOCH = 1_800_000_000_000L;
    private static final NodeId SELF = NodeId.of("self@h");
    private static final NodeId UNKNOWN = NodeId.of("unknown@h");
    private static final Recurrence EACH_MINUTE = Recurrence.every(Duration.ofMinutes(1));
    private static final TaskDefinition DECLARATION = new TaskDefinition(EACH_MINUTE.text(), Missed.ONCE, 0, 3);

    private final List<Object> outputs = new ArrayList<>();
    private Recurrence recurrence = EACH_MINUTE;

    /** The jobs whose recurrence fails. */
    private final Set<String> broken = new HashSet<>();

    /** How often it was asked what follows. */
    private int planRequests;

    private long now;
    private final StatePorts ports = statePorts(
            SELF,
            EPOCH << 16,
            this::wall,
            node -> node.equals(UNKNOWN) ? null : new MemberLiveness(1, false, false, true, false, Long.MAX_VALUE),
            new Random(1));
    private final ClaimReplica claims = new ClaimReplica(
            ClaimConfig.DEFAULT,
            WorkGate.Settings.OPEN,
            new GroupScopes(Scope.NONE, anyGroup -> true),
            ReplicaConfig.DEFAULT,
            ports,
            new RecordingEffects<>(output -> {}));
    private final ScheduleReplica replica = StandaloneReplica.schedules(1, ports, claims, outputs);

    private long wall() {
        return EPOCH + now;
    }

    private void handle(StateInput input) {
        claims.handle(new StateInput.WakeUp(), now);
        replica.handle(input, now);
        for (ScheduleNotice.PlanRequested request = take(ScheduleNotice.PlanRequested.class);
                request != null;
                request = take(ScheduleNotice.PlanRequested.class)) {
            assertThat(++planRequests).as("questions without an end").isLessThan(1_000);
            TickPlan plan = broken.contains(request.job()) ? null : plan(request);
            replica.handle(
                    new StateInput.Execute(new ScheduleCommand.Planned(request.job(), request.after(), plan)), now);
        }
    }

    private TickPlan plan(ScheduleNotice.PlanRequested request) {
        return recurrence instanceof FixedDelay delay
                ? delay.plan(request.after(), request.now(), null)
                : TickPlan.of(recurrence, JobOptions.DEFAULT, request.after(), request.now());
    }

    private <N extends StateNotice> @Nullable N take(Class<N> type) {
        for (Object output : outputs) {
            if (output instanceof StateOutput.Notify notify && type.isInstance(notify.notice())) {
                outputs.remove(output);
                return type.cast(notify.notice());
            }
        }
        return null;
    }

    private void advance(Duration time) {
        now += time.toMillis();
        handle(new StateInput.WakeUp());
    }

    private void have(String job) {
        have(job, DECLARATION);
    }

    private void have(String job, TaskDefinition definition) {
        handle(new StateInput.Execute(new ScheduleCommand.Declare(job, definition, 0, 0, false, RetryBackoff.DEFAULT)));
        handle(new StateInput.Notified(new SeatNotice.Granted("job:" + job, 0, new Fence(1, SELF))));
    }

    private ScheduleEntry entry(String job) {
        return Objects.requireNonNull(replica.view().jobs().get(job), "an entry");
    }

    @Test
    void entryHasTheLastRunsTheLatestFirst() {
        have("a");
        for (int i = 1; i <= 25; i++) {
            advance(Duration.ofMinutes(1));
            TaskNotice.Run run = Objects.requireNonNull(take(TaskNotice.Run.class), "a run");
            RunResult result = i < 25 ? RunResult.DONE : RunResult.failed(new IllegalStateException("x".repeat(400)));
            now += 300;
            handle(new StateInput.Execute(new ScheduleCommand.Ended(
                    run.name(),
                    run.occurrence().scheduledFor(),
                    run.occurrence().attempt(),
                    result)));
        }
        List<JobRun> runs = ScheduleCodec.runs(entry("a").runs());
        assertThat(runs)
                .hasSize(20)
                .isSortedAccordingTo(Comparator.comparing(JobRun::scheduledFor).reversed())
                .allMatch(run -> run.took().toMillis() == 300);
        assertThat(runs.get(0).error())
                .hasValueSatisfying(error -> assertThat(error)
                        .startsWith("java.lang.IllegalStateException: xxx")
                        .hasSize(201));
        assertThat(runs.get(1).error()).isEmpty();
    }

    @Test
    void allKnowThatAJobRunsBeforeItDoes() {
        have("a");
        advance(Duration.ofMinutes(1));
        int run = 0;
        while (!(outputs.get(run) instanceof StateOutput.Notify)) {
            run++;
        }
        assertThat(outputs.subList(0, run))
                .filteredOn(ReplicaOutput.Broadcast.class::isInstance)
                .last()
                .satisfies(said -> {
                    JobState state = ScheduleCodec.decode(
                                    ((ReplicaOutput.Broadcast) said).entries().get(0))
                            .state();
                    assertThat(state).isNotNull().extracting(JobState::runner).isNotNull();
                });
    }

    @Test
    void endOfARunMayArriveAfterItsNodeHasLeft() {
        NodeId other = NodeId.of("other@h");
        RunOwner runner = new RunOwner(other, 1, EPOCH);
        JobState running = JobState.newJob(DECLARATION)
                .planned(TickPlan.of(EACH_MINUTE, JobOptions.DEFAULT, EPOCH - 60_000, EPOCH))
                .started(runner, 0);
        receive(other, 0, running);
        have("job");

        advance(Duration.ofSeconds(1));
        receive(other, 1, running.ended(runner, RunResult.DONE, RetryBackoff.DEFAULT, wall()));
        advance(Duration.ofSeconds(5));

        assertThat(take(TaskNotice.Run.class)).isNull();
        assertThat(entry("job").state()).extracting(JobState::lastFinishedTick).isEqualTo(EPOCH);
    }

    @Test
    void runOfAnUnknownNodeIsRepeatedAfterAMinuteWhoeverHeldTheSeatMeanwhile() {
        receive(
                UNKNOWN,
                0,
                JobState.newJob(DECLARATION)
                        .planned(TickPlan.of(EACH_MINUTE, JobOptions.DEFAULT, EPOCH - 60_000, EPOCH))
                        .started(new RunOwner(UNKNOWN, 1, EPOCH), 0));
        handle(new StateInput.Execute(
                new ScheduleCommand.Declare("job", DECLARATION, 0, 0, false, RetryBackoff.DEFAULT)));
        advance(Duration.ofSeconds(50));
        handle(new StateInput.Notified(new SeatNotice.Granted("job:job", 0, new Fence(1, SELF))));

        advance(Duration.ofSeconds(9));
        assertThat(take(TaskNotice.Run.class)).isNull();
        advance(Duration.ofSeconds(1));
        assertThat(take(TaskNotice.Run.class)).isNotNull();
    }

    private void receive(NodeId writer, int step, JobState state) {
        ScheduleEntry entry = new ScheduleEntry(ScheduleCodec.JOBS, "job", 1, step, writer, 0, ByteString.EMPTY, state);
        handle(new ReplicaInput.Delta(writer, List.of(ScheduleCodec.encode(entry, state))));
    }

    @Test
    void jobThatIsNeverToRunAgainTakesNoTime() {
        recurrence = new Recurrence() {
            @Override
            public String text() {
                return "never";
            }

            @Override
            public @Nullable Instant after(Instant time) {
                return null;
            }
        };
        have("a");
        assertThat(planRequests).isEqualTo(1);
        advance(Duration.ofMinutes(1));
        assertThat(planRequests).isEqualTo(2);
    }

    @Test
    void jobWhoseRecurrenceFailsLeavesTheThreadToOthers() {
        have("a");
        have("b");
        broken.add("a");
        advance(Duration.ofMinutes(1));
        assertThat(take(TaskNotice.Run.class))
                .isNotNull()
                .extracting(TaskNotice.Run::name)
                .isEqualTo("b");
    }

    @Test
    void jobWaitsUntilThereIsAThreadForIt() {
        have("a");
        have("b");
        advance(Duration.ofMinutes(1));
        TaskNotice.Run first = Objects.requireNonNull(take(TaskNotice.Run.class), "a run");
        assertThat(take(TaskNotice.Run.class)).isNull();
        handle(new StateInput.Execute(new ScheduleCommand.Ended(
                first.name(),
                first.occurrence().scheduledFor(),
                first.occurrence().attempt(),
                RunResult.DONE)));
        assertThat(take(TaskNotice.Run.class))
                .isNotNull()
                .extracting(TaskNotice.Run::name)
                .isNotEqualTo(first.name());
    }

    @Test
    void newJobWithAFixedDelayIsNotPlannedAgainWhileItWaitsForAThread() {
        recurrence = Recurrence.fixedDelay(Duration.ofMinutes(1));
        TaskDefinition definition = new TaskDefinition(recurrence.text(), Missed.ONCE, 0, 3);
        have("a", definition);

        have("job", definition);

        assertThat(runAfterWaitingForTheThread().scheduledFor()).isEqualTo(EPOCH);
    }

    /** The entry of a run that has ended has no next tick until the holder of the seat has planned it. */
    @Test
    void overdueJobWithAFixedDelayIsNotPlannedAgainWhileItWaitsForAThread() {
        recurrence = Recurrence.fixedDelay(Duration.ofMinutes(1));
        TaskDefinition definition = new TaskDefinition(recurrence.text(), Missed.ONCE, 0, 3);
        have("a", definition);
        receive(NodeId.of("other@h"), 0, JobState.idle(definition, EPOCH - 90_000, null));

        have("job", definition);

        assertThat(runAfterWaitingForTheThread().scheduledFor()).isEqualTo(EPOCH - 30_000);
    }

    @Test
    void ticksThatAJobHasMissedCountOnceAlthoughItWaitsForAThread() {
        have("a");
        advance(Duration.ofMinutes(1));
        receive(NodeId.of("other@h"), 0, JobState.idle(DECLARATION, EPOCH - 120_000, null));

        have("job");

        assertThat(runAfterWaitingForTheThread())
                .isEqualTo(new OccurrenceState(EPOCH + 60_000, EPOCH + 120_000, 1, 0, 2));
        assertThat(entry("job").state()).extracting(JobState::totalMissed).isEqualTo(2L);
    }

    /** Lets the run that has the only thread go on for 5 s, in which the node must rest. Returns the next run. */
    private OccurrenceState runAfterWaitingForTheThread() {
        TaskNotice.Run first = Objects.requireNonNull(take(TaskNotice.Run.class), "a run");
        planRequests = 0;
        outputs.clear();
        advance(Duration.ofSeconds(5));
        assertThat(planRequests).isZero();
        assertThat(outputs)
                .singleElement()
                .isInstanceOfSatisfying(
                        StateOutput.ScheduleWakeUp.class,
                        wakeUp -> assertThat(wakeUp.delayMillis()).isGreaterThan(30_000));
        handle(new StateInput.Execute(new ScheduleCommand.Ended(
                first.name(),
                first.occurrence().scheduledFor(),
                first.occurrence().attempt(),
                RunResult.DONE)));
        TaskNotice.Run next = Objects.requireNonNull(take(TaskNotice.Run.class), "a run");
        assertThat(next.name()).isEqualTo("job");
        return next.occurrence();
    }

    @Test
    void retiringNodeInterruptsAndRequeuesSlowRuns() {
        have("a");
        advance(Duration.ofMinutes(1));
        handle(new StateInput.Execute(new ScheduleCommand.Retire()));
        assertThat(take(ScheduleNotice.Retired.class)).isNull();
        advance(Duration.ofSeconds(15));
        assertThat(take(TaskNotice.Intervene.class)).isNotNull();
        advance(Duration.ofSeconds(2));
        assertThat(take(ScheduleNotice.Retired.class)).isNotNull();
        assertThat(entry("a").state()).isNotNull().matches(JobState::isAwaitingRetry);
    }

    @Test
    void namesThatAreNotValidHereAreOnlyPassedOn() {
        have("a");
        List<ReplicaEntry> others = new ArrayList<>();
        for (ByteString key : List.of(
                ScheduleCodec.key("x".repeat(161)),
                ScheduleCodec.key("t".repeat(101), "r"),
                ScheduleCodec.key("t", "r".repeat(251)),
                ScheduleCodec.key("barrel_p2p:later", "r"),
                ScheduleCodec.key("b"))) {
            ReplicaEntry known = ScheduleCodec.encode(
                    entry("a"), Objects.requireNonNull(entry("a").state()));
            others.add(new ReplicaEntry(key, known.version(), known.value()));
        }
        handle(new ReplicaInput.Delta(NodeId.of("other@h"), others));
        advance(Duration.ofMinutes(1));
        advance(Duration.ofMinutes(1));
        assertThat(replica.view().jobs()).containsOnlyKeys("a", "b");
        assertThat(replica.reminders().topics()).isEmpty();
    }

    @Test
    void greatestNumbersThatAnotherNodeMayWriteStopNoJob() {
        have("a");
        ScheduleEntry known = entry("a");
        JobState state = Objects.requireNonNull(known.state());
        JobState other = new JobState(
                state.definition(),
                state.previous(),
                new OccurrenceState(state.occurrence().scheduledFor(), 0, 0, 0, 1 << 30),
                null,
                0,
                1L << 53,
                null,
                null,
                JobState.CANCELLED.control(),
                AttemptState.NONE);
        ScheduleEntry last = new ScheduleEntry(
                known.topic(),
                known.name(),
                known.revision(),
                -1,
                known.writer(),
                known.forgottenFrom(),
                ByteString.EMPTY,
                other);
        handle(new ReplicaInput.Delta(NodeId.of("other@h"), List.of(ScheduleCodec.encode(last, other))));
        advance(Duration.ofMinutes(2));
        TaskNotice.Run run = Objects.requireNonNull(take(TaskNotice.Run.class), "a run");
        handle(new StateInput.Execute(new ScheduleCommand.Ended(
                run.name(), run.occurrence().scheduledFor(), run.occurrence().attempt(), RunResult.DONE)));
        assertThat(entry("a").state()).isNotNull().extracting(JobState::last).isNotNull();
    }

    @Test
    void unattendedJobExpiresAfterAWeek() {
        have("a");
        handle(new StateInput.Execute(new ScheduleCommand.Withdraw("a")));
        now += Duration.ofDays(7).toMillis();
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.view().jobs()).containsKey("a");
        now += Duration.ofDays(1).toMillis() + 1;
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.view().jobs()).isEmpty();
    }
}
