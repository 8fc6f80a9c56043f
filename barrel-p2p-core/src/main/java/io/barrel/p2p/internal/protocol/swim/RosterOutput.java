package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;

/** An action that the roster machine asks for. */
public sealed interface RosterOutput {

    /** Broadcast to the roster's topic. */
    record Broadcast(RosterBroadcast broadcast) implements RosterOutput {}

    /**
     * Dial a member. Ends in {@link RosterReplica#onProbeEnded}, never before this call returns.
     *
     * @param peer the member
     * @param keepLink whether to keep the link, because it will be needed; else it is closed once the member has
     *     authenticated
     */
    record Probe(Peer peer, boolean keepLink) implements RosterOutput {}

    /** Send a keep-alive over the link to a member, to find out now whether it still answers. */
    record Ping(NodeId node) implements RosterOutput {}

    /** A member was reached, and may become a neighbour. */
    record MemberReached(Peer peer) implements RosterOutput {}

    /** A member is gone but may come back: dial it now and then. */
    record Remember(Peer peer) implements RosterOutput {}

    /** A member is back, left or was removed: do not dial it any more. */
    record Forget(NodeId node) implements RosterOutput {}

    /** Whether tombstones must be kept beyond their retention, because a member may return. Emitted when it changes. */
    record KeepTombstones(boolean keep) implements RosterOutput {}

    /** Another node knew this node by a later incarnation: it continues with this one, which must be persisted. */
    record AdoptIncarnation(long incarnation) implements RosterOutput {}

    /** Publish an event. The roster has changed already. */
    record Emit(P2pEvent event) implements RosterOutput {}

    /** Something that another node sent was refused. */
    record Refused(NodeId from, String what, ReplicaPolicy.Refusal refusal) implements RosterOutput {}
}
