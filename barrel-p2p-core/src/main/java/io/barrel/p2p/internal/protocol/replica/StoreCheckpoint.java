package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The record of the last complete reconciliation, which a {@link SharedStore} keeps as a row without a key. Times are
 * in milliseconds since 1970.
 *
 * @param at when the reconciliation began, by the store's clock
 * @param copy the copy of the node that made it, which the store then equalled
 * @param tombstones how many of its entries were removals
 * @param node that node
 */
public record StoreCheckpoint(long at, ReplicaSummary copy, int tombstones, NodeId node) {

    private static final int BYTES = 3 * Long.BYTES + 2 * Integer.BYTES;

    /** Reads one; null if there is no entry, or it has another form. */
    public static @Nullable StoreCheckpoint of(@Nullable ReplicaEntry entry) {
        ByteString value = entry == null ? null : entry.value();
        if (entry == null || value == null || value.size() <= BYTES) {
            return null;
        }
        ByteBuffer from = value.asReadOnlyByteBuffer();
        NodeId node;
        try {
            node = NodeId.of(value.substring(BYTES).toStringUtf8());
        } catch (MalformedInputException e) {
            return null;
        }
        return new StoreCheckpoint(
                ReplicaPolicy.timestamp(entry.version(), 0),
                new ReplicaSummary(from.getLong(), from.getLong(), from.getLong(), 0, false, from.getInt(), true),
                from.getInt(),
                node);
    }

    /** Whether the entries of a disk descend from the same copy. */
    public boolean hasLineageOf(List<ReplicaEntry> disk) {
        ReplicaHistory history = new ReplicaHistory(() -> at, output -> {});
        disk.stream().filter(entry -> entry.key().equals(ReplicaHistory.KEY)).forEach(history::restore);
        return history.lineage() == copy.lineage();
    }

    /** Its row, whose version is its time. */
    SharedRow toRow() {
        ByteBuffer version = ByteBuffer.allocate(Long.BYTES).putLong(at);
        ByteBuffer value = ByteBuffer.allocate(BYTES)
                .putLong(copy.lineage())
                .putLong(copy.lineageSince())
                .putLong(copy.horizon())
                .putInt(copy.entries())
                .putInt(tombstones);
        return new SharedRow(
                new ReplicaEntry(
                        ByteString.EMPTY,
                        ByteString.copyFrom(version.flip()),
                        ByteString.copyFrom(value.flip()).concat(ByteString.copyFromUtf8(node.value()))),
                0);
    }
}
