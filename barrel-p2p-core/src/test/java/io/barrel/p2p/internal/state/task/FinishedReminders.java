package io.barrel.p2p.internal.state.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.AbsentMembers;
import io.barrel.p2p.internal.protocol.replica.InService;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.protocol.replica.SyncMessages;
import io.barrel.p2p.internal.protocol.replica.SyncPorts;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.GroupScopes;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.internal.state.reminder.ReminderTopic;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Measures what two replicas do with 200 finished reminders a second for a day of virtual time
 * (benchmarks/evidence/store.md). Both get the last entry of each reminder as a broadcast, and compare themselves as
 * neighbours do. {@code -Dday.heap} is the heap in MiB from which their bounds follow.
 */
class FinishedReminders {

    private static final long EPOCH = 1_800_000_000_000L;
    private static final int EACH_SECOND = 200;
    private static final int HOUR = 3_600;
    private static final long HEAP = Long.getLong("day.heap", 4_096) << 20;

    private final Deque<Runnable> messages = new ArrayDeque<>();
    private final List<Node> nodes = List.of(new Node("orders-5abb7aef@host-1"), new Node("orders-521d93ca@host-2"));
    private long now;
    private long compared;

    private final class Node {

        final NodeId name;
        final ScheduleReplica replica;
        final Map<ReplicaTimer, Long> timers = new HashMap<>();
        long wakeAt = Long.MAX_VALUE;

        Node(String id) {
            name = NodeId.of(id);
            HybridClock clock = new HybridClock(() -> EPOCH + now, Duration.ofMinutes(1));
            StatePorts ports = new StatePorts(
                    name,
                    EPOCH << 16,
                    clock,
                    () -> EPOCH + now,
                    () -> false,
                    node -> null,
                    new SplittableRandom(id.hashCode()),
                    () -> 2,
                    () -> false,
                    false,
                    () -> false,
                    () -> false,
                    () -> false,
                    () -> false,
                    new PauseDetector(),
                    () -> 0);
            MemoryBudget memory = new NodeMemory(HEAP, HEAP / 100 * NodeMemory.DEFAULT_DATA_PERCENT).data();
            SyncPorts sync = new SyncPorts(
                    name,
                    ports.wallMillis(),
                    memory,
                    SyncPorts.MAX_TOMBSTONES,
                    20_000,
                    () -> false,
                    () -> false,
                    () -> false,
                    InService.INSTANCE,
                    node -> false,
                    new AbsentMembers(),
                    0,
                    new PauseDetector());
            ClaimView claims = new ClaimReplica(
                            ClaimConfig.DEFAULT,
                            WorkGate.Settings.OPEN,
                            new GroupScopes(Scope.NONE, anyGroup -> true),
                            ReplicaConfig.DEFAULT,
                            ports,
                            new RecordingEffects<>(output -> {}))
                    .view();
            replica = StandaloneReplica.started(new ScheduleReplica(
                    ScheduleConfig.DEFAULT,
                    ReplicaConfig.DEFAULT,
                    ports,
                    sync,
                    claims,
                    new RecordingEffects<>(this::act)));
        }

        private void act(Object output) {
            if (output instanceof RecordingEffects.Schedule schedule) {
                timers.put(schedule.timer(ReplicaTimer.class), now + schedule.delayMillis());
            } else if (output instanceof RecordingEffects.Cancel cancel) {
                timers.remove(cancel.timer());
            } else if (output instanceof StateOutput.ScheduleWakeUp wakeUp) {
                wakeAt = now + wakeUp.delayMillis();
            } else if (output instanceof RecordingEffects.Send send) {
                compared += SyncMessages.entryCount(
                        send.message(ReplicaEnvelope.class).message());
                Node to = nodes.get(1 - nodes.indexOf(this));
                messages.add(() -> to.replica.handle(
                        new ReplicaInput.Received(
                                name,
                                send.message(ReplicaEnvelope.class).message(),
                                send.message(ReplicaEnvelope.class).state()),
                        now));
            }
        }

        /** Fires the timers and wake-ups that are due, and at once those that continue a sweep or a review. */
        void tick() {
            for (ReplicaTimer due = next(); due != null; due = next()) {
                timers.remove(due);
                replica.handle(new ReplicaInput.TimerFired(due), now);
            }
            while (wakeAt <= now + 10) {
                wakeAt = Long.MAX_VALUE;
                replica.handle(new StateInput.WakeUp(), now);
            }
        }

        private @Nullable ReplicaTimer next() {
            return timers.entrySet().stream()
                    .filter(timer -> timer.getValue() <= now + 10)
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .orElse(null);
        }
    }

    private ReplicaEntry finished(long number) {
        long wall = EPOCH + now;
        RunOwner runner = new RunOwner(nodes.get(0).name, EPOCH << 16, wall);
        JobState set = Reminder.in(Duration.ZERO).state(wall);
        JobState done = set.planned(TickPlan.once(set.definition(), wall, 0, wall))
                .started(runner, 0)
                .ended(runner, RunResult.DONE, RetryBackoff.DEFAULT, wall);
        ScheduleEntry entry = new ScheduleEntry(
                "unpaid",
                "order-" + number,
                HybridClock.timestamp(wall),
                2,
                runner.node(),
                wall + ReminderTopic.DONE_MILLIS,
                ByteString.EMPTY,
                done);
        return ScheduleCodec.encode(entry, done);
    }

    private void second(int reminders) {
        now += 1_000;
        List<ReplicaEntry> entries = IntStream.range(0, reminders)
                .mapToObj(i -> finished(now / 1_000 * EACH_SECOND + i))
                .toList();
        for (Node node : nodes) {
            node.replica.handle(new ReplicaInput.Delta(nodes.get(0).name, entries), now);
            node.tick();
        }
        while (!messages.isEmpty()) {
            messages.remove().run();
        }
    }

    @Test
    void tombstonesStayWithinTheirBounds() {
        Node first = nodes.get(0);
        Node second = nodes.get(1);
        // Their sweeps are half a period apart, so that they differ as much as they can.
        first.replica.handle(new ReplicaInput.Delta(first.name, List.of(finished(-1))), now);
        now += 30_000;
        first.replica.handle(new ReplicaInput.NeighbourUp(second.name), now);
        second.replica.handle(new ReplicaInput.NeighbourUp(first.name), now);
        SyncView view = first.replica.sync();
        System.out.println(
                "hour, most tombstones, horizon in minutes at least, entries compared, MiB of heap for both");
        for (int hour = 1; hour <= Integer.getInteger("day.hours", 24); hour++) {
            int maxTombstones = 0;
            long horizon = Long.MAX_VALUE;
            compared = 0;
            for (int i = 0; i < HOUR; i++) {
                second(EACH_SECOND);
                maxTombstones = Math.max(maxTombstones, view.tombstones());
                horizon = Math.min(horizon, EPOCH + now - view.horizon());
            }
            String back = view.horizon() == 0 ? "none" : String.valueOf(horizon / 60_000);
            long heap = heap();
            System.out.println(hour + ", " + maxTombstones + ", " + back + ", " + compared + ", " + (heap >> 20));
            assertThat(heap).isLessThan(HEAP);
            assertThat(maxTombstones).isLessThanOrEqualTo(SyncPorts.MAX_TOMBSTONES + 2 * EACH_SECOND);
            assertThat(view.memory().used()).isZero();
        }
        IntStream.range(0, HOUR / 4).forEach(i -> second(0));
        compared = 0;
        IntStream.range(0, HOUR / 4).forEach(i -> second(0));
        System.out.println("afterwards " + view.tombstones() + " tombstones, " + (heap() >> 20) + " MiB for both");
        assertThat(compared).isZero();
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
