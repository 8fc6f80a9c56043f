package io.barrel.p2p.shard;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;

/**
 * A shard group in which this node takes part. Normally each partition has one owner, and the next one begins only
 * after the former has finished. Without a database, each side of a network partition can have an owner (split-brain),
 * and after a long GC pause there may be two for a moment. If two owners must never act at the same time, the resource
 * has to check the {@linkplain #held fencing token}. Thread-safe.
 */
public interface ShardGroup extends AutoCloseable {

    /** The name of the group. */
    String name();

    /** How many partitions the group has. They are numbered from 0. */
    int partitions();

    /**
     * The partition of a key. It is the same on all nodes and in all versions. The key is what lies between position
     * and limit; the buffer is not changed.
     */
    int partition(ByteBuffer key);

    /** The partition of a key, computed from its UTF-8 bytes. */
    int partition(String key);

    /**
     * The owner of a partition, according to this node. Empty while the partition moves, and while this node is
     * stopped.
     *
     * @throws IllegalArgumentException if there is no such partition
     */
    Optional<NodeId> owner(int partition);

    /**
     * The fencing token of a partition that this node may work on now; empty if it may not. A partition is held from
     * the call of {@link ShardListener#acquired} until it is released or lost.
     */
    Optional<Fence> held(int partition);

    /** The partitions that this node owns, in order. */
    Set<Integer> held();

    /**
     * Reports that a resource refused this node because it has seen a greater fencing token for a partition. This node
     * then loses the partition. If it gets it again, its token is greater than the recorded one. Does nothing if this
     * node has already lost the partition.
     *
     * @param recorded the greatest fencing token that the resource has seen
     */
    void refused(int partition, Fence recorded);

    /**
     * Leaves the group. The {@linkplain ShardListener#releasing listener} is called to release each partition, then
     * other nodes get them. This method does not wait for that.
     */
    @Override
    void close();
}
