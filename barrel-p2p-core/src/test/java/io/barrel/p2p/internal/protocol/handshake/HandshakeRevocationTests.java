package io.barrel.p2p.internal.protocol.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A revoked peer is refused, whichever end dialled and whatever else would admit it. */
class HandshakeRevocationTests {

    private final HandshakeTestNode alice = new HandshakeTestNode("alice@a");
    private final HandshakeTestNode bob = new HandshakeTestNode("bob@b");
    private final RevokedSet revocations = new RevokedSet();

    /** What is revoked, and may be while a handshake is in progress. */
    private static final class RevokedSet implements RevocationCheck {

        private final Set<NodeId> nodes = new HashSet<>();
        private final Set<PublicKey> keys = new HashSet<>();
        private int checks;
        private int from;

        @Override
        public boolean isNodeRevoked(NodeId node) {
            return ++checks > from && nodes.contains(node);
        }

        @Override
        public boolean isKeyRevoked(PublicKey key) {
            return keys.contains(key);
        }
    }

    private HandshakePair run(boolean serverRefuses) {
        HandshakeTestNode refusing = serverRefuses ? bob : alice;
        refusing.revoked = revocations;
        return HandshakePair.of(alice, bob).run();
    }

    private static void assertRevoked(HandshakeEnd refusing, HandshakeEnd refused) {
        assertThat(refusing.failed().reason()).isEqualTo(AuthFailure.REVOKED);
        assertThat(refusing.failed().byPeer()).isFalse();
        assertThat(refused.failed().reason()).isEqualTo(AuthFailure.REVOKED);
        assertThat(refused.failed().byPeer()).isTrue();
    }

    private void assertRevoked(HandshakePair pair, boolean byServer) {
        assertRevoked(byServer ? pair.server : pair.client, byServer ? pair.client : pair.server);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRevokedNameIsRefusedThoughItsKeyIsPinned(boolean byServer) {
        alice.pins(bob);
        bob.pins(alice);
        revocations.nodes.add(byServer ? alice.id : bob.id);

        assertRevoked(run(byServer), byServer);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRevokedKeyIsRefusedUnderAnyName(boolean byServer) {
        revocations.keys.add((byServer ? alice : bob).identity.publicKey());

        assertRevoked(run(byServer), byServer);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRevokedNameIsRefusedWithoutEd25519(boolean byServer) {
        alice.cookieOnly("*@*");
        bob.cookieOnly("*@*");
        revocations.nodes.add(byServer ? alice.id : bob.id);

        assertRevoked(run(byServer), byServer);
    }

    @Test
    void peerThatIsRevokedWhileItIsBeingAdmittedIsRefused() {
        revocations.nodes.add(alice.id);
        revocations.from = 1;

        HandshakePair pair = run(true);

        assertThat(revocations.checks).isEqualTo(2);
        assertThat(pair.server.failed().reason()).isEqualTo(AuthFailure.REVOKED);
    }

    @Test
    void othersAreAdmitted() {
        revocations.nodes.add(NodeId.of("thief@b"));

        HandshakePair pair = run(true);

        assertThat(pair.server.established().node()).isEqualTo(alice.id);
    }
}
