package io.barrel.p2p.shard;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.wire.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A group of partitions, according to one node. Immutable. */
public final class ShardStatus {

    private final String name;
    private final int partitions;
    private final Map<NodeId, Integer> owners;
    private final List<NodeId> conflicting;
    private final int acquiring;
    private final List<Integer> failed;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public ShardStatus(
            String name,
            int partitions,
            Map<NodeId, Integer> owners,
            List<NodeId> conflicting,
            int acquiring,
            List<Integer> failed) {
        this.name = name;
        this.partitions = partitions;
        this.owners = Collections.unmodifiableMap(new TreeMap<>(owners));
        this.conflicting = List.copyOf(conflicting);
        this.acquiring = acquiring;
        this.failed = List.copyOf(failed);
    }

    /** The name of the group. */
    public String name() {
        return name;
    }

    /** How many partitions the group has. */
    public int partitions() {
        return partitions;
    }

    /** How many partitions each participating node has, ordered by the name of the node. */
    public Map<NodeId, Integer> owners() {
        return owners;
    }

    /** How many partitions have no owner at the moment. */
    public int unowned() {
        return partitions - owners.values().stream().mapToInt(count -> count).sum();
    }

    /** Nodes that get no partitions because they take part with another number of partitions. */
    public List<NodeId> conflicting() {
        return conflicting;
    }

    /** How many partitions this node has whose call of {@link ShardListener#acquired} waits for a thread or still runs. */
    public int acquiring() {
        return acquiring;
    }

    /**
     * The partitions that nobody serves because {@link ShardListener#acquired} threw on this node, in order. Between the
     * attempts, all nodes count them as {@linkplain #unowned unowned}.
     */
    public List<Integer> failed() {
        return failed;
    }
}
