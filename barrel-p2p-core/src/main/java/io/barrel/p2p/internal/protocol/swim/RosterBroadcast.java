package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.wire.NodeId;
import java.util.List;

/** A broadcast to every node on the topic of the roster. */
public sealed interface RosterBroadcast {

    /** Entries that changed. */
    record Delta(List<ReplicaEntry> entries) implements RosterBroadcast {}

    /**
     * A node objects to a suspicion, because it received something from the suspect a moment ago.
     *
     * @param node the suspect
     * @param incarnation its incarnation
     * @param refutation the refutation of the suspect when the suspicion began
     * @param accuser the node whose accusation this ends
     */
    record Vouch(NodeId node, long incarnation, long refutation, NodeId accuser) implements RosterBroadcast {}
}
