package io.barrel.p2p.internal.state.reminder;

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
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.GroupScopes;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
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
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Other nodes send arbitrary reminder entries, while members, seats and clocks change. */
class ReminderSchedulerFuzzTests extends FuzzedState {

    private static final List<NodeId> NODES = List.of(SELF, NodeId.of("x@h"), NodeId.of("y@h"));
    private static final List<String> NAMES = List.of("a", "b", "c", "d");
    private static final List<String> TOPICS = List.of("s", "t");
    private static final int THREADS = 2;
    private static final Recurrence RECURRENCE = Recurrence.every(Duration.ofSeconds(10));

    private final Set<String> held = new HashSet<>();
    private final Map<String, TaskNotice.Run> runs = new HashMap<>();
    private final Map<String, ReminderPlanRequest> planRequests = new HashMap<>();

    @FuzzTest
    void onlyTheSeatHolderCallsAHandlerAndOneAtATime(FuzzedDataProvider data) {
        new ReminderSchedulerFuzzTests().play(new FuzzedRandom(data));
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
        while (random.hasMore()) {
            advanceClocks(random);
            claims.handle(new StateInput.WakeUp(), now);
            replica.handle(input(random), now);
            check();
        }
    }

    private StateInput input(FuzzedRandom random) {
        String topic = random.any(TOPICS);
        String name = random.any(NAMES);
        String key = topic + "/" + name;
        NodeId peer = NODES.get(1 + random.nextInt(2));
        return switch (random.nextInt(16)) {
            case 0 -> new StateInput.Execute(new ReminderCommand.Handle(topic, HandlerOptions.DEFAULT));
            case 1 -> {
                if (random.nextInt(4) != 0) {
                    yield lost(topic, name);
                }
                held.removeIf(seat -> seat.startsWith(topic));
                yield new StateInput.Execute(new ReminderCommand.Quit(topic));
            }
            case 2, 3, 4 -> {
                held.add(seat(topic, name));
                yield new StateInput.Notified(
                        new SeatNotice.Granted("reminder:" + topic, ReminderTopic.seat(name), new Fence(1, SELF)));
            }
            case 5 -> changeMember(peer, random);
            case 6 -> random.nextBoolean() ? new ReplicaInput.NeighbourUp(peer) : new ReplicaInput.NeighbourDown(peer);
            case 7 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
            case 8 -> new ReplicaInput.Delta(peer, List.of(entry(random, topic, name)));
            case 9 -> {
                ReminderPlanRequest request = planRequests.remove(key);
                yield request == null
                        ? new StateInput.WakeUp()
                        : new StateInput.Execute(new ReminderCommand.Planned(
                                topic,
                                name,
                                request.after(),
                                random.nextInt(4) == 0
                                        ? null
                                        : TickPlan.of(RECURRENCE, JobOptions.DEFAULT, request.after(), request.now())));
            }
            case 10, 11 -> {
                TaskNotice.Run run = runs.remove(key);
                RunResult result = random.any(
                        List.of(RunResult.DONE, RunResult.REQUEUED, new RunResult(RunResult.Kind.FAILED, "e")));
                yield run == null
                        ? new StateInput.WakeUp()
                        : new StateInput.Execute(new ReminderCommand.Ended(
                                topic,
                                name,
                                run.occurrence().scheduledFor(),
                                run.occurrence().attempt(),
                                result));
            }
            case 12 -> new StateInput.Execute(new ReminderCommand.Cancel(topic, name));
            case 13 -> new StateInput.Execute(new ReminderCommand.FireNow(topic, name));
            case 14 ->
                new StateInput.Execute(new ReminderCommand.Set(
                        topic,
                        name,
                        (random.nextBoolean()
                                        ? Reminder.every(RECURRENCE)
                                        : Reminder.in(Duration.ofMillis(random.nextInt(200_000))))
                                .state(wall)));
            default -> new StateInput.WakeUp();
        };
    }

    private StateInput lost(String topic, String name) {
        held.remove(seat(topic, name));
        return new StateInput.Notified(new SeatNotice.Lost(
                "reminder:" + topic, ReminderTopic.seat(name), new Fence(1, SELF), LossReason.OUTBID));
    }

    private static String seat(String topic, String name) {
        return topic + ReminderTopic.seat(name);
    }

    private void check() {
        for (Object output : List.copyOf(outputs)) {
            if (output instanceof StateOutput.Notify notify) {
                if (notify.notice() instanceof ReminderPlanRequest request) {
                    planRequests.put(request.topic() + "/" + request.name(), request);
                } else if (notify.notice() instanceof TaskNotice.Run run) {
                    assertThat(held).as("who has the seat").contains(seat(run.topic(), run.name()));
                    assertThat(runs.put(run.topic() + "/" + run.name(), run))
                            .as("a run at the same time")
                            .isNull();
                    assertThat(runs).hasSizeLessThanOrEqualTo(THREADS);
                }
            }
        }
        outputs.clear();
    }

    private ReplicaEntry entry(FuzzedRandom random, String topic, String name) {
        long time = EPOCH + random.nextInt(400_000);
        RunOwner runner = new RunOwner(random.any(NODES), INCARNATION + random.nextInt(3), time);
        JobState state = new JobState(
                new TaskDefinition(random.nextBoolean() ? "" : RECURRENCE.text(), Missed.ONCE, random.nextInt(2), 2),
                time,
                new OccurrenceState(
                        random.nextInt(3) == 0 ? 0 : EPOCH + random.nextInt(400_000),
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
                topic,
                name,
                (EPOCH + random.nextInt(200_000)) << 16,
                random.nextInt(5),
                random.any(NODES),
                random.nextBoolean() ? 0 : time + random.nextInt(200_000),
                ByteString.EMPTY,
                null);
        ReplicaEntry encoded = ScheduleCodec.encode(entry, state);
        return random.nextInt(8) == 0
                ? new ReplicaEntry(encoded.key(), encoded.version(), ByteString.copyFrom(random.bytes(40)))
                : encoded;
    }
}
