package io.barrel.p2p.internal.state.revocation;

import static io.barrel.p2p.internal.state.revocation.Signers.ADMIN;
import static io.barrel.p2p.internal.state.revocation.Signers.CLUSTER;
import static io.barrel.p2p.internal.state.revocation.Signers.KEY;
import static io.barrel.p2p.internal.state.revocation.Signers.OTHER_KEY;
import static io.barrel.p2p.internal.state.revocation.Signers.SELF;
import static io.barrel.p2p.internal.state.revocation.Signers.STRANGER;
import static io.barrel.p2p.internal.state.revocation.Signers.THIEF;
import static io.barrel.p2p.internal.state.revocation.Signers.fingerprint;
import static io.barrel.p2p.internal.state.revocation.Signers.registry;
import static io.barrel.p2p.internal.state.revocation.Signers.signed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.revocation.Revocation;
import io.barrel.p2p.revocation.Revocation.Effect;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RevocationRegistryTests {

    private final PublicKey stolen = NodeIdentity.generate(new SecureRandom()).publicKey();
    private final PublicKey fresh = NodeIdentity.generate(new SecureRandom()).publicKey();
    private final RevocationRegistry registry = registry();

    private SignedRevocation ofThief(long issuedAt) {
        return signed(ADMIN, THIEF, issuedAt, stolen.fingerprint());
    }

    @Test
    void revocationByARevokerBlocksNameAndKeys() {
        assertThat(registry.add(ofThief(1), false)).isTrue();

        assertThat(registry.isNodeRevoked(THIEF)).isTrue();
        assertThat(registry.isKeyRevoked(stolen)).isTrue();
        assertThat(registry.isKeyRevoked(fresh)).isFalse();
        assertThat(registry.isNodeRevoked(NodeId.of("honest@b"))).isFalse();
        assertThat(registry.inForce()).isEqualTo(1);
        assertThat(registry.all()).extracting(Revocation::effect).containsExactly(Effect.IN_FORCE);
    }

    @Test
    void revocationByANonRevokerBlocksNobody() {
        assertThat(registry.add(signed(STRANGER, THIEF, 1, stolen.fingerprint()), false))
                .isFalse();

        assertThat(registry.isNodeRevoked(THIEF)).isFalse();
        assertThat(registry.isKeyRevoked(stolen)).isFalse();
        assertThat(registry.all()).extracting(Revocation::effect).containsExactly(Effect.NOT_HONOURED);
        assertThat(registry.entries()).isEmpty();
    }

    @Test
    void localRevocationAlwaysApplies() {
        SignedRevocation local = registry.issue(STRANGER, THIEF, List.of(), "stolen", 1);

        assertThat(registry.add(local, true)).isTrue();

        assertThat(registry.isNodeRevoked(THIEF)).isTrue();
        assertThat(registry.entries()).hasSize(1);
    }

    @Test
    void itNeverBlocksTheNodeItself() {
        assertThat(registry.add(signed(ADMIN, SELF, 1), false)).isTrue();

        assertThat(registry.isNodeRevoked(SELF)).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> registry.issue(ADMIN, SELF, List.of(), "why", 1));
    }

    @Test
    void anOperatorsPinLiftsTheNameAndThePinnedKeyAlone() {
        registry.add(ofThief(1), false);

        assertThat(registry.lift(THIEF, fresh.fingerprint())).isTrue();

        assertThat(registry.isNodeRevoked(THIEF)).isFalse();
        assertThat(registry.isKeyRevoked(stolen)).isTrue();
        assertThat(registry.inForce()).isZero();
        assertThat(registry.all()).extracting(Revocation::effect).containsExactly(Effect.LIFTED);

        assertThat(registry.lift(THIEF, stolen.fingerprint())).isTrue();
        assertThat(registry.isKeyRevoked(stolen)).isFalse();
        assertThat(registry.lift(THIEF, stolen.fingerprint())).isFalse();
    }

    @Test
    void aNewerRevocationBlocksANodeThatAnOperatorAdmitted() {
        registry.add(ofThief(1), false);
        registry.lift(THIEF, stolen.fingerprint());

        registry.add(ofThief(2), false);

        assertThat(registry.isNodeRevoked(THIEF)).isTrue();
        assertThat(registry.isKeyRevoked(stolen)).isTrue();
    }

    @Test
    void pinnedKeyIsFreeWhereverItWasBlockedAndOtherNamesStayBlocked() {
        registry.add(ofThief(1), false);
        registry.add(signed(ADMIN, NodeId.of("other@b"), 1, stolen.fingerprint()), false);

        registry.lift(THIEF, stolen.fingerprint());

        assertThat(registry.isNodeRevoked(THIEF)).isFalse();
        assertThat(registry.isKeyRevoked(stolen)).isFalse();
        assertThat(registry.isNodeRevoked(NodeId.of("other@b"))).isTrue();
    }

    @Test
    void keyThatAnOperatorPinnedForAnotherNodeStaysFreeAfterARestart() {
        registry.add(ofThief(1), false);
        assertThat(registry.lift(NodeId.of("other@b"), stolen.fingerprint())).isTrue();

        RevocationRegistry restored = registry();
        RevocationFileCodec.decode(RevocationFileCodec.encode(registry), restored);

        assertThat(restored.isKeyRevoked(stolen)).isFalse();
        assertThat(restored.isNodeRevoked(THIEF)).isTrue();
        assertThat(restored.lift(NodeId.of("other@b"), stolen.fingerprint())).isFalse();
    }

    @Test
    void aLaterRevocationByThisNodeBlocksTheFormerKeysAsWell() {
        registry.add(registry.issue(ADMIN, THIEF, List.of(KEY), "stolen", 5), true);

        SignedRevocation later = registry.issue(ADMIN, THIEF, List.of(OTHER_KEY), "stolen again", 3);

        assertThat(later.keys()).containsExactly(KEY, OTHER_KEY);
        assertThat(later.issuedAt()).isEqualTo(6);
        assertThat(later.isSignedFor(CLUSTER)).isTrue();
    }

    @Test
    void reasonsAreBounded() {
        assertThatThrownBy(() -> registry.issue(ADMIN, THIEF, List.of(), "", 1))
                .isInstanceOf(MalformedInputException.class);
        assertThatThrownBy(() -> registry.issue(ADMIN, THIEF, List.of(), "r".repeat(201), 1))
                .isInstanceOf(MalformedInputException.class);
    }

    @Test
    void aRevokerIsKnownByItsKey() {
        assertThat(registry.honours(RevocationCodec.key(ADMIN.publicKey(), THIEF)))
                .isTrue();
        assertThat(registry.honours(RevocationCodec.key(STRANGER.publicKey(), THIEF)))
                .isFalse();
        assertThat(fingerprint(ADMIN)).hasSize(64);
    }

    @Test
    void fullRegistryAcceptsNoFurtherNode() {
        RevocationRegistry full = registry();
        SignedRevocation one = ofThief(1);
        List<StoredRevocation> held = IntStream.range(0, Revocations.MAX_REVOCATIONS)
                .mapToObj(i -> new StoredRevocation(
                        new SignedRevocation(
                                one.issuerKey(),
                                one.issuer(),
                                NodeId.of("n" + i + "@b"),
                                one.keys(),
                                one.reason(),
                                1,
                                one.signature()),
                        true,
                        null,
                        Set.of()))
                .toList();
        full.restore(held);

        assertThatIllegalStateException()
                .isThrownBy(() -> full.issue(ADMIN, THIEF, List.of(), "stolen", 1))
                .withMessageContaining("4096");
        assertThat(full.issue(ADMIN, NodeId.of("n7@b"), List.of(), "again", 1).node())
                .isEqualTo(NodeId.of("n7@b"));
    }
}
