package io.barrel.p2p.shard;

import io.barrel.p2p.claim.Fence;

/**
 * Is told which partitions this node gets and loses. The calls for one partition come one after the other, except that
 * {@link #lost} does not wait for {@link #releasing}; those for different partitions may come at the same time. They are
 * made on {@linkplain ShardOptions#releaseThreads threads of the group} and may block.
 */
public interface ShardListener {

    /**
     * This node has the partition and may work on it. If this method throws, {@link #lost} is called, the partition has
     * no owner, and this node tries again after 1 s, then after twice as long each time, up to 30 s.
     *
     * @param fence greater than the fence of every earlier owner that this node has heard of
     */
    void acquired(int partition, Fence fence);

    /**
     * Another node is to have the partition: finish the work on it. The other node begins when this method returns. If it
     * throws, or has not returned {@link ShardOptions#releaseTimeout} after it was called, {@link #lost} is called and the
     * partition is handed over.
     */
    void releasing(int partition);

    /**
     * This node has lost the partition, and another one may already have it: stop at once. Called for each partition that
     * was acquired and not released, also when the node stops, and even while {@link #releasing} still runs for it.
     */
    void lost(int partition);
}
