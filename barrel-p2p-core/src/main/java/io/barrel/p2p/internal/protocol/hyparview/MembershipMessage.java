package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages of HyParView. An edge is the random number that two peers agreed on when they became neighbours. */
public sealed interface MembershipMessage extends ProtocolMessage {

    /**
     * Asks the receiver, its contact, to accept the sender.
     *
     * @param edge proposed by the sender
     */
    record Join(long edge) implements MembershipMessage {}

    /**
     * Spreads a newcomer by a random walk.
     *
     * @param edge between sender and receiver
     * @param joiner the newcomer
     * @param ttl hops left
     */
    record ForwardJoin(long edge, Peer joiner, int ttl) implements MembershipMessage {}

    /**
     * Proposes an edge.
     *
     * @param edge proposed by the sender
     * @param priority whom the receiver must evict for it
     */
    record Neighbor(long edge, Priority priority) implements MembershipMessage {

        /** Whom the receiver must evict for an edge. */
        public enum Priority {
            /** Nobody: it accepts if it has a free slot. */
            LOW,
            /**
             * Any peer: it must accept. The sender has no active peer, has had too few for long, is where a newcomer's
             * walk ended, or rotates.
             */
            HIGH,
            /** A peer that is farther away than the sender, if the receiver optimizes and has one. */
            NEARER
        }
    }

    /**
     * Answers {@link Join} and {@link Neighbor}.
     *
     * @param edge the proposed one
     * @param accepted whether the sender accepted the receiver as a neighbour
     * @param displaced the peer that was evicted for a nearer one; the receiver evicts a peer, too, and redirects it
     * to this one; null if there is none
     */
    record NeighborReply(
            long edge, boolean accepted, @Nullable Peer displaced) implements MembershipMessage {

        /** A reply without a displaced peer. */
        public NeighborReply(long edge, boolean accepted) {
            this(edge, accepted, null);
        }
    }

    /**
     * Ends an edge.
     *
     * @param edge the edge to end; other edges of the receiver stay
     * @param reason why it ends
     */
    record Disconnect(long edge, Reason reason) implements MembershipMessage {

        /** Why an edge ends. */
        public enum Reason {
            /** The sender freed a slot for another peer. */
            DROPPED,
            /** The sender leaves the overlay. */
            LEAVING,
            /** The sender knows no such edge. */
            UNKNOWN_EDGE
        }
    }

    /**
     * Offers a sample of the views of its origin, on a random walk.
     *
     * @param edge between sender and receiver
     * @param origin the node that began the walk
     * @param ttl hops left
     * @param shuffleId chosen by the origin
     * @param path nodes passed, origin first, at most PRWL + 1
     * @param sample peers offered
     */
    record Shuffle(long edge, Peer origin, int ttl, long shuffleId, List<NodeId> path, List<Peer> sample)
            implements MembershipMessage {

        /** Takes copies of the lists. */
        public Shuffle {
            path = List.copyOf(path);
            sample = List.copyOf(sample);
        }
    }

    /**
     * The sample of the last node of the walk, sent back along the path of the shuffle.
     *
     * @param shuffleId the one the origin chose
     * @param path nodes still to pass, next hop last; empty at the origin
     * @param sample peers offered
     */
    record ShuffleReply(long shuffleId, List<NodeId> path, List<Peer> sample) implements MembershipMessage {

        /** Takes copies of the lists. */
        public ShuffleReply {
            path = List.copyOf(path);
            sample = List.copyOf(sample);
        }
    }
}
