package io.barrel.p2p.internal.state.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.protocol.ProtocolOutput;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a node remembers of the claims of others. */
class ClaimReplicaTests {

    private static final long EPOCH = 1_800_000_000_000L;
    private static final long INCARNATION = EPOCH << 16;
    private static final String GROUP = "leader:x";
    private static final NodeId OTHER = NodeId.of("other@h");

    private final Map<NodeId, MemberLiveness> roster = new HashMap<>();
    private final List<ProtocolOutput> outputs = new ArrayList<>();
    private final ClaimReplica replica = new ClaimReplica(
            ClaimConfig.DEFAULT,
            new GroupScopes(Scope.of("orders", "orders"), group -> false),
            ReplicaConfig.DEFAULT,
            new StatePorts(
                    NodeId.of("self@h"),
                    INCARNATION,
                    new HybridClock(() -> EPOCH, Duration.ofMinutes(1)),
                    () -> EPOCH,
                    () -> false,
                    roster::get,
                    new SplittableRandom(1),
                    () -> 2,
                    false,
                    new PauseDetector()),
            (group, before, after) -> List.of(),
            new RecordingEffects<>(outputs::add));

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

    @Test
    void claimIsCopiedForANodeOfTheReleaseUntilItsIncarnationEnds() {
        roster.put(OTHER, new MemberLiveness(INCARNATION, true, false));
        enter();
        assertThat(copies()).isEmpty();

        receive(releasedClaim());
        assertThat(copies()).containsExactly(true);

        // It keeps checking the group.
        receive(new OwnedEntry(GROUP, OTHER, INCARNATION, INCARNATION + 1, null));
        assertThat(copies()).containsExactly(true);

        roster.put(OTHER, new MemberLiveness(INCARNATION, false, false));
        replica.handle(new StateInput.MemberChanged(OTHER), 0);
        assertThat(copies()).containsExactly(true, false);
    }

    /** Nodes of the release that run another application would give way to the copy. */
    @Test
    void claimIsNotCopiedForANodeThatWasUpgradedSince() {
        receive(releasedClaim());
        enter();

        roster.put(OTHER, new MemberLiveness(INCARNATION + 1, true, false));
        replica.handle(new StateInput.MemberChanged(OTHER), 0);

        assertThat(copies()).isEmpty();
    }

    private void enter() {
        ClaimOptions options = new ClaimOptions(1, ClaimOptions.Placement.FIRST, false, 0, false, 1, 0);
        replica.handle(new StateInput.Execute(new ClaimCommand.Enter(GROUP, options, false)), 0);
    }

    private static OwnedEntry releasedClaim() {
        // A group of one seat, and no scope.
        return new OwnedEntry(GROUP, OTHER, INCARNATION, INCARNATION, ByteString.fromHex("0801"));
    }

    private void receive(OwnedEntry entry) {
        replica.handle(new ReplicaInput.Delta(OTHER, List.of(entry.encode())), 0);
    }

    /** For each entry that this node has broadcast under the plain key, whether it has a claim. */
    private List<Boolean> copies() {
        return outputs.stream()
                .flatMap(
                        output -> output instanceof ReplicaOutput.Broadcast of ? of.entries().stream() : Stream.empty())
                .map(OwnedEntry::decode)
                .filter(entry -> entry.name().equals(GROUP))
                .map(entry -> entry.value() != null)
                .toList();
    }
}
