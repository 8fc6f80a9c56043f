package io.barrel.p2p.shard;

import java.util.List;

/** Divides work into partitions, and gives each partition to one node. Thread-safe. */
public interface Sharding {

    /** The maximum length of the name of a group, in bytes of UTF-8. */
    int MAX_NAME = 160;

    /**
     * Takes part in a group until it is closed, even if the node is stopped and started again. May be called before the
     * node starts.
     *
     * @param group a name, 1 to {@value #MAX_NAME} bytes without control characters
     * @param options the number of partitions must be the same on all nodes; nodes with a different number from the
     *     first one get none
     * @param listener notified of the partitions that this node acquires and loses
     * @throws IllegalArgumentException if the name is not valid, or this node already takes part in the group
     */
    ShardGroup join(String group, ShardOptions options, ShardListener listener);

    /** All groups that this node knows, ordered by name. */
    List<ShardStatus> groups();
}
