package io.barrel.p2p.internal.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.protocol.replica.SyncPorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Measures the heap that the most tombstones of maps take (benchmarks/evidence/store.md). */
class MillionTombstones {

    private static final long EPOCH = 1_800_000_000_000L;

    @Test
    void eachTakesNoMoreThanIsCountedForIt() {
        HybridClock clock = new HybridClock(() -> EPOCH, Duration.ofMinutes(1));
        NodeId self = NodeId.of("orders-5abb7aef@host-1");
        StatePorts ports = new StatePorts(
                self,
                1,
                clock,
                () -> EPOCH,
                () -> false,
                node -> null,
                new SplittableRandom(1),
                () -> 2,
                () -> false,
                false,
                () -> false,
                () -> false,
                () -> false,
                () -> false,
                new PauseDetector(),
                () -> 0);
        MapsReplica maps = new MapsReplica(
                ReplicaConfig.DEFAULT, ports, StandaloneReplica.ports(ports), new RecordingEffects<>(output -> {}));
        long before = heap();

        for (int i = 0; i < SyncPorts.MAX_TOMBSTONES; i++) {
            maps.handle(
                    new StateInput.Execute(
                            new MapChange.Remove("sessions", ByteString.copyFromUtf8("key-" + i), List.of())),
                    i);
        }

        long each = (heap() - before) / SyncPorts.MAX_TOMBSTONES;
        System.out.println(maps.sync().tombstones() + " tombstones take " + each + " bytes of heap each");
        assertThat(maps.sync().tombstones()).isEqualTo(SyncPorts.MAX_TOMBSTONES);
        assertThat(each)
                .isLessThanOrEqualTo(96
                        + "sessions key-999999".length()
                        + Long.BYTES
                        + self.value().length());
    }

    private static long heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
