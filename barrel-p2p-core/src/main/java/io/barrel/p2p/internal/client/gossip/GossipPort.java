package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.gossip.GossipStatus;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** What {@link GossipClient} needs from a running node. Any thread. */
public interface GossipPort {

    /** Publishes a broadcast; see {@link Gossip#publish}. The caller does not change the payload any more. */
    CompletionStage<Void> publish(String topic, ByteBuffer payload, Map<String, String> context);

    /** The current broadcast tree. */
    GossipStatus gossip();
}
