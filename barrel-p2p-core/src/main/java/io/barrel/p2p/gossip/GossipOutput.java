package io.barrel.p2p.gossip;

import io.barrel.p2p.machine.ProtocolOutput;

/** An action that the Plumtree machine asks for. */
public sealed interface GossipOutput extends ProtocolOutput {

    /** Deliver a broadcast to the subscribers of this node. Once for each broadcast. */
    record Deliver(MessageId id, Broadcast broadcast) implements GossipOutput {}
}
