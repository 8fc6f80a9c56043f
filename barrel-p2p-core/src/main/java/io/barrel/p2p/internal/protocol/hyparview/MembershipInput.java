package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;

/** An event that the membership machine handles. */
public sealed interface MembershipInput {

    /**
     * A message of a peer to which a link is up.
     *
     * @param from the sender, with the address it advertises
     * @param message the message
     */
    record Received(Peer from, MembershipMessage message) implements MembershipInput {}

    /**
     * A link to a peer is up, dialled by either side, and there was none before. If a link replaces another of the same
     * incarnation, there is {@link Relinked} instead.
     *
     * @param peer the peer
     */
    record LinkUp(Peer peer) implements MembershipInput {}

    /**
     * The link to a peer was made again or replaced: what was sent over the former one may be lost.
     *
     * @param peer the peer
     */
    record Relinked(NodeId peer) implements MembershipInput {}

    /**
     * The last link to a peer is lost, and it was not dialled again or could not be.
     *
     * @param peer the peer
     * @param loss how it ended
     */
    record LinkLost(NodeId peer, Loss loss) implements MembershipInput {}

    /**
     * A {@link Effects#connect} failed.
     *
     * @param peer the peer that could not be reached
     * @param rejected whether it was refused by authentication or admission, rather than unreachable
     */
    record ConnectFailed(NodeId peer, boolean rejected) implements MembershipInput {}

    /**
     * A contact was reached and linked: join through it. {@link LinkUp} came before.
     *
     * @param contact the contact
     * @param requested whether the application has asked to join through it
     */
    record ContactReached(Peer contact, boolean requested) implements MembershipInput {

        /** A contact that the node has looked for by itself. */
        public ContactReached(Peer contact) {
            this(contact, false);
        }
    }

    /**
     * A seed node that is no member has answered outside a search: ask it to become a neighbour, as a lost peer is.
     *
     * @param seed the peer
     */
    record SeedReached(Peer seed) implements MembershipInput {}

    /** {@link MembershipOutput.JoinThroughSeed} reached no contact. */
    record NoContact() implements MembershipInput {}

    /**
     * A timer fired.
     *
     * @param timer the timer
     */
    record TimerFired(MembershipTimer timer) implements MembershipInput {}

    /** Start: seek a contact, begin to shuffle. Also ends a {@link Leave}. */
    record Start() implements MembershipInput {}

    /** Leave the overlay: notify the active peers, empty the views, accept no proposal until started again. */
    record Leave() implements MembershipInput {}

    /**
     * A peer used an edge that this node does not have with it, in a message of another protocol: it is notified once.
     *
     * @param from the peer
     * @param edge the edge it used
     */
    record UnknownEdge(NodeId from, long edge) implements MembershipInput {}

    /** A node of the cluster was reached: it becomes a neighbour if this node is short of them. */
    record MemberReached(Peer peer) implements MembershipInput {}

    /** The roster shows a node as alive, among that many living members. */
    record MemberAlive(Peer peer, int members) implements MembershipInput {}

    /** A node of the cluster left and is no longer a candidate. */
    record Left(NodeId node) implements MembershipInput {}

    /** A node of the cluster is gone but may come back: it is dialled from time to time. */
    record TrackLost(Peer peer) implements MembershipInput {}

    /** A node of the cluster is back, or is gone and will not come back. */
    record UntrackLost(NodeId node) implements MembershipInput {}

    /** This node advertises another address from now on. */
    record AddressChanged(PeerAddress address) implements MembershipInput {}

    /** How a link ended. */
    enum Loss {
        /** It failed, and the peer counts as down. */
        FAILED,
        /** The peer stopped normally. */
        PEER_STOPPED,
        /** The peer was refused, or refused us. */
        REJECTED,
        /** An idle channel was closed; nothing is wrong with the peer. */
        IDLE
    }
}
