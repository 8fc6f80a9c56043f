package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.shard.Sharding;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;

/** Shows how partitions are assigned to the nodes. */
@RegisterReflectionForBinding(ShardsDescriptor.class)
final class ShardContributor implements EndpointContributor {

    private final Sharding shards;

    ShardContributor(Sharding shards) {
        this.shards = shards;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.line("shards", () -> shards.groups().size());
        endpoint.pagedSection("shards", paging -> ShardsDescriptor.of(shards.groups(), paging));
    }
}
