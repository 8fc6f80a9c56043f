package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The surroundings of a durable replica whose node has no contacts. */
public final class StandaloneReplica {

    private StandaloneReplica() {}

    /** Ports of a node whose clock tolerates an offset of one minute. */
    public static StatePorts statePorts(
            NodeId self,
            long incarnation,
            LongSupplier wall,
            Function<NodeId, @Nullable MemberLiveness> roster,
            RandomGenerator random) {
        HybridClock clock = new HybridClock(wall, Duration.ofMinutes(1));
        return new StatePorts(
                self,
                incarnation,
                clock,
                wall,
                () -> false,
                roster,
                random,
                () -> 2,
                () -> true,
                false,
                () -> false,
                () -> false,
                () -> false,
                () -> false,
                new PauseDetector(),
                () -> 0);
    }

    /** Ports without a limit on memory, and without members. */
    public static SyncPorts ports(StatePorts ports) {
        return new SyncPorts(
                ports.self(),
                ports.wallMillis(),
                new NodeMemory(Long.MAX_VALUE, Long.MAX_VALUE).data(),
                SyncPorts.MAX_TOMBSTONES,
                20_000,
                () -> false,
                () -> false,
                () -> false,
                InService.INSTANCE,
                node -> false,
                new AbsentMembers(),
                0,
                ports.pauses());
    }

    /** Starts a replicated state, which is synchronized at once. */
    public static <P extends DurableState> P started(P state) {
        state.handle(new SyncInput.Started(), 0);
        state.handle(new SyncInput.ContactsTried(ContactSearchResult.ALONE), 0);
        return state;
    }

    /** A started replica of jobs and reminders, which adds its outputs to the list. */
    public static ScheduleReplica schedules(int threads, StatePorts ports, ClaimReplica claims, List<Object> outputs) {
        return started(new ScheduleReplica(
                ScheduleConfig.builder().threads(threads).build(),
                ReplicaConfig.DEFAULT,
                ports,
                ports(ports),
                claims.view(),
                new RecordingEffects<>(outputs::add)));
    }
}
