package io.barrel.p2p.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.GroupScopes;
import io.barrel.p2p.claim.SeatNotice;
import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.RecordingEffects;
import io.barrel.p2p.replica.LoneNode;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.shaded.protobuf.ByteString;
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
    private static final Recurrence EACH_MINUTE = Recurrence.every(Duration.ofMinutes(1));
    private static final Declaration DECLARATION = new Declaration(EACH_MINUTE.text(), Missed.ONCE, 0, 3);

    private final List<ProtocolOutput> outputs = new ArrayList<>();
    private Recurrence recurrence = EACH_MINUTE;

    /** The jobs whose recurrence fails. */
    private final Set<String> broken = new HashSet<>();

    /** How often it was asked what follows. */
    private int questions;

    private long now;
    private final PartPorts ports = new PartPorts(
            SELF,
            EPOCH << 16,
            new HybridClock(this::wall, Duration.ofMinutes(1)),
            this::wall,
            () -> false,
            node -> new Standing(1, false, false, true),
            new Random(1));
    private final ClaimReplica claims = new ClaimReplica(
            ClaimConfig.DEFAULT,
            GroupScopes.NONE,
            ReplicaConfig.DEFAULT,
            ports,
            (group, before, after) -> List.of(),
            new RecordingEffects<>(output -> {}));
    private final ScheduleReplica replica = LoneNode.started(new ScheduleReplica(
            ScheduleConfig.builder().threads(1).build(),
            ReplicaConfig.DEFAULT,
            ports,
            LoneNode.ports(ports),
            claims.view(),
            new RecordingEffects<>(outputs::add)));

    private long wall() {
        return EPOCH + now;
    }

    private void handle(PartInput input) {
        claims.handle(new PartInput.Woken(), now);
        replica.handle(input, now);
        for (ScheduleNotice.Asked asked = take(ScheduleNotice.Asked.class);
                asked != null;
                asked = take(ScheduleNotice.Asked.class)) {
            assertThat(++questions).as("questions without an end").isLessThan(1_000);
            Plan plan = broken.contains(asked.job())
                    ? null
                    : Plan.of(recurrence, JobOptions.DEFAULT, asked.after(), asked.now());
            replica.handle(new PartInput.Told(new ScheduleCommand.Planned(asked.job(), asked.after(), plan)), now);
        }
    }

    private <N extends PartNotice> @Nullable N take(Class<N> type) {
        for (ProtocolOutput output : outputs) {
            if (output instanceof PartOutput.Notify notify && type.isInstance(notify.notice())) {
                outputs.remove(output);
                return type.cast(notify.notice());
            }
        }
        return null;
    }

    private void pass(Duration time) {
        now += time.toMillis();
        handle(new PartInput.Woken());
    }

    private void have(String job) {
        handle(new PartInput.Told(new ScheduleCommand.Declare(job, DECLARATION, 0, 0)));
        handle(new PartInput.Notified(new SeatNotice.Granted("job:" + job, 0, new Fence(1, SELF))));
    }

    private ScheduleEntry entry(String job) {
        return Objects.requireNonNull(replica.view().jobs().get(job), "an entry");
    }

    @Test
    void entryHasTheLastRunsTheLatestFirst() {
        have("a");
        for (int i = 1; i <= 25; i++) {
            pass(Duration.ofMinutes(1));
            TaskNotice.Run run = Objects.requireNonNull(take(TaskNotice.Run.class), "a run");
            Result result = i < 25 ? Result.DONE : Result.failed(new IllegalStateException("x".repeat(400)));
            now += 300;
            handle(new PartInput.Told(new ScheduleCommand.Ended(
                    run.name(), run.turn().scheduledFor(), run.turn().attempt(), result)));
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
        pass(Duration.ofMinutes(1));
        int run = 0;
        while (!(outputs.get(run) instanceof PartOutput.Notify)) {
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
    void endOfARunMayArriveAfterTheNewsThatItsNodeHasLeft() {
        NodeId other = NodeId.of("other@h");
        Runner runner = new Runner(other, 1, EPOCH);
        JobState running = JobState.begin(DECLARATION)
                .planned(Plan.of(EACH_MINUTE, JobOptions.DEFAULT, EPOCH - 60_000, EPOCH))
                .begun(runner, 0);
        hear(other, 0, running);
        have("job");

        pass(Duration.ofSeconds(1));
        hear(other, 1, running.ended(runner, Result.DONE, wall()));
        pass(Duration.ofSeconds(5));

        assertThat(take(TaskNotice.Run.class)).isNull();
        assertThat(entry("job").state()).extracting(JobState::ran).isEqualTo(EPOCH);
    }

    private void hear(NodeId writer, int step, JobState state) {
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
        assertThat(questions).isEqualTo(1);
        pass(Duration.ofMinutes(1));
        assertThat(questions).isEqualTo(2);
    }

    @Test
    void jobWhoseRecurrenceFailsLeavesTheThreadToOthers() {
        have("a");
        have("b");
        broken.add("a");
        pass(Duration.ofMinutes(1));
        assertThat(take(TaskNotice.Run.class))
                .isNotNull()
                .extracting(TaskNotice.Run::name)
                .isEqualTo("b");
    }

    @Test
    void jobWaitsUntilThereIsAThreadForIt() {
        have("a");
        have("b");
        pass(Duration.ofMinutes(1));
        TaskNotice.Run first = Objects.requireNonNull(take(TaskNotice.Run.class), "a run");
        assertThat(take(TaskNotice.Run.class)).isNull();
        handle(new PartInput.Told(new ScheduleCommand.Ended(
                first.name(), first.turn().scheduledFor(), first.turn().attempt(), Result.DONE)));
        assertThat(take(TaskNotice.Run.class))
                .isNotNull()
                .extracting(TaskNotice.Run::name)
                .isNotEqualTo(first.name());
    }

    @Test
    void whoRetiresInterruptsWhatTakesTooLongAndPutsItBack() {
        have("a");
        pass(Duration.ofMinutes(1));
        handle(new PartInput.Told(new ScheduleCommand.Retire()));
        assertThat(take(ScheduleNotice.Retired.class)).isNull();
        pass(Duration.ofSeconds(15));
        assertThat(take(TaskNotice.Intervene.class)).isNotNull();
        pass(Duration.ofSeconds(2));
        assertThat(take(ScheduleNotice.Retired.class)).isNotNull();
        assertThat(entry("a").state()).isNotNull().matches(JobState::isToRunAgain);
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
        pass(Duration.ofMinutes(1));
        pass(Duration.ofMinutes(1));
        assertThat(replica.view().jobs()).containsOnlyKeys("a", "b");
        assertThat(replica.reminders().topics()).isEmpty();
    }

    @Test
    void greatestNumbersThatAnotherNodeMayWriteStopNoJob() {
        have("a");
        ScheduleEntry known = entry("a");
        JobState state = Objects.requireNonNull(known.state());
        JobState other = new JobState(
                state.declaration(),
                state.previous(),
                new Turn(state.turn().scheduledFor(), 0, 0, 0, 1 << 30),
                null,
                0,
                1L << 53,
                null,
                null);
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
        pass(Duration.ofMinutes(2));
        TaskNotice.Run run = Objects.requireNonNull(take(TaskNotice.Run.class), "a run");
        handle(new PartInput.Told(new ScheduleCommand.Ended(
                run.name(), run.turn().scheduledFor(), run.turn().attempt(), Result.DONE)));
        assertThat(entry("a").state()).isNotNull().extracting(JobState::last).isNotNull();
    }

    @Test
    void jobThatNobodyLooksAfterIsForgottenAfterAWeek() {
        have("a");
        handle(new PartInput.Told(new ScheduleCommand.Withdraw("a")));
        now += Duration.ofDays(7).toMillis();
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.view().jobs()).containsKey("a");
        now += Duration.ofDays(1).toMillis() + 1;
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.view().jobs()).isEmpty();
    }
}
