package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending proposals of edges: at most one for each peer, until a reply, a failure or a timeout ends it.
 */
final class EdgeProposals {

    private final int capacity;
    private final int maxWalks;
    private final Map<NodeId, Proposal> byPeer = new LinkedHashMap<>();

    EdgeProposals(HyParViewConfig config) {
        this.maxWalks = config.activeSize();
        // There are at most as many promotions as a view has slots; the rest is for explicit joins.
        this.capacity = 2 * config.activeSize() + 8;
    }

    /** Why this node asks for an edge. */
    enum Cause {
        /** The peer is our contact: both sides must accept. */
        JOIN,
        /** The walk of a newcomer ended here: both sides must accept. */
        WALK,
        /** The active view has too few peers: each side accepts only if it has a free slot. */
        PROMOTION,
        /** The peer was lost and may be behind a network partition: both sides must accept. */
        HEALING,
        /** An active peer is to be replaced by a passive one: both sides must accept. */
        ROTATION,
        /** The peer may be nearer than one we have: each side evicts a farther one, or nothing happens. */
        OPTIMIZATION
    }

    /** One such edge; {@code isSent} once a link is up and the peer was asked. */
    static final class Proposal {

        private final Peer peer;
        private final long edge;
        private final Cause cause;
        private @Nullable MembershipMessage message;
        private @Nullable NodeId introducer;
        private boolean high;
        private boolean joinOnRefusal;

        Proposal(Peer peer, long edge, Cause cause) {
            this.peer = peer;
            this.edge = edge;
            this.cause = cause;
        }

        Peer peer() {
            return peer;
        }

        NodeId node() {
            return peer.node();
        }

        long edge() {
            return edge;
        }

        Cause cause() {
            return cause;
        }

        /** The neighbour that named the peer in a FORWARD_JOIN; null for other causes. */
        @Nullable
        NodeId introducer() {
            return introducer;
        }

        void setIntroducer(NodeId introducer) {
            this.introducer = introducer;
        }

        boolean isSent() {
            return message != null;
        }

        /** What the peer was asked with; null before. */
        @Nullable
        MembershipMessage message() {
            return message;
        }

        /** Whether another peer may be removed from a full view for the accepted edge. */
        boolean mayEvict() {
            return high || joinOnRefusal || (cause != Cause.PROMOTION && cause != Cause.OPTIMIZATION);
        }

        boolean joinOnRefusal() {
            return joinOnRefusal;
        }

        void markSent(MembershipMessage with, boolean withHighPriority) {
            message = with;
            high = withHighPriority;
        }

        /** The peer turned out to be our contact: if it refuses this proposal, this node asks to join through it. */
        void joinWhenRefused() {
            joinOnRefusal = true;
        }

        MembershipTimer.Pending timer() {
            return new MembershipTimer.Pending(node(), edge);
        }
    }

    Set<NodeId> peers() {
        return new LinkedHashSet<>(byPeer.keySet());
    }

    int size() {
        return byPeer.size();
    }

    boolean isFull() {
        return byPeer.size() >= capacity;
    }

    boolean contains(NodeId peer) {
        return byPeer.containsKey(peer);
    }

    @Nullable
    Proposal get(NodeId peer) {
        return byPeer.get(peer);
    }

    void add(Proposal proposal) {
        if (isFull() || contains(proposal.node())) {
            throw new IllegalStateException("no place for a proposal to " + proposal.node());
        }
        byPeer.put(proposal.node(), proposal);
    }

    void remove(Proposal proposal) {
        byPeer.remove(proposal.node());
    }

    /** Whether no more walks may end here: other nodes choose where walks end, and the address of the newcomer. */
    boolean isWalkLimitReached() {
        return isFull() || count(proposal -> proposal.cause == Cause.WALK) >= maxWalks;
    }

    boolean hasHighPriority() {
        return count(proposal -> proposal.isSent() && proposal.high) > 0;
    }

    int count(Predicate<Proposal> condition) {
        int count = 0;
        for (Proposal proposal : byPeer.values()) {
            if (condition.test(proposal)) {
                count++;
            }
        }
        return count;
    }

    List<Proposal> all() {
        return List.copyOf(byPeer.values());
    }
}
