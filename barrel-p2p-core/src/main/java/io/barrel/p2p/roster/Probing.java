package io.barrel.p2p.roster;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Probes members by dialling them: one at a time those that may have failed and a random one in each period, and
 * others concurrently for a {@link Survey}.
 */
final class Probing {

    /** Max members that wait for a probe. */
    static final int BOUND = 1_024;

    private final RosterContext context;
    private final Function<NodeId, @Nullable MemberEntry> members;
    private final Map<NodeId, SuspicionReason> doubted = new LinkedHashMap<>();
    private final Map<NodeId, Probe> dialled = new HashMap<>();
    private @Nullable NodeId turn;

    /**
     * A probe in progress.
     *
     * @param node the member
     * @param incarnation the incarnation that is probed
     * @param reason the reason for the suspicion, if the probe fails
     */
    record Probe(NodeId node, long incarnation, SuspicionReason reason) {}

    Probing(RosterContext context, Function<NodeId, @Nullable MemberEntry> members) {
        this.context = context;
        this.members = members;
    }

    /** The member may be dead, or this node may have been isolated: probes it before it is accused. */
    void doubt(NodeId node, SuspicionReason why) {
        if (doubted.size() < BOUND) {
            doubted.putIfAbsent(node, why);
        }
        next();
    }

    /** Dials a random member, unless others are being dialled. */
    void random(@Nullable NodeId node) {
        if (node != null && turn == null) {
            doubt(node, SuspicionReason.PROBE_FAILED);
        }
    }

    private void next() {
        while (turn == null && !doubted.isEmpty()) {
            NodeId node = doubted.keySet().iterator().next();
            SuspicionReason why = doubted.remove(node);
            if (why != null && dial(node, why, false)) {
                turn = node;
            }
        }
    }

    /**
     * Dials a member at once, even if others are being dialled.
     *
     * @param lasting whether the link will be needed for more than finding out that the member is alive
     * @return false if the node is not a member, or is being dialled already
     */
    boolean dial(NodeId node, SuspicionReason why, boolean lasting) {
        MemberEntry member = members.apply(node);
        if (member == null || dialled.containsKey(node)) {
            return false;
        }
        dialled.put(node, new Probe(node, member.incarnation(), why));
        context.effects().emit(new RosterOutput.Probe(new Peer(node, member.address()), lasting));
        return true;
    }

    /** A dial ended. Returns the probe it belongs to, or null if there is none. */
    @Nullable
    Probe ended(NodeId node) {
        Probe ended = dialled.remove(node);
        if (node.equals(turn)) {
            turn = null;
            next();
        }
        return ended;
    }

    void stop() {
        doubted.clear();
        dialled.clear();
        turn = null;
    }
}
