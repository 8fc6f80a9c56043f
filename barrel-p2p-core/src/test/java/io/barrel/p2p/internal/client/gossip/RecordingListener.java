package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.gossip.GossipListener;
import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.internal.protocol.plumtree.PlumtreeFixture;
import java.util.ArrayList;
import java.util.List;

/** Records the calls of a listener, in order. */
final class RecordingListener implements GossipListener {

    final List<String> events = new ArrayList<>();

    @Override
    public void onBroadcast(Broadcast broadcast) {
        events.add(PlumtreeFixture.text(broadcast.payload()));
    }

    @Override
    public void onLagged(Lagged lagged) {
        events.add(lagged.topic() + " lost " + lagged.missed());
    }
}
