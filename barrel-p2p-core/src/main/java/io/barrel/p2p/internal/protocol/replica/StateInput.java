package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.NodeId;

/** An event that a {@link ReplicatedState} handles. {@link ReplicaInput.Delta} is a broadcast of another node. */
public sealed interface StateInput
        permits ReplicaInput.Delta,
                ReplicaInput.Received,
                ReplicaInput.NeighbourUp,
                ReplicaInput.NeighbourDown,
                ReplicaInput.TimerFired,
                ReplicaInput.Restored,
                ReplicaInput.RewriteAll,
                SyncInput,
                StateInput.Execute,
                StateInput.MemberChanged,
                StateInput.IncarnationChanged,
                StateInput.Notified,
                StateInput.WakeUp,
                StateInput.Leaving,
                StateInput.KeepTombstones {

    /** A command to apply. Leads to one {@link StateOutput.CommandCompleted}, before the call returns. */
    record Execute(StateCommand command) implements StateInput {}

    /** The state of a member has changed: it is alive, suspected, gone, or no longer revoked. */
    record MemberChanged(NodeId node) implements StateInput {}

    /**
     * This node continues with another incarnation.
     *
     * @param clockSetBack whether its clock was ahead and is right now: what it published meanwhile must be republished
     */
    record IncarnationChanged(long incarnation, boolean clockSetBack) implements StateInput {}

    /** Whether to remember removed entries for longer, because a member is away that may bring them back. */
    record KeepTombstones(boolean keep) implements StateInput {}

    /** A notice from another replicated state of this node. */
    record Notified(StateNotice notice) implements StateInput {}

    /** The time of {@link StateOutput.ScheduleWakeUp} has come. */
    record WakeUp() implements StateInput {}

    /** This node is about to leave the cluster; what is broadcast now still reaches others. */
    record Leaving() implements StateInput {}
}
