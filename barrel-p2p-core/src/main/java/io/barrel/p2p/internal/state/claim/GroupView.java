package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A group as this node knew it at one moment. Immutable; any thread. */
public final class GroupView {

    /** A group without participants. */
    public static final GroupView NONE =
            new GroupView(new Fence[0], List.of(), Map.of(), NameSharing.NONE, Long.MAX_VALUE, false);

    private final @Nullable Fence[] holders;
    private final List<Participant> participants;
    private final Map<NodeId, Claim> candidates;
    private final NameSharing sharing;
    private final long vacantSince;
    private final boolean handedOverByAll;

    GroupView(
            @Nullable Fence[] holders,
            List<Participant> participants,
            Map<NodeId, Claim> candidates,
            NameSharing sharing,
            long vacantSince,
            boolean handedOverByAll) {
        this.handedOverByAll = handedOverByAll;
        this.candidates = candidates;
        this.vacantSince = vacantSince;
        this.sharing = sharing;
        this.holders = holders;
        this.participants = List.copyOf(participants);
    }

    /**
     * A node that takes part in a group.
     *
     * @param node its name
     * @param eligible whether it may take seats now
     * @param seats how many seats the group has, according to that node; it gets none if the others have another number
     */
    public record Participant(NodeId node, boolean eligible, int seats) {}

    /** How many seats the group has; 0 without participants. */
    public int seats() {
        return holders.length;
    }

    /** The fence of the node that has a seat, counted from 0; null if the seat is free or does not exist. */
    public @Nullable Fence holder(int seat) {
        return seat >= 0 && seat < holders.length ? holders[seat] : null;
    }

    /** When the longest current vacancy began, by the monotonic clock; {@link Long#MAX_VALUE} if no seat is free. */
    long vacantSince() {
        return vacantSince;
    }

    /** Whether each participant takes no seat and announces a hand-over, as it does for a while after it has quit. */
    public boolean isHandedOverByAll() {
        return handedOverByAll;
    }

    /**
     * For a group whose seats are spread, the seats whose holder is to hand them over, each with its next holder.
     *
     * @param group the name of this group
     */
    public Map<Integer, NodeId> moves(String group) {
        SeatAssignment assignment = new SeatAssignment(group, Placement.SPREAD, candidates);
        Map<Integer, NodeId> moves = new HashMap<>();
        for (int seat = 0; seat < holders.length; seat++) {
            Fence holder = holders[seat];
            NodeId assignee = assignment.assignee(seat);
            if (holder != null && assignee != null && !assignee.equals(holder.holder())) {
                moves.put(seat, assignee);
            }
        }
        return moves;
    }

    /** Whether a node may take seats, and works only under a lease. */
    public boolean isExclusive(NodeId node) {
        Claim claim = candidates.get(node);
        return claim != null && claim.exclusive();
    }

    /** The participants that are present, ordered by name. */
    public List<Participant> participants() {
        return participants;
    }

    /** Whether this node leaves the work of the group to an application that had its name first. */
    public boolean yields() {
        return sharing.rivalry().yields();
    }

    /** With whom this node shares the name of the group. */
    public NameSharing sharing() {
        return sharing;
    }
}
