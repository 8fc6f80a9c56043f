package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.security.SecureRandom;
import java.util.List;

/** Identities and revocations of tests. */
final class Signers {

    static final String CLUSTER = "test";
    static final NodeId SELF = NodeId.of("self@a");
    static final NodeId ADMIN_NODE = NodeId.of("admin@a");
    static final NodeId THIEF = NodeId.of("thief@b");
    static final NodeIdentity ADMIN = NodeIdentity.generate(new SecureRandom());
    static final NodeIdentity STRANGER = NodeIdentity.generate(new SecureRandom());
    static final String KEY = "ab".repeat(32);
    static final String OTHER_KEY = "cd".repeat(32);

    private Signers() {}

    static String fingerprint(NodeIdentity identity) {
        return identity.publicKey().fingerprint();
    }

    /** A registry that honours the administrator. */
    static RevocationRegistry registry() {
        return new RevocationRegistry(SELF, CLUSTER, List.of(fingerprint(ADMIN)));
    }

    static SignedRevocation signed(NodeIdentity by, NodeId node, long issuedAt, String... keys) {
        return SignedRevocation.sign(by, CLUSTER, ADMIN_NODE, node, List.of(keys), "stolen", issuedAt);
    }

    /** One whose signature has one wrong bit. */
    static ReplicaEntry forged(SignedRevocation right) {
        byte[] signature = right.signature().toByteArray();
        signature[5] ^= 1;
        return RevocationCodec.encode(new SignedRevocation(
                right.issuerKey(),
                right.issuer(),
                right.node(),
                right.keys(),
                right.reason(),
                right.issuedAt(),
                ByteString.copyFrom(signature)));
    }
}
