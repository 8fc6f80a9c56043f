package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;

/**
 * Which node wrote an entry, and when: the version of the entries of an {@link LwwMap}. As bytes,
 * {@code stamp:8 ‖ node}, it is ordered by timestamp and then by the name of the node.
 *
 * @param timestamp a timestamp of the {@link io.barrel.p2p.internal.base.clock.HybridClock} of that node, not negative
 * @param node the node that wrote the entry
 */
record LwwVersion(long timestamp, NodeId node) {

    /** @throws MalformedInputException if the timestamp is negative */
    LwwVersion {
        if (timestamp < 0) {
            throw new MalformedInputException("not a stamp: " + timestamp);
        }
    }

    ByteString toVersion() {
        ByteBuffer timestampBytes =
                ByteBuffer.allocate(Long.BYTES).putLong(timestamp).flip();
        return ByteString.copyFrom(timestampBytes).concat(ByteString.copyFromUtf8(node.value()));
    }

    /** @throws MalformedInputException if the bytes are not a timestamp followed by a node name */
    static LwwVersion of(ByteString version) {
        if (version.size() <= Long.BYTES) {
            throw new MalformedInputException("a dot must have more than 8 bytes, this one has " + version.size());
        }
        return new LwwVersion(
                version.asReadOnlyByteBuffer().getLong(),
                NodeId.of(version.substring(Long.BYTES).toStringUtf8()));
    }
}
