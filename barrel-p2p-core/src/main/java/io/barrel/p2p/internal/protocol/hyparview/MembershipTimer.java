package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.protocol.ProtocolTimer;
import io.barrel.p2p.wire.NodeId;

/** A timer of the membership machine, as a value. */
public sealed interface MembershipTimer extends ProtocolTimer {

    /** Time for a shuffle. */
    record Shuffle() implements MembershipTimer {}

    /** Time to fill the active view, remove what is out of date, and seek a contact if there is no active peer. */
    record Maintain() implements MembershipTimer {}

    /** Time to exchange an active peer for a passive one. */
    record Rotate() implements MembershipTimer {}

    /** Time to dial a peer that was lost. */
    record Heal() implements MembershipTimer {}

    /** Time to search for a nearer peer. */
    record Optimize() implements MembershipTimer {}

    /**
     * A proposal was not answered.
     *
     * @param peer the peer that was asked
     * @param edge the proposed edge
     */
    record Pending(NodeId peer, long edge) implements MembershipTimer {}
}
