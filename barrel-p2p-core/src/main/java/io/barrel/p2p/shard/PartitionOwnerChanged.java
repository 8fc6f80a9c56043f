package io.barrel.p2p.shard;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * According to this node, partitions have another owner, or none any longer. A hand-over is usually two events: one
 * without an owner, then one without a former owner. Events may be dropped, so use them for logs and pages; code that
 * works on partitions is a {@link ShardListener}.
 *
 * @param group the name of the group
 * @param partitions the partitions that changed in this way at once, in order
 * @param owner the current owner; null if there is none
 * @param former the previous owner; null if there was none
 */
public record PartitionOwnerChanged(
        String group,
        List<Integer> partitions,
        @Nullable NodeId owner,
        @Nullable NodeId former) implements NodeEvent {

    /** Copies the partitions. */
    public PartitionOwnerChanged {
        partitions = List.copyOf(partitions);
    }

    @Override
    public String word() {
        return "partition_owner_changed";
    }

    @Override
    public @Nullable NodeId subject() {
        return owner != null ? owner : former;
    }

    @Override
    public String text() {
        String what = (partitions.size() == 1 ? "partition " + partitions.get(0) : partitions.size() + " partitions")
                + " of " + group;
        return owner == null ? former + " no longer owns " + what : owner + " owns " + what;
    }
}
