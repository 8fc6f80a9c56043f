package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.shard.ShardStatus;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging.Page;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The groups of partitions that a node knows.
 *
 * @param shards a page of them, by name
 * @param total how many there are
 * @param matching how many of them match the search
 */
record ShardsDescriptor(List<Group> shards, int total, int matching) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static ShardsDescriptor of(List<ShardStatus> groups, Paging paging) {
        Page<Group> page = paging.search(groups.stream(), ShardStatus::name, Group::of);
        return new ShardsDescriptor(page.rows(), groups.size(), page.matching());
    }

    /**
     * A group.
     *
     * @param group its name
     * @param partitions how many partitions it has
     * @param owners the first {@value #LIMIT} participating nodes, ordered by name
     * @param unowned how many partitions have no owner at the moment
     * @param moving how many partitions their owner is to hand over
     * @param held how many partitions this node has
     * @param conflicting nodes that get no partitions because they joined with another number of partitions
     * @param acquiring how many partitions this node has whose call of {@code acquired} has not returned yet
     * @param failed the partitions that nobody serves because {@code acquired} threw on this node
     */
    public record Group(
            String group,
            int partitions,
            List<Owner> owners,
            int unowned,
            int moving,
            int held,
            List<String> conflicting,
            int acquiring,
            List<Integer> failed) {

        static Group of(ShardStatus status) {
            return new Group(
                    status.name(),
                    status.partitions(),
                    status.owners().entrySet().stream()
                            .limit(LIMIT)
                            .map(owner -> new Owner(owner.getKey().value(), owner.getValue()))
                            .toList(),
                    status.unowned(),
                    status.moving(),
                    status.held(),
                    status.conflicting().stream()
                            .limit(LIMIT)
                            .map(NodeId::value)
                            .toList(),
                    status.acquiring(),
                    status.failed());
        }
    }

    /**
     * A participating node.
     *
     * @param node its name
     * @param partitions how many partitions it has
     */
    public record Owner(String node, int partitions) {}
}
