package io.barrel.p2p.internal.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Peers compare themselves with a replica and lie about it, while others write. */
class ReplicaFuzzTests {

    private static final int MAX_ENTRIES = 40;
    private static final List<NodeId> PEERS =
            IntStream.range(0, 4).mapToObj(i -> ReplicaNet.node("p" + i)).toList();

    private final List<Object> outputs = new ArrayList<>();
    private final Map<ByteString, ReplicaEntry> model = new HashMap<>();
    private ReplicaMessage lastSent = FuzzedReplica.none();

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void holdsExactlyTheGreatestAcceptedEntries(FuzzedDataProvider data) {
        new ReplicaFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        Replica replica = new Replica(
                ReplicaConfig.DEFAULT, ReplicaNet.OPEN, random, new RecordingEffects<>(outputs::add), MAX_ENTRIES);
        FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
        long now = 0;
        while (random.hasMore()) {
            now += random.nextInt(4) == 0 ? random.nextInt(60_000) : 0;
            NodeId peer = random.any(PEERS);
            ReplicaInput input = switch (random.nextInt(8)) {
                case 0 -> new ReplicaInput.NeighbourUp(peer);
                case 1 -> new ReplicaInput.NeighbourDown(peer);
                case 2 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
                case 3 -> new ReplicaInput.Put(entry(random));
                case 4 -> new ReplicaInput.Delta(peer, List.of(entry(random), entry(random)));
                default -> hostile.received(peer, lastSent);
            };
            if (input instanceof ReplicaInput.Put put
                    && !replica.hasCapacityFor(put.entry().key())) {
                continue;
            }
            replica.handle(input, now);
            check(replica, input);
        }
    }

    private void check(Replica replica, ReplicaInput input) {
        int sent = 0;
        for (Object output : outputs) {
            if (output instanceof RecordingEffects.Send send) {
                sent++;
                lastSent = send.message(ReplicaEnvelope.class).message();
                ReplicaFrame frame = new ReplicaFrame("r", lastSent);
                assertThat(ReplicaCodec.decode(ReplicaCodec.encode(frame))).contains(frame);
            } else if (output instanceof ReplicaOutput.Changed changed) {
                changed(changed);
            }
        }
        outputs.clear();
        if (input instanceof ReplicaInput.Received) {
            assertThat(sent).as("messages for one message").isLessThanOrEqualTo(2);
        }
        Set<ReplicaEntry> held = new HashSet<>();
        replica.forEach(held::add);
        assertThat(held).containsExactlyInAnyOrderElementsOf(model.values());
        assertThat(replica.size()).isEqualTo(held.size()).isLessThanOrEqualTo(MAX_ENTRIES);
        assertThat(replica.digest())
                .isEqualTo(held.stream().mapToLong(ReplicaEntry::hash).sum());
    }

    private void changed(ReplicaOutput.Changed changed) {
        ReplicaEntry before = changed.before();
        ReplicaEntry after = changed.after();
        if (after == null) {
            assertThat(before).isNotNull();
            model.values().remove(before);
        } else {
            assertThat(model.get(after.key())).isEqualTo(before);
            assertThat(before == null || after.compareTo(before) > 0).isTrue();
            model.put(after.key(), after);
        }
    }

    /** Few keys and versions, so that they meet; some keys have one hash. */
    private static ReplicaEntry entry(FuzzedRandom random) {
        int number = random.nextInt(60);
        ByteString key = number < 12 ? HashCollisions.key(number) : ReplicaNet.bytes("k" + number);
        ByteString version = ByteString.copyFrom(new byte[] {(byte) (1 + random.nextInt(4))});
        ByteString value = random.nextInt(4) == 0
                ? null
                : random.nextInt(32) == 0
                        ? ByteString.copyFrom(new byte[ReplicaEntry.MAX_VALUE])
                        : ReplicaNet.bytes("v" + random.nextInt(3));
        return new ReplicaEntry(key, version, value);
    }

    /** The version of an entry of a map: a timestamp and a node. */
    @FuzzTest
    void dotRoundTrips(byte[] input) {
        ByteString version = ByteString.copyFrom(input);
        DecoderContract.decoded(() -> LwwVersion.of(version))
                .ifPresent(dot -> assertThat(dot.toVersion()).isEqualTo(version));
        HybridClock clock = new HybridClock(() -> ReplicaNet.EPOCH, Duration.ofMinutes(1));
        LwwPolicy policy = new LwwPolicy(clock, Duration.ofHours(1).toMillis(), LwwRules.NONE, false);
        ReplicaEntry entry = new ReplicaEntry(ReplicaNet.bytes("k"), version, null);
        policy.refusal(entry);
        policy.isExpired(entry);
        assertThat(HybridClock.millis(clock.now())).isLessThanOrEqualTo(ReplicaNet.EPOCH + 60_000);
    }
}
