package io.barrel.p2p.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.replica.OwnedEntry;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.Standing;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What a node remembers of the claims of others. */
class ClaimReplicaTests {

    private static final long EPOCH = 1_800_000_000_000L;
    private static final long LIFE = EPOCH << 16;
    private static final NodeId OTHER = NodeId.of("other@h");

    private final Map<NodeId, Standing> roster = new HashMap<>();
    private final ClaimReplica replica = new ClaimReplica(
            ClaimConfig.DEFAULT,
            GroupScopes.NONE,
            ReplicaConfig.DEFAULT,
            new PartPorts(
                    NodeId.of("self@h"),
                    LIFE,
                    new HybridClock(() -> EPOCH, Duration.ofMinutes(1)),
                    () -> EPOCH,
                    () -> false,
                    roster::get,
                    new SplittableRandom(1)),
            (group, before, after) -> List.of(),
            output -> {});

    @Test
    void earlierLivesOfANodeThatRestartsOftenAreForgotten() {
        Claim claim = new Claim(1, 0, false, true, 1, Map.of(), Map.of(), List.of());
        for (int life = 0; life < 10; life++) {
            roster.put(OTHER, new Standing(LIFE + life, true, false));
            // The roster knows of the restart before the claims do.
            replica.handle(new PartInput.MemberChanged(OTHER), life);
            OwnedEntry entry =
                    new OwnedEntry("leader:x", OTHER, LIFE + life, LIFE + life, ClaimCodec.encode(claim, Scope.NONE));
            replica.handle(new ReplicaInput.Delta(OTHER, List.of(entry.encode())), life);
        }
        assertThat(replica.view().group("leader:x").participants()).hasSize(1);
        assertThat(replica.outdated()).isZero();
    }
}
