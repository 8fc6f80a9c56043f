package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The partitions of one shard group. */
final class PartitionItems implements Items {

    private final Set<Integer> owned = ConcurrentHashMap.newKeySet();
    private final int size;

    PartitionItems(BarrelP2p node, int size) {
        this.size = size;
        node.shards().join("group", ShardOptions.builder().partitions(size).build(), new Owner());
    }

    /** The partitions that this node owns, as its listener was told. */
    @Override
    public BitSet inventory() {
        return Items.matching(size, owned::contains);
    }

    @Override
    public int work() {
        return owned.size();
    }

    private final class Owner implements ShardListener {

        @Override
        public void acquired(int partition, Fence fence) {
            owned.add(partition);
        }

        @Override
        public void releasing(int partition) {
            owned.remove(partition);
        }

        @Override
        public void lost(int partition) {
            owned.remove(partition);
        }
    }
}
