package io.barrel.p2p.shard;

import io.barrel.p2p.claim.Fence;

/**
 * Is notified of the partitions that this node acquires and loses. The calls for one partition are made one at a time,
 * except that {@link #lost} does not wait for {@link #releasing}; those for different partitions may be concurrent.
 * They are made on {@linkplain ShardOptions#releaseThreads threads of the group} and may block.
 */
public interface ShardListener {

    /**
     * Called when this node owns the partition and may work on it. If this method throws, {@link #lost} is called, the
     * partition has no owner, and this node retries with a backoff that starts at 1 s and doubles up to 30 s.
     *
     * @param fence the fencing token: greater than that of every earlier owner that this node knows of
     */
    void acquired(int partition, Fence fence);

    /**
     * Called before the partition moves to another node: finish the work on it. The other node begins when this method
     * returns. If it throws, or has not returned {@link ShardOptions#releaseTimeout} after it was called, {@link #lost}
     * is called and the partition is handed over.
     */
    void releasing(int partition);

    /**
     * Called when this node has lost the partition, and another one may already own it: stop at once. Called for each
     * partition that was acquired and not released, also when the node stops, and even while {@link #releasing} still
     * runs for it.
     */
    void lost(int partition);
}
