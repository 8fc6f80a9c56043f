package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node is cut off from a cluster that probably goes on without it: its last neighbour has fallen
 * silent, and so has another member that was not dead by then. A member that has left, or whose port is closed, is not
 * silent. On the loop.
 */
final class Isolation {

    private final Function<NodeId, @Nullable MemberLiveness> roster;
    private final Set<NodeId> silent = new HashSet<>();

    /** The neighbour that this node has lost last; null while it has one, or never had one. */
    private @Nullable NodeId lastNeighbour;

    Isolation(Function<NodeId, @Nullable MemberLiveness> roster) {
        this.roster = roster;
    }

    void onNeighbourUp() {
        lastNeighbour = null;
        silent.removeIf(node -> !isSilent(node));
    }

    void onLastNeighbourDown(NodeId peer) {
        lastNeighbour = peer;
    }

    void onMemberChanged(NodeId node) {
        if (isSilent(node)) {
            silent.add(node);
        } else {
            silent.remove(node);
        }
    }

    private boolean isSilent(NodeId node) {
        MemberLiveness member = roster.apply(node);
        if (member == null || member.left() || member.portClosed()) {
            return false;
        }
        return member.present() ? member.suspected() : lastNeighbour != null && silent.contains(node);
    }

    boolean isIsolated() {
        return lastNeighbour != null && silent.contains(lastNeighbour) && silent.size() > 1;
    }
}
