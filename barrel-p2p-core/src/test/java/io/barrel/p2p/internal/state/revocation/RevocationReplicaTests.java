package io.barrel.p2p.internal.state.revocation;

import static io.barrel.p2p.internal.state.revocation.Signers.ADMIN;
import static io.barrel.p2p.internal.state.revocation.Signers.ADMIN_NODE;
import static io.barrel.p2p.internal.state.revocation.Signers.CLUSTER;
import static io.barrel.p2p.internal.state.revocation.Signers.KEY;
import static io.barrel.p2p.internal.state.revocation.Signers.SELF;
import static io.barrel.p2p.internal.state.revocation.Signers.STRANGER;
import static io.barrel.p2p.internal.state.revocation.Signers.THIEF;
import static io.barrel.p2p.internal.state.revocation.Signers.forged;
import static io.barrel.p2p.internal.state.revocation.Signers.registry;
import static io.barrel.p2p.internal.state.revocation.Signers.signed;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RevocationReplicaTests {

    private static final NodeId PEER = NodeId.of("peer@a");

    private final List<Object> outputs = new ArrayList<>();
    private final RevocationRegistry registry = registry();
    private final RevocationReplica replica = replica(registry);

    private RevocationReplica replica(RevocationRegistry revocations) {
        return new RevocationReplica(
                revocations, ReplicaConfig.DEFAULT, new SplittableRandom(1), new RecordingEffects<>(outputs::add));
    }

    private void deliver(ReplicaEntry... entries) {
        replica.handle(new ReplicaInput.Delta(PEER, List.of(entries)), 0);
    }

    private List<NodeRevoked> emittedEvents() {
        return outputs.stream()
                .filter(StateOutput.Emit.class::isInstance)
                .map(output -> (NodeRevoked) ((StateOutput.Emit) output).event())
                .toList();
    }

    private List<Refusal> refused() {
        return outputs.stream()
                .filter(RefusedUpdate.class::isInstance)
                .map(output -> ((RefusedUpdate) output).refusal())
                .toList();
    }

    @Test
    void revocationByARevokerIsAcceptedAndPublished() {
        deliver(RevocationCodec.encode(signed(ADMIN, THIEF, 1, KEY)));

        assertThat(emittedEvents()).containsExactly(new NodeRevoked(THIEF, ADMIN_NODE, "stolen"));
        assertThat(registry.isNodeRevoked(THIEF)).isTrue();
        assertThat(replica.size()).isEqualTo(1);
    }

    @Test
    void duplicateIsPublishedOnceEvenAfterAnOperatorLiftedIt() {
        ReplicaEntry entry = RevocationCodec.encode(signed(ADMIN, THIEF, 1, KEY));
        deliver(entry);
        registry.lift(THIEF, KEY);

        deliver(entry, entry);

        assertThat(emittedEvents()).hasSize(1);
        assertThat(registry.isNodeRevoked(THIEF)).isFalse();
    }

    @Test
    void anOlderOneByTheSameIssuerChangesNothing() {
        deliver(RevocationCodec.encode(signed(ADMIN, THIEF, 2)));
        registry.lift(THIEF, KEY);

        deliver(RevocationCodec.encode(signed(ADMIN, THIEF, 1, KEY)));

        assertThat(registry.isNodeRevoked(THIEF)).isFalse();
        assertThat(emittedEvents()).hasSize(1);
        assertThat(refused()).isEmpty();
    }

    @Test
    void aNewerOneBlocksAgainANodeThatAnOperatorAdmitted() {
        deliver(RevocationCodec.encode(signed(ADMIN, THIEF, 1)));
        registry.lift(THIEF, KEY);

        deliver(RevocationCodec.encode(signed(ADMIN, THIEF, 2)));

        assertThat(registry.isNodeRevoked(THIEF)).isTrue();
        assertThat(emittedEvents()).hasSize(2);
    }

    @Test
    void aForgedSignatureIsRefused() {
        deliver(forged(signed(ADMIN, THIEF, 1, KEY)));

        assertThat(refused()).containsExactly(Refusal.FORGED);
        assertThat(registry.all()).isEmpty();
        assertThat(replica.size()).isZero();
    }

    @Test
    void oneOfAnotherClusterIsRefused() {
        SignedRevocation foreign = SignedRevocation.sign(ADMIN, "other", ADMIN_NODE, THIEF, List.of(), "stolen", 1);

        deliver(RevocationCodec.encode(foreign));

        assertThat(refused()).containsExactly(Refusal.FORGED);
        assertThat(foreign.isSignedFor(CLUSTER)).isFalse();
    }

    @Test
    void revocationByANonRevokerIsIgnoredSilently() {
        deliver(RevocationCodec.encode(signed(STRANGER, THIEF, 1, KEY)));

        assertThat(outputs).isEmpty();
        assertThat(registry.all()).isEmpty();
        assertThat(replica.size()).isZero();
    }

    @Test
    void malformedEntriesAndTombstonesAreRefused() {
        ReplicaEntry valid = RevocationCodec.encode(signed(ADMIN, THIEF, 1));
        deliver(valid);

        deliver(
                new ReplicaEntry(valid.key(), ByteString.copyFrom(new byte[] {0, 0, 0, 0, 0, 0, 0, 9}), null),
                new ReplicaEntry(
                        valid.key(), ByteString.copyFrom(new byte[] {0, 0, 0, 0, 0, 0, 0, 9}), ByteString.EMPTY),
                new ReplicaEntry(ByteString.copyFromUtf8("short"), valid.version(), valid.value()));

        assertThat(refused()).containsExactly(Refusal.MALFORMED, Refusal.MALFORMED, Refusal.MALFORMED);
        assertThat(registry.isNodeRevoked(THIEF)).isTrue();
    }

    @Test
    void aFloodOfForgeriesIsCheckedUpToAShareOfItsSenderAlone() {
        List<ReplicaEntry> flood =
                Collections.nCopies(SignatureRateLimiter.BURST + 100, forged(signed(ADMIN, THIEF, 1)));
        replica.handle(new ReplicaInput.Received(PEER, new ReplicaMessage.Push(1, flood)), 0);

        assertThat(refused()).hasSize(SignatureRateLimiter.BURST + 100);
        assertThat(refused().stream().filter(Refusal.BUSY::equals)).hasSize(100);

        ReplicaEntry right = RevocationCodec.encode(signed(ADMIN, THIEF, 1));
        replica.handle(new ReplicaInput.Received(ADMIN_NODE, new ReplicaMessage.Push(1, List.of(right))), 0);

        assertThat(registry.isNodeRevoked(THIEF)).isTrue();
    }

    @Test
    void knownRevocationIsNotVerifiedAgain() {
        ReplicaEntry right = RevocationCodec.encode(signed(ADMIN, THIEF, 1));
        List<ReplicaEntry> often = Collections.nCopies(SignatureRateLimiter.BURST + 100, right);

        replica.handle(new ReplicaInput.Received(PEER, new ReplicaMessage.Push(1, often)), 0);

        assertThat(refused()).isEmpty();
        assertThat(emittedEvents()).hasSize(1);
    }

    @Test
    void localRevocationIsBroadcast() {
        replica.handle(
                new StateInput.Execute(new Revoke(registry.issue(STRANGER, THIEF, List.of(KEY), "stolen", 1))), 0);

        assertThat(emittedEvents()).containsExactly(new NodeRevoked(THIEF, SELF, "stolen"));
        assertThat(outputs)
                .filteredOn(ReplicaOutput.Broadcast.class::isInstance)
                .hasSize(1);
        assertThat(registry.isNodeRevoked(THIEF)).isTrue();
    }

    @Test
    void revocationOfThisNodeIsPublishedButDoesNotBlockIt() {
        deliver(RevocationCodec.encode(signed(ADMIN, SELF, 1)));

        assertThat(emittedEvents()).containsExactly(new NodeRevoked(SELF, ADMIN_NODE, "stolen"));
        assertThat(registry.isNodeRevoked(SELF)).isFalse();
    }

    @Test
    void restartedReplicaMatchesTheRegistry() {
        deliver(RevocationCodec.encode(signed(ADMIN, THIEF, 1)));

        assertThat(replica(registry).digest()).isEqualTo(replica.digest());
    }

    /** Of each issuer and node the latest stays, in whatever order and however often they come. */
    @Property(tries = 50)
    void anyOrderLeadsToTheSameRegistry(Inputs inputs) {
        long seed = inputs.nextLong();
        List<ReplicaEntry> entries = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            NodeId node = NodeId.of("n" + i % 3 + "@b");
            entries.add(RevocationCodec.encode(signed(i % 2 == 0 ? ADMIN : STRANGER, node, 1 + i / 3, KEY)));
        }
        List<ReplicaEntry> shuffled = new ArrayList<>(entries);
        shuffled.addAll(entries.subList(0, 6));
        Collections.shuffle(shuffled, new Random(seed));
        RevocationRegistry one = new RevocationRegistry(
                SELF, CLUSTER, List.of(Signers.fingerprint(ADMIN), Signers.fingerprint(STRANGER)));
        RevocationRegistry other = new RevocationRegistry(
                SELF, CLUSTER, List.of(Signers.fingerprint(ADMIN), Signers.fingerprint(STRANGER)));
        RevocationReplica inOrder = replica(one);
        RevocationReplica outOfOrder = replica(other);

        entries.forEach(entry -> inOrder.handle(new ReplicaInput.Delta(PEER, List.of(entry)), 0));
        shuffled.forEach(entry -> outOfOrder.handle(new ReplicaInput.Delta(PEER, List.of(entry)), 0));

        assertThat(outOfOrder.digest()).isEqualTo(inOrder.digest());
        assertThat(other.all()).isEqualTo(one.all());
        assertThat(one.all()).hasSize(6);
    }
}
