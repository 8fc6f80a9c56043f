package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.shard.ShardStatus;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging.Page;
import io.barrel.p2p.spring.boot.leader.ShardsDescriptor.Group;
import io.barrel.p2p.spring.boot.leader.ShardsDescriptor.Owner;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A {@link Group} with the owner of each partition.
 *
 * @param assignments a page of the partitions, in order
 * @param total how many there are
 * @param matching how many of them match the filter, and have an owner that matches the search
 */
record PartitionsDescriptor(
        String group,
        int partitions,
        List<Owner> owners,
        int unowned,
        int moving,
        int held,
        List<String> conflicting,
        int acquiring,
        List<Integer> failed,
        List<Assignment> assignments,
        int total,
        int matching)
        implements OperationResponseBody {

    static PartitionsDescriptor of(ShardStatus status, IntPredicate filter, Paging paging) {
        Page<Assignment> page = paging.search(
                IntStream.range(0, status.partitions()).filter(filter).boxed(),
                partition -> status.owner(partition).map(NodeId::value).orElse(""),
                partition -> Assignment.of(status, partition));
        Group group = Group.of(status);
        return new PartitionsDescriptor(
                group.group(),
                group.partitions(),
                group.owners(),
                group.unowned(),
                group.moving(),
                group.held(),
                group.conflicting(),
                group.acquiring(),
                group.failed(),
                page.rows(),
                group.partitions(),
                page.matching());
    }

    /**
     * A partition.
     *
     * @param owner null if nobody has it
     * @param movingTo the node to which the owner is to hand it over; null if it stays
     */
    public record Assignment(
            int partition, @Nullable String owner, @Nullable String movingTo) {

        private static Assignment of(ShardStatus status, int partition) {
            return new Assignment(
                    partition,
                    status.owner(partition).map(NodeId::value).orElse(null),
                    status.movingTo(partition).map(NodeId::value).orElse(null));
        }
    }
}
