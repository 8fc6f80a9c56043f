package io.barrel.p2p.internal.client;

import io.barrel.p2p.Neighbour;
import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Serves requests for this node's active view, and requests those of other members. Any thread. */
public final class NeighboursClient implements Capability {

    static final String ADDRESS = Messaging.RESERVED_PREFIX + "neighbours";

    private static final ByteBuffer EMPTY_REQUEST = ByteBuffer.allocate(0);

    private final Membership membership;
    private final Gossip gossip;
    private final Messaging messaging;

    public NeighboursClient(Membership membership, Gossip gossip, Messaging messaging) {
        this.membership = membership;
        this.gossip = gossip;
        this.messaging = messaging;
    }

    @Override
    public void registerHandlers(HandlerRegistry handlers) {
        handlers.add(ADDRESS, MessageHandler.replying(request -> NeighboursCodec.encode(localNeighbours())));
    }

    public CompletionStage<List<Neighbour>> request(NodeId member, Duration timeout) {
        return messaging
                .request(member, ADDRESS, EMPTY_REQUEST.duplicate(), timeout)
                .thenApply(NeighboursCodec::decode);
    }

    private List<Neighbour> localNeighbours() {
        Set<NodeId> eager = new HashSet<>(gossip.status().eager());
        return membership.views().active().stream()
                .map(active -> new Neighbour(
                        active.peer().node(),
                        active.rtt(),
                        eager.contains(active.peer().node())))
                .toList();
    }
}
