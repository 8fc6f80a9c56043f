package io.barrel.p2p.internal.state.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.FuzzedReplica;
import io.barrel.p2p.internal.protocol.replica.FuzzedState;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.GroupScopes;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.internal.state.job.JobOperations;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import io.barrel.p2p.internal.state.job.ScheduleNotice;
import io.barrel.p2p.internal.state.task.AttemptState;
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
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Other nodes send arbitrary job entries, while members, seats and clocks change. */
class ScheduleReplicaFuzzTests extends FuzzedState {

    private static final List<NodeId> NODES = List.of(SELF, NodeId.of("x@h"), NodeId.of("y@h"));
    private static final List<String> JOBS = List.of("a", "b", "c");
    private static final int THREADS = 2;
    private static final Recurrence RECURRENCE = Recurrence.every(Duration.ofSeconds(10));
    private static final TaskDefinition DECLARATION = new TaskDefinition(RECURRENCE.text(), Missed.ONCE, 0, 3);

    private final Set<String> held = new HashSet<>();
    private final Map<String, TaskNotice.Run> runs = new HashMap<>();
    private final Map<String, ScheduleNotice.PlanRequested> planRequests = new HashMap<>();
    private ReplicaMessage lastSent = FuzzedReplica.none();

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void onlyTheSeatHolderBeginsARunAndOneAtATime(FuzzedDataProvider data) {
        new ScheduleReplicaFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        StatePorts ports = ports(random);
        ClaimReplica claims = new ClaimReplica(
                ClaimConfig.DEFAULT,
                WorkGate.Settings.OPEN,
                new GroupScopes(Scope.NONE, anyGroup -> true),
                ReplicaConfig.DEFAULT,
                ports,
                new RecordingEffects<>(output -> {}));
        ScheduleReplica replica = StandaloneReplica.schedules(THREADS, ports, claims, outputs);
        FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
        while (random.hasMore()) {
            advanceClocks(random);
            claims.handle(new StateInput.WakeUp(), now);
            replica.handle(input(random, hostile), now);
            check(replica);
        }
    }

    private StateInput input(FuzzedRandom random, FuzzedReplica hostile) {
        String job = random.any(JOBS);
        NodeId peer = NODES.get(1 + random.nextInt(2));
        return switch (random.nextInt(14)) {
            case 0 ->
                new StateInput.Execute(new ScheduleCommand.Declare(
                        job, DECLARATION, random.nextInt(2) * 5_000L, 0, false, RetryBackoff.DEFAULT));
            case 1 -> {
                held.remove(job);
                yield new StateInput.Execute(new ScheduleCommand.Withdraw(job));
            }
            case 2, 3 -> {
                held.add(job);
                yield new StateInput.Notified(new SeatNotice.Granted("job:" + job, 0, new Fence(1, SELF)));
            }
            case 4 -> {
                held.remove(job);
                yield new StateInput.Notified(
                        new SeatNotice.Lost("job:" + job, 0, new Fence(1, SELF), LossReason.OUTBID));
            }
            case 5 -> changeMember(peer, random);
            case 6 -> random.nextBoolean() ? new ReplicaInput.NeighbourUp(peer) : new ReplicaInput.NeighbourDown(peer);
            case 7 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
            case 8, 9 -> new ReplicaInput.Delta(peer, List.of(entry(random), entry(random)));
            case 10 -> {
                ScheduleNotice.PlanRequested request = planRequests.remove(job);
                yield request == null
                        ? new StateInput.WakeUp()
                        : new StateInput.Execute(new ScheduleCommand.Planned(
                                job,
                                request.after(),
                                random.nextInt(4) == 0
                                        ? null
                                        : TickPlan.of(RECURRENCE, JobOptions.DEFAULT, request.after(), request.now())));
            }
            case 11 -> {
                TaskNotice.Run run = runs.remove(job);
                RunResult result = random.any(
                        List.of(RunResult.DONE, RunResult.REQUEUED, new RunResult(RunResult.Kind.FAILED, "e")));
                yield run == null
                        ? new StateInput.WakeUp()
                        : new StateInput.Execute(new ScheduleCommand.Ended(
                                job,
                                run.occurrence().scheduledFor(),
                                run.occurrence().attempt(),
                                result));
            }
            case 12 ->
                random.any(List.of(
                        new StateInput.WakeUp(),
                        new StateInput.Execute(new ScheduleCommand.TurnOff(job, random.nextBoolean())),
                        new StateInput.Execute(new ScheduleCommand.Operate(
                                job, random.any(List.of(JobOperations.Operation.values())), 0))));
            default -> hostile.received(peer, lastSent);
        };
    }

    private void check(ScheduleReplica replica) {
        for (Object output : List.copyOf(outputs)) {
            if (output instanceof RecordingEffects.Send send) {
                lastSent = send.message(ReplicaEnvelope.class).message();
            } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
                assertThat(broadcast.entries())
                        .allSatisfy(entry ->
                                assertThat(ScheduleCodec.decode(entry).writer()).isEqualTo(SELF));
            } else if (output instanceof StateOutput.Notify notify) {
                notified(notify, replica);
            }
        }
        outputs.clear();
    }

    private void notified(StateOutput.Notify notify, ScheduleReplica replica) {
        if (notify.notice() instanceof ScheduleNotice.PlanRequested request) {
            planRequests.put(request.job(), request);
        } else if (notify.notice() instanceof TaskNotice.Run run) {
            assertThat(held).as("who has the seat runs it").contains(run.name());
            assertThat(runs.put(run.name(), run)).as("a run at the same time").isNull();
            assertThat(runs).hasSizeLessThanOrEqualTo(THREADS);
            assertThat(replica.view().jobs()).containsKey(run.name());
        }
    }

    private ReplicaEntry entry(FuzzedRandom random) {
        long time = EPOCH + random.nextInt(400_000);
        RunOwner runner = new RunOwner(random.any(NODES), INCARNATION + random.nextInt(3), time);
        JobState state = new JobState(
                random.nextBoolean() ? DECLARATION : new TaskDefinition("other", Missed.ALL, 1, 1),
                time,
                new OccurrenceState(
                        EPOCH + random.nextInt(400_000),
                        EPOCH + random.nextInt(400_000),
                        random.nextInt(4),
                        random.nextInt(4),
                        random.nextInt(3)),
                random.nextBoolean() ? runner : null,
                random.nextBoolean() ? time : 0,
                0,
                null,
                null,
                JobState.CANCELLED.control(),
                AttemptState.NONE);
        ScheduleEntry entry = new ScheduleEntry(
                ScheduleCodec.JOBS,
                random.any(JOBS),
                (EPOCH + random.nextInt(200_000)) << 16,
                random.nextInt(5),
                random.any(NODES),
                time + random.nextInt(200_000),
                ByteString.EMPTY,
                null);
        ReplicaEntry encoded = ScheduleCodec.encode(entry, state);
        return random.nextInt(8) == 0
                ? new ReplicaEntry(encoded.key(), encoded.version(), ByteString.copyFrom(random.bytes(40)))
                : encoded;
    }
}
