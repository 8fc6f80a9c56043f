package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A group as this node knew it at one moment. Immutable; any thread. */
public final class GroupView {

    /** A group without participants. */
    public static final GroupView NONE = new GroupView(new Fence[0], List.of(), NameSharing.NONE);

    private final @Nullable Fence[] holders;
    private final List<Participant> participants;
    private final NameSharing sharing;

    GroupView(@Nullable Fence[] holders, List<Participant> participants, NameSharing sharing) {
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
     * @param priority as in its {@link ClaimOptions}
     */
    public record Participant(NodeId node, boolean eligible, int seats, int priority) {}

    /** How many seats the group has; 0 without participants. */
    public int seats() {
        return holders.length;
    }

    /** The fence of the node that has a seat, counted from 0; null if the seat is free or does not exist. */
    public @Nullable Fence holder(int seat) {
        return seat >= 0 && seat < holders.length ? holders[seat] : null;
    }

    /** The participants that are present, ordered by name. */
    public List<Participant> participants() {
        return participants;
    }

    /** With whom this node shares the name of the group. */
    public NameSharing sharing() {
        return sharing;
    }
}
