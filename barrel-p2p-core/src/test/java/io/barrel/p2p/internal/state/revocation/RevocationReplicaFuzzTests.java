package io.barrel.p2p.internal.state.revocation;

import static io.barrel.p2p.internal.state.revocation.Signers.ADMIN;
import static io.barrel.p2p.internal.state.revocation.Signers.KEY;
import static io.barrel.p2p.internal.state.revocation.Signers.OTHER_KEY;
import static io.barrel.p2p.internal.state.revocation.Signers.STRANGER;
import static io.barrel.p2p.internal.state.revocation.Signers.forged;
import static io.barrel.p2p.internal.state.revocation.Signers.signed;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.FuzzedReplica;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Members send arbitrary revocations; only those signed by the administrator count. */
class RevocationReplicaFuzzTests {

    private static final NodeId VALID = NodeId.of("good@h");
    private static final NodeId BAD = NodeId.of("bad@h");
    private static final NodeId PEER = NodeId.of("peer@h");

    /** The administrator revokes one of both; everybody else revokes the other, and forges it of the administrator. */
    private static final List<ReplicaEntry> ENTRIES = List.of(
            RevocationCodec.encode(signed(ADMIN, BAD, 1, KEY)),
            RevocationCodec.encode(signed(ADMIN, BAD, 2, KEY, OTHER_KEY)),
            RevocationCodec.encode(signed(STRANGER, VALID, 3, KEY)),
            RevocationCodec.encode(signed(STRANGER, BAD, 4)),
            forged(signed(ADMIN, VALID, 5, KEY)),
            forged(signed(ADMIN, BAD, 6)));

    private final List<Object> outputs = new ArrayList<>();
    private ReplicaMessage lastSent = FuzzedReplica.none();

    /** One object of the class gets every input: the state of one run is in another. */
    @FuzzTest
    void onlyTheAdministratorRevokes(FuzzedDataProvider data) {
        new RevocationReplicaFuzzTests().play(new FuzzedRandom(data));
    }

    private void play(FuzzedRandom random) {
        RevocationRegistry registry = Signers.registry();
        RevocationReplica replica =
                new RevocationReplica(registry, ReplicaConfig.DEFAULT, random, new RecordingEffects<>(outputs::add));
        FuzzedReplica hostile = new FuzzedReplica(random, () -> entry(random));
        boolean inForce = false;
        long now = 0;
        while (random.hasMore()) {
            now += random.nextInt(2_000);
            replica.handle(input(random, hostile), now);
            for (Object output : outputs) {
                if (output instanceof RecordingEffects.Send send) {
                    lastSent = send.message(ReplicaEnvelope.class).message();
                } else if (output instanceof StateOutput.Emit emitted) {
                    assertThat(emitted.event())
                            .isInstanceOfSatisfying(
                                    NodeRevoked.class,
                                    revocation -> assertThat(revocation.node()).isEqualTo(BAD));
                    inForce = true;
                }
            }
            outputs.clear();
            assertThat(registry.isNodeRevoked(VALID)).isFalse();
            assertThat(registry.isNodeRevoked(BAD)).isEqualTo(inForce);
            assertThat(replica.size()).isEqualTo(inForce ? 1 : 0);
        }
    }

    private StateInput input(FuzzedRandom random, FuzzedReplica hostile) {
        return switch (random.nextInt(6)) {
            case 0 -> new ReplicaInput.NeighbourUp(PEER);
            case 1 -> new ReplicaInput.NeighbourDown(PEER);
            case 2 -> new ReplicaInput.TimerFired(random.any(FuzzedReplica.TIMERS));
            case 3 -> new ReplicaInput.Delta(PEER, List.of(entry(random), entry(random)));
            default -> hostile.received(PEER, lastSent);
        };
    }

    private static ReplicaEntry entry(FuzzedRandom random) {
        ReplicaEntry entry = random.any(ENTRIES);
        return random.nextInt(8) == 0
                ? new ReplicaEntry(entry.key(), entry.version(), ByteString.copyFrom(random.bytes(60)))
                : entry;
    }
}
