package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.proto.RevocationProto.RevocationValue;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Revocations as entries of a replica: the key is {@code issuerKey:32 node}, the version {@code issuedAt:8},
 * big-endian. Stateless; any thread.
 */
final class RevocationCodec {

    /** The longest value in bytes: the longest name, 32 keys, the longest reason and a signature, each with its tag. */
    static final int MAX_VALUE = 2_048;

    private RevocationCodec() {}

    static ByteString key(PublicKey issuerKey, NodeId node) {
        return ByteString.copyFrom(issuerKey.bytes()).concat(ByteString.copyFromUtf8(node.value()));
    }

    /**
     * The key that is claimed to have signed an entry with that key.
     *
     * @throws MalformedInputException if it is too short
     */
    static PublicKey issuerKey(ByteString key) {
        if (key.size() <= PublicKey.LENGTH) {
            throw new MalformedInputException("the key of a revocation consists of a public key and a node");
        }
        return PublicKey.of(key.substring(0, PublicKey.LENGTH).toByteArray());
    }

    static ReplicaEntry encode(SignedRevocation revocation) {
        RevocationValue.Builder value = RevocationValue.newBuilder()
                .setIssuer(revocation.issuer().value())
                .setReason(revocation.reason())
                .setSignature(revocation.signature());
        revocation
                .keys()
                .forEach(key -> value.addKeys(ByteString.copyFrom(HexFormat.of().parseHex(key))));
        ByteBuffer version =
                ByteBuffer.allocate(Long.BYTES).putLong(revocation.issuedAt()).flip();
        return new ReplicaEntry(
                key(revocation.issuerKey(), revocation.node()),
                ByteString.copyFrom(version),
                value.build().toByteString());
    }

    /**
     * Decodes the revocation of an entry. Does not check its signature.
     *
     * @throws MalformedInputException if it is none, a bound is exceeded, or the same revocation can be encoded in
     *     other bytes: a node that passes it on could otherwise replace it by itself again and again
     */
    static SignedRevocation decode(ReplicaEntry entry) {
        ByteString value = entry.value();
        if (value == null) {
            throw new MalformedInputException("the entry of a revocation must not be a tombstone");
        }
        Bounds.atMost("bytes of a revocation", value.size(), MAX_VALUE);
        if (entry.version().size() != Long.BYTES) {
            throw new MalformedInputException("a revocation's version has " + Long.BYTES + " bytes, found "
                    + entry.version().size());
        }
        PublicKey issuerKey = issuerKey(entry.key());
        RevocationValue parsed = Protobufs.parse("a revocation", () -> RevocationValue.parseFrom(value));
        SignedRevocation revocation = new SignedRevocation(
                issuerKey,
                NodeId.of(parsed.getIssuer()),
                NodeId.of(entry.key().substring(PublicKey.LENGTH).toString(StandardCharsets.UTF_8)),
                keys(parsed.getKeysList()),
                parsed.getReason(),
                entry.version().asReadOnlyByteBuffer().getLong(),
                parsed.getSignature());
        if (!encode(revocation).equals(entry)) {
            throw new MalformedInputException("a revocation that is not in its standard encoding");
        }
        return revocation;
    }

    private static List<String> keys(List<ByteString> from) {
        Bounds.atMost("keys of a revocation", from.size(), SignedRevocation.MAX_KEYS);
        List<String> keys = new ArrayList<>(from.size());
        for (ByteString key : from) {
            if (key.size() != PublicKey.LENGTH) {
                throw new MalformedInputException(
                        "a fingerprint has " + PublicKey.LENGTH + " bytes, found " + key.size());
            }
            keys.add(HexFormat.of().formatHex(key.toByteArray()));
        }
        return keys;
    }
}
