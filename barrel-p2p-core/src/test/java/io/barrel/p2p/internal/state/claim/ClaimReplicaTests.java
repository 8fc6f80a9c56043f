package io.barrel.p2p.internal.state.claim;

import static io.barrel.p2p.internal.protocol.replica.StandaloneReplica.statePorts;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What a node remembers of the claims of others. */
class ClaimReplicaTests {

    private static final long EPOCH = 1_800_000_000_000L;
    private static final long INCARNATION = EPOCH << 16;
    private static final NodeId OTHER = NodeId.of("other@h");

    private final Map<NodeId, MemberLiveness> roster = new HashMap<>();
    private final ClaimReplica replica = new ClaimReplica(
            ClaimConfig.DEFAULT,
            WorkGate.Settings.OPEN,
            new GroupScopes(Scope.of("orders", "orders"), group -> false),
            ReplicaConfig.DEFAULT,
            statePorts(NodeId.of("self@h"), INCARNATION, () -> EPOCH, roster::get, new SplittableRandom(1)),
            new RecordingEffects<>(output -> {}));

    @Test
    void earlierIncarnationsOfANodeThatRestartsOftenArePruned() {
        Claim claim = new Claim(1, 0, false, true, 1, Map.of(), Map.of(), List.of(), false);
        for (int incarnation = 0; incarnation < 10; incarnation++) {
            roster.put(OTHER, new MemberLiveness(INCARNATION + incarnation, true, false));
            // The roster knows of the restart before the claims do.
            replica.handle(new StateInput.MemberChanged(OTHER), incarnation);
            OwnedEntry entry = new OwnedEntry(
                    "leader:x",
                    OTHER,
                    INCARNATION + incarnation,
                    INCARNATION + incarnation,
                    ClaimCodec.encode(claim, Scope.NONE));
            replica.handle(new ReplicaInput.Delta(OTHER, List.of(entry.encode())), incarnation);
        }
        assertThat(replica.view().group("leader:x").participants()).hasSize(1);
        assertThat(replica.outdated()).isZero();
    }
}
