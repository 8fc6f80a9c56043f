package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.shard.Sharding;
import org.springframework.stereotype.Component;

@Component
class Mailboxes implements ShardListener {

    private final MailPoller poller;
    private final ShardGroup group;

    Mailboxes(Sharding sharding, MailPoller poller) {
        this.poller = poller;
        this.group = sharding.join("mailboxes", ShardOptions.DEFAULT, this);
    }

    boolean isMine(String address) {
        return group.held(group.partition(address)).isPresent();
    }

    @Override
    public void acquired(int partition, Fence fence) {
        poller.start(partition);
    }

    @Override
    public void releasing(int partition) {
        poller.finish(partition); // the next owner starts when this returns
    }

    @Override
    public void lost(int partition) {
        poller.abort(partition); // another node may own it already
    }
}
