package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import java.util.Map;

/** A command to this node about a group of claims. */
public sealed interface ClaimCommand extends StateCommand {

    /** The name of the group. */
    String group();

    /**
     * Takes part in the group, or changes the options with which this node does.
     *
     * @param checked whether the application is asked regularly if it can do the work
     */
    record Enter(String group, ClaimOptions options, boolean checked) implements ClaimCommand {}

    /** The caller knows that no other node is about to claim a seat: if none takes part, this one need not wait. */
    record Unopposed(String group) implements ClaimCommand {}

    /** Leaves the group. Others get the seats of this node at once. */
    record Quit(String group) implements ClaimCommand {}

    /** Takes no more seats. Each seat that this node has stays until it is in a {@link ReleasedAll}. */
    record Drain(String group) implements ClaimCommand {}

    /** The application cannot use a seat: gives it up, and does not take it again for a while. */
    record Decline(String group, int seat, Fence fence, long pauseMillis) implements ClaimCommand {}

    /** This node has the lease, with that term, for a seat for which it was {@linkplain SeatNotice.Chosen chosen}. */
    record Leased(String group, int seat, Fence fence, long term) implements ClaimCommand {}

    /** Hands all seats of this node to others, and takes none for a while. */
    record Resign(String group, long abstainMillis) implements ClaimCommand {}

    /** The application's answer whether it can do the work. If not, this node holds no seat. */
    record Fit(String group, boolean fit) implements ClaimCommand {}

    /** The application has finished with these fences' seats, after {@link SeatNotice.Releasing} or {@link Drain}. */
    record ReleasedAll(String group, Map<Integer, Fence> seats) implements ClaimCommand {}

    /** A resource refused this node because it has seen a greater fence. */
    record Refused(String group, int seat, Fence fence, Fence recorded) implements ClaimCommand {}

    @Override
    default String stateName() {
        return ClaimReplica.NAME;
    }

    @Override
    default boolean isMandatory() {
        return true;
    }
}
