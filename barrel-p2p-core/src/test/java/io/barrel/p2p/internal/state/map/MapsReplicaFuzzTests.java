package io.barrel.p2p.internal.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.FuzzedReplica;
import io.barrel.p2p.internal.protocol.replica.FuzzedState;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.List;

/** Other nodes send arbitrary map entries, while members and clocks change. */
class MapsReplicaFuzzTests extends FuzzedState {

    private static final List<NodeId> NODES = List.of(SELF, NodeId.of("x@h"), NodeId.of("y@h"));
    private static final List<String> MAPS = List.of("a", "b");

    private ReplicaMessage lastSent = FuzzedReplica.none();

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void everyWriteIsAnsweredAndReadAtOnceAndNothingMoreIsShownThanHeld(FuzzedDataProvider data) {
        new MapsReplicaFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        StatePorts ports = ports(random);
        MapsReplica replica = StandaloneReplica.started(new MapsReplica(
                ReplicaConfig.DEFAULT, ports, StandaloneReplica.ports(ports), new RecordingEffects<>(outputs::add)));
        FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
        while (random.hasMore()) {
            advanceClocks(random);
            if (random.nextInt(3) == 0) {
                write(replica, random);
            } else {
                replica.handle(input(random, hostile), now);
            }
            for (Object output : outputs) {
                if (output instanceof RecordingEffects.Send send) {
                    lastSent = send.message(ReplicaEnvelope.class).message();
                }
            }
            outputs.clear();
            int shown = replica.view().maps().stream()
                    .mapToInt(map -> map.entries() + map.hidden())
                    .sum();
            assertThat(shown).isLessThanOrEqualTo(replica.map().replica().size());
        }
    }

    private void write(MapsReplica replica, FuzzedRandom random) {
        String map = random.any(MAPS);
        ByteString key = key(random);
        ByteString value = ByteString.copyFromUtf8("v" + random.nextInt(3));
        MapChange change = switch (random.nextInt(6)) {
            case 0 -> new MapChange.Remove(map, key, List.of());
            case 1 -> new MapChange.Clear(map);
            default ->
                new MapChange.Put(
                        map, key, value, random.nextInt(3) * 30_000L, random.nextBoolean(), 1 + random.nextInt(5));
        };
        replica.handle(new StateInput.Execute(change), now);
        List<CommandResult> results = outputs.stream()
                .filter(StateOutput.CommandCompleted.class::isInstance)
                .map(output -> ((StateOutput.CommandCompleted) output).result())
                .toList();
        assertThat(results).hasSize(1);
        if (results.get(0).outcome() == CommandResult.Outcome.DONE) {
            assertThat(replica.view().get(map, key)).isEqualTo(change instanceof MapChange.Put ? value : null);
        }
    }

    private StateInput input(FuzzedRandom random, FuzzedReplica hostile) {
        NodeId peer = NODES.get(1 + random.nextInt(2));
        return switch (random.nextInt(10)) {
            case 0 -> new ReplicaInput.NeighbourUp(peer);
            case 1 -> new ReplicaInput.NeighbourDown(peer);
            case 2 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
            case 3, 4 -> new ReplicaInput.Delta(peer, List.of(entry(random), entry(random)));
            case 5 -> changeMember(peer, random);
            case 6 -> new StateInput.WakeUp();
            case 7 -> new StateInput.IncarnationChanged(INCARNATION + random.nextInt(3), random.nextBoolean());
            case 8 -> random.nextBoolean() ? new StateInput.Leaving() : new StateInput.KeepTombstones(true);
            default -> hostile.received(peer, lastSent);
        };
    }

    private static ByteString key(FuzzedRandom random) {
        return ByteString.copyFromUtf8("k" + random.nextInt(5));
    }

    private ReplicaEntry entry(FuzzedRandom random) {
        ByteString key = random.nextInt(8) == 0 ? ByteString.EMPTY : key(random);
        ByteBuffer timestamp = ByteBuffer.allocate(Long.BYTES)
                .putLong((EPOCH + random.nextInt(200_000)) << 16)
                .flip();
        ByteString version = ByteString.copyFrom(timestamp)
                .concat(ByteString.copyFromUtf8(random.any(NODES).value()));
        MapValue value = new MapValue(
                ByteString.copyFromUtf8("x"),
                random.nextBoolean() ? 0 : EPOCH + random.nextInt(400_000),
                random.nextBoolean() ? 0 : EPOCH + random.nextInt(400_000),
                random.nextBoolean() ? 0 : INCARNATION + random.nextInt(3));
        return new ReplicaEntry(
                random.nextInt(8) == 0
                        ? ByteString.copyFrom(random.bytes(10))
                        : MapEntryCodec.encode(new MapKey(random.any(MAPS), key)),
                version,
                switch (random.nextInt(8)) {
                    case 0, 1 -> null;
                    case 2 -> ByteString.copyFrom(random.bytes(20));
                    default -> MapEntryCodec.encode(value);
                });
    }
}
