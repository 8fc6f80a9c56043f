package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * An entry that only its owner may write. Its key is {@code name 0 owner}. Its version is
 * {@code incarnation:8 stamp:8}, big-endian, so that a later version has greater bytes.
 *
 * @param name the subject of the entry, without the character 0
 * @param owner the node that wrote it
 * @param incarnation the incarnation of the owner that wrote it
 * @param timestamp when it was written, by the owner's hybrid clock
 * @param value the value; null if the owner removed the entry
 */
public record OwnedEntry(
        String name,
        NodeId owner,
        long incarnation,
        long timestamp,
        @Nullable ByteString value) {

    private static final int VERSION = 16;
    private static final char SEPARATOR = 0;

    /** The key of the entry of a node about a subject. */
    public static ByteString key(String name, NodeId owner) {
        return ByteString.copyFromUtf8(name + SEPARATOR + owner.value());
    }

    /** Converts this into an entry of a replica. */
    public ReplicaEntry encode() {
        ByteBuffer version = ByteBuffer.allocate(VERSION)
                .putLong(incarnation)
                .putLong(timestamp)
                .flip();
        return new ReplicaEntry(key(name, owner), ByteString.copyFrom(version), value);
    }

    /**
     * Reads an entry of a replica, without checking its value.
     *
     * @throws MalformedInputException if key or version do not have the form of an owned entry
     */
    public static OwnedEntry decode(ReplicaEntry entry) {
        String key = entry.key().toString(StandardCharsets.UTF_8);
        int end = key.indexOf(SEPARATOR);
        if (end <= 0) {
            throw new MalformedInputException("the key must be a name, 0 and a node");
        }
        if (entry.version().size() != VERSION) {
            throw new MalformedInputException("the version must have " + VERSION + " bytes, found "
                    + entry.version().size());
        }
        ByteBuffer version = entry.version().asReadOnlyByteBuffer();
        long incarnation = version.getLong();
        long timestamp = version.getLong();
        if (incarnation < 0 || timestamp < 0) {
            throw new MalformedInputException("a stamp is negative");
        }
        return new OwnedEntry(
                key.substring(0, end), NodeId.of(key.substring(end + 1)), incarnation, timestamp, entry.value());
    }
}
