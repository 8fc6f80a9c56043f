package io.barrel.p2p.event;

import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster left or is marked dead.
 *
 * @param node the member
 * @param incarnation its incarnation
 * @param left whether it left gracefully; then there is neither accuser nor reason
 * @param accuser the node that could not reach it
 * @param reason how the accuser noticed that
 */
public record MemberDown(
        NodeId node,
        long incarnation,
        boolean left,
        @Nullable NodeId accuser,
        @Nullable SuspicionReason reason) implements P2pEvent {

    @Override
    public String word() {
        return "member_down";
    }

    @Override
    public NodeId subject() {
        return node;
    }

    @Override
    public String cause() {
        return reason == null ? "left" : reason.word();
    }

    @Override
    public String text() {
        return node + (left ? " left the cluster" : " is marked dead");
    }
}
