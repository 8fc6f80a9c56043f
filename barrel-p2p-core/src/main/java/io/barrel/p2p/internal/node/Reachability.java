package io.barrel.p2p.internal.node;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.internal.state.eviction.EvictionPorts;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells from the overlay, the roster and the registry whether evictions reach this node. On the loop. */
final class Reachability {

    private final JoinMachine join;
    private final RosterReplica roster;
    private final BooleanSupplier hasNeighbours;
    private final int scopeHash;

    /** The neighbour that this node has lost last, unless it is known to have stopped. */
    private @Nullable NodeId silent;

    private boolean isStopping;
    private boolean hasDeparted;

    Reachability(MachineContext context, RosterReplica roster, BooleanSupplier hasNeighbours) {
        this.join = context.join;
        this.roster = roster;
        this.hasNeighbours = hasNeighbours;
        this.scopeHash = context.settings.rosterSelf().scopeHash();
    }

    void onJoining() {
        isStopping = false;
        hasDeparted = false;
    }

    /** The node is about to leave, and goes on running. */
    void onDeparting() {
        hasDeparted = true;
    }

    void onLeaving() {
        isStopping = !hasDeparted;
    }

    void onNeighbourDown(PeerDown down) {
        silent = down.reason() == DownReason.NODEDOWN ? down.node() : null;
        onMemberChanged(down.node());
    }

    void onMemberChanged(NodeId node) {
        MemberLiveness member = node.equals(silent) ? roster.liveness(node) : null;
        if (member != null && (member.left() || member.portClosed())) {
            silent = null;
        }
    }

    void onLastNeighbourEnded() {
        silent = null;
    }

    EvictionPorts ports() {
        return new EvictionPorts(this::isCutOff, this::hasOtherScope);
    }

    private boolean isCutOff() {
        if (isStopping || hasNeighbours.getAsBoolean()) {
            return !isStopping && join.knowsUnreachableNode();
        }
        int others = roster.view().count(MemberStatus.ALIVE) - (hasDeparted ? 0 : 1);
        return others > 0 || isIsolated() || join.isRefused() || join.knowsUnreachableNode();
    }

    /** A registry without a fresh row proves that no other node runs. */
    private boolean isIsolated() {
        NodeId last = silent;
        return last != null
                && !hasDeparted
                && !join.isOnlyRegisteredNode()
                && (!hasOtherScope(last) || hasLostMemberOfScope());
    }

    private boolean hasLostMemberOfScope() {
        return Stream.of(MemberStatus.SUSPECT, MemberStatus.DEAD)
                .flatMap(status -> roster.view().withStatus(status).stream())
                .anyMatch(member -> !hasOtherScope(member.node()));
    }

    private boolean hasOtherScope(NodeId member) {
        int theirs = roster.view().scopeHash(member);
        return scopeHash != 0 && theirs != 0 && theirs != scopeHash;
    }
}
