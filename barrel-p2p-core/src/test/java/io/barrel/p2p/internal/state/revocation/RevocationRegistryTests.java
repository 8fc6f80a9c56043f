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
    private final RevocationRegistry book = registry();

    private SignedRevocation ofThief(long issuedAt) {
        return signed(ADMIN, THIEF, issuedAt, stolen.fingerprint());
    }

    @Test
    void revocationByARevokerBarsNameAndKeys() {
        assertThat(book.add(ofThief(1), false)).isTrue();

        assertThat(book.isNodeRevoked(THIEF)).isTrue();
        assertThat(book.isKeyRevoked(stolen)).isTrue();
        assertThat(book.isKeyRevoked(fresh)).isFalse();
        assertThat(book.isNodeRevoked(NodeId.of("honest@b"))).isFalse();
        assertThat(book.inForce()).isEqualTo(1);
        assertThat(book.all()).extracting(Revocation::effect).containsExactly(Effect.IN_FORCE);
    }

    @Test
    void revocationByANonRevokerBarsNobody() {
        assertThat(book.add(signed(STRANGER, THIEF, 1, stolen.fingerprint()), false))
                .isFalse();

        assertThat(book.isNodeRevoked(THIEF)).isFalse();
        assertThat(book.isKeyRevoked(stolen)).isFalse();
        assertThat(book.all()).extracting(Revocation::effect).containsExactly(Effect.NOT_HONOURED);
        assertThat(book.entries()).isEmpty();
    }

    @Test
    void whatThisNodeIssuesAlwaysApplies() {
        IssuedRevocation own = book.issue(STRANGER, THIEF, List.of(), "stolen", 1);

        assertThat(book.add(own.signed(), true)).isTrue();

        assertThat(book.isNodeRevoked(THIEF)).isTrue();
        assertThat(book.entries()).hasSize(1);
    }

    @Test
    void itNeverBarsTheNodeItself() {
        assertThat(book.add(signed(ADMIN, SELF, 1), false)).isTrue();

        assertThat(book.isNodeRevoked(SELF)).isFalse();
        assertThatIllegalArgumentException().isThrownBy(() -> book.issue(ADMIN, SELF, List.of(), "why", 1));
    }

    @Test
    void anOperatorsPinLiftsTheNameAndThePinnedKeyAlone() {
        book.add(ofThief(1), false);

        assertThat(book.lift(THIEF, fresh.fingerprint())).isTrue();

        assertThat(book.isNodeRevoked(THIEF)).isFalse();
        assertThat(book.isKeyRevoked(stolen)).isTrue();
        assertThat(book.inForce()).isZero();
        assertThat(book.all()).extracting(Revocation::effect).containsExactly(Effect.LIFTED);

        assertThat(book.lift(THIEF, stolen.fingerprint())).isTrue();
        assertThat(book.isKeyRevoked(stolen)).isFalse();
        assertThat(book.lift(THIEF, stolen.fingerprint())).isFalse();
    }

    @Test
    void aNewerRevocationBarsWhomAnOperatorLetIn() {
        book.add(ofThief(1), false);
        book.lift(THIEF, stolen.fingerprint());

        book.add(ofThief(2), false);

        assertThat(book.isNodeRevoked(THIEF)).isTrue();
        assertThat(book.isKeyRevoked(stolen)).isTrue();
    }

    @Test
    void pinnedKeyIsFreeWhereverItWasBarredAndOtherNamesStayBarred() {
        book.add(ofThief(1), false);
        book.add(signed(ADMIN, NodeId.of("other@b"), 1, stolen.fingerprint()), false);

        book.lift(THIEF, stolen.fingerprint());

        assertThat(book.isNodeRevoked(THIEF)).isFalse();
        assertThat(book.isKeyRevoked(stolen)).isFalse();
        assertThat(book.isNodeRevoked(NodeId.of("other@b"))).isTrue();
    }

    @Test
    void keyThatAnOperatorPinnedForAnotherNodeStaysFreeAfterARestart() {
        book.add(ofThief(1), false);
        assertThat(book.lift(NodeId.of("other@b"), stolen.fingerprint())).isTrue();

        RevocationRegistry restored = registry();
        RevocationFileCodec.decode(RevocationFileCodec.encode(book), restored);

        assertThat(restored.isKeyRevoked(stolen)).isFalse();
        assertThat(restored.isNodeRevoked(THIEF)).isTrue();
        assertThat(restored.lift(NodeId.of("other@b"), stolen.fingerprint())).isFalse();
    }

    @Test
    void aLaterRevocationByThisNodeBarsTheFormerKeysAsWell() {
        book.add(book.issue(ADMIN, THIEF, List.of(KEY), "stolen", 5).signed(), true);

        SignedRevocation later =
                book.issue(ADMIN, THIEF, List.of(OTHER_KEY), "stolen again", 3).signed();

        assertThat(later.keys()).containsExactly(KEY, OTHER_KEY);
        assertThat(later.issuedAt()).isEqualTo(6);
        assertThat(later.isSignedFor(CLUSTER)).isTrue();
    }

    @Test
    void reasonsAreBounded() {
        assertThatThrownBy(() -> book.issue(ADMIN, THIEF, List.of(), "", 1))
                .isInstanceOf(MalformedInputException.class);
        assertThatThrownBy(() -> book.issue(ADMIN, THIEF, List.of(), "r".repeat(201), 1))
                .isInstanceOf(MalformedInputException.class);
    }

    @Test
    void aRevokerIsKnownByItsKey() {
        assertThat(book.honours(RevocationCodec.key(ADMIN.publicKey(), THIEF))).isTrue();
        assertThat(book.honours(RevocationCodec.key(STRANGER.publicKey(), THIEF)))
                .isFalse();
        assertThat(fingerprint(ADMIN)).hasSize(64);
    }

    @Test
    void whatIsFullTakesNoFurtherNode() {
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
        assertThat(full.issue(ADMIN, NodeId.of("n7@b"), List.of(), "again", 1)
                        .revocation()
                        .node())
                .isEqualTo(NodeId.of("n7@b"));
    }
}
