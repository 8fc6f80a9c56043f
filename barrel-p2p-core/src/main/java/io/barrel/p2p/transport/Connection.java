package io.barrel.p2p.transport;

import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.List;

/**
 * A link as operators see it.
 *
 * @param peer who is at the other end
 * @param remoteAddress where its packets come from; meaningless if they come over other nodes
 * @param via the nodes that relay its packets, in order from this node to the peer; empty if it is direct
 * @param dialled whether this node dialled
 * @param active whether it carries an edge of the active view
 * @param assurance how the peer proved who it is
 * @param incarnation the peer's incarnation
 * @param statistics figures of the link
 */
public record Connection(
        NodeId peer,
        PeerAddress remoteAddress,
        List<NodeId> via,
        boolean dialled,
        boolean active,
        Assurance assurance,
        long incarnation,
        LinkStatistics statistics) {}
