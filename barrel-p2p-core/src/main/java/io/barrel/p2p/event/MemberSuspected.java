package io.barrel.p2p.event;

import io.barrel.p2p.wire.NodeId;

/**
 * A node could not reach a member. The member is marked dead unless it refutes that in time, or a node that can reach
 * it vouches for it.
 *
 * @param node the member
 * @param incarnation its incarnation
 * @param accuser the node that could not reach it
 * @param reason how the accuser noticed that
 */
public record MemberSuspected(NodeId node, long incarnation, NodeId accuser, SuspicionReason reason)
        implements P2pEvent {

    @Override
    public String word() {
        return "member_suspected";
    }

    @Override
    public NodeId subject() {
        return node;
    }

    @Override
    public String cause() {
        return reason.word();
    }

    @Override
    public String text() {
        return accuser + " cannot reach " + node;
    }
}
