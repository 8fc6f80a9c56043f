package io.barrel.p2p.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.machine.RecordingEffects;
import io.barrel.p2p.replica.LoneNode;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.SyncPorts;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Measures the heap that the most tombstones of maps take (docs/evidence/store.md). */
class MillionTombstones {

    private static final long EPOCH = 1_800_000_000_000L;

    @Test
    void eachTakesNoMoreThanIsCountedForIt() {
        HybridClock clock = new HybridClock(() -> EPOCH, Duration.ofMinutes(1));
        NodeId self = NodeId.of("orders-5abb7aef@host-1");
        PartPorts ports =
                new PartPorts(self, 1, clock, () -> EPOCH, () -> false, node -> null, new SplittableRandom(1));
        MapsReplica maps = new MapsReplica(
                ReplicaConfig.DEFAULT, ports, LoneNode.ports(ports), new RecordingEffects<>(output -> {}));
        long before = heap();

        for (int i = 0; i < SyncPorts.MAX_TOMBSTONES; i++) {
            maps.handle(
                    new PartInput.Told(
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
