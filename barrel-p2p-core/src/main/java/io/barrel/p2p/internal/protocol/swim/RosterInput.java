package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;

/** An event that the roster machine handles. */
public sealed interface RosterInput {

    /** This node starts, or joins again after it left. */
    record Start() implements RosterInput {}

    /** This node leaves on request, and announces that. */
    record Leave() implements RosterInput {}

    /** A broadcast of another node to the roster's topic arrived. */
    record Delivered(NodeId origin, RosterBroadcast broadcast) implements RosterInput {}

    /** An anti-entropy message of a peer arrived over its link. */
    record Received(NodeId from, ReplicaMessage message) implements RosterInput {}

    /** A peer entered the active view. */
    record NeighbourUp(NodeId peer) implements RosterInput {}

    /**
     * A peer left the active view, or its port was closed before it answered the proposal of an edge.
     *
     * @param portClosed whether its link ended because its host reports its port as closed
     */
    record NeighbourDown(NodeId peer, DownReason reason, boolean portClosed) implements RosterInput {}

    /** A link to a peer is up, a new one or a replacement: the peer is alive with this incarnation. */
    record Linked(NodeId peer, long incarnation) implements RosterInput {}

    /** A {@link RosterOutput.Probe} ended; if it reached the member, {@link Linked} came before. */
    record ProbeEnded(NodeId peer, boolean reached) implements RosterInput {}

    /** This node advertises another address from now on. */
    record AddressChanged(PeerAddress address) implements RosterInput {}

    /** Another node knows this node by that incarnation: unless its own is later, it continues with the next. */
    record HigherIncarnationSeen(long incarnation) implements RosterInput {}

    /**
     * The wall clock was ahead and is right now: entries about this node and others that were written meanwhile are
     * written again.
     *
     * @param incarnation the new one of this node, which may be lower than the former
     */
    record ClockSetBack(long incarnation) implements RosterInput {}

    /** A timer fired. */
    record TimerFired(RosterTimer timer) implements RosterInput {}
}
