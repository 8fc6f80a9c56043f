package io.barrel.p2p.internal.state.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.BroadcastCoalescer;
import io.barrel.p2p.internal.protocol.replica.FuzzedReplica;
import io.barrel.p2p.internal.protocol.replica.FuzzedState;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Other nodes send arbitrary evictions, while members and clocks change. */
class EvictionReplicaFuzzTests extends FuzzedState {

    private static final List<NodeId> NODES = List.of(SELF, NodeId.of("x@h"), NodeId.of("y@h"));
    private static final List<String> CACHES = List.of("a", "b/c");

    private final Set<String> unpublished = new HashSet<>();
    private ReplicaMessage lastSent = FuzzedReplica.none();

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void localEvictionIsReported(FuzzedDataProvider data) {
        new EvictionReplicaFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        StatePorts ports = ports(random);
        EvictionReplica replica = new EvictionReplica(
                ReplicaConfig.DEFAULT,
                Scope.NONE,
                ports,
                new EvictionPorts(() -> false, node -> false),
                new RecordingEffects<>(outputs::add));
        FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
        while (random.hasMore()) {
            advanceClocks(random);
            replica.handle(input(random, hostile), now);
            check();
        }
        now += BroadcastCoalescer.MAX_INTERVAL_MILLIS;
        replica.handle(new StateInput.WakeUp(), now);
        check();
        assertThat(unpublished).isEmpty();
    }

    private StateInput input(FuzzedRandom random, FuzzedReplica hostile) {
        NodeId peer = NODES.get(1 + random.nextInt(2));
        return switch (random.nextInt(10)) {
            case 0, 1 -> {
                Eviction eviction = eviction(random);
                unpublished.add(eviction.subject());
                yield new StateInput.Execute(new EvictionCommand.Evict(List.of(eviction), false));
            }
            case 2 -> new StateInput.Execute(new EvictionCommand.Watch());
            case 3 -> changeMember(peer, random);
            case 4 -> random.nextBoolean() ? new ReplicaInput.NeighbourUp(peer) : new ReplicaInput.NeighbourDown(peer);
            case 5 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
            case 6, 7 -> new ReplicaInput.Delta(peer, List.of(entry(random), entry(random)));
            case 8 -> new StateInput.WakeUp();
            default -> hostile.received(peer, lastSent);
        };
    }

    private void check() {
        for (Object output : outputs) {
            if (output instanceof RecordingEffects.Send send) {
                lastSent = send.message(ReplicaEnvelope.class).message();
            } else if (output instanceof ReplicaOutput.Broadcast broadcast) {
                for (ReplicaEntry entry : broadcast.entries()) {
                    OwnedEntry owned = OwnedEntry.decode(entry);
                    assertThat(owned.owner()).isEqualTo(SELF);
                    unpublished.remove(owned.name());
                }
            } else if (output instanceof StateOutput.Notify notify
                    && notify.notice() instanceof EvictionNotice.Received received) {
                assertThat(received.evictions())
                        .isNotEmpty()
                        .allSatisfy(eviction ->
                                assertThat(Eviction.of(eviction.subject())).isEqualTo(eviction));
            }
        }
        outputs.clear();
    }

    private static Eviction eviction(FuzzedRandom random) {
        String cache = random.any(CACHES);
        return random.nextInt(4) == 0
                ? Eviction.ofAll(cache)
                : new Eviction(cache, new KeyHash(random.nextInt(3), random.nextInt(2)));
    }

    private static ReplicaEntry entry(FuzzedRandom random) {
        ReplicaEntry entry = new OwnedEntry(
                        eviction(random).subject(),
                        random.any(NODES),
                        random.nextInt(8) == 0 ? random.nextLong() : INCARNATION + random.nextInt(3),
                        (EPOCH + random.nextInt(400_000) - 200_000) << 16,
                        ByteString.EMPTY)
                .encode();
        return random.nextInt(8) == 0
                ? new ReplicaEntry(ByteString.copyFrom(random.bytes(60)), entry.version(), null)
                : entry;
    }
}
