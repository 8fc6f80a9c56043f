package io.barrel.p2p.replica;

import io.barrel.p2p.wire.NodeId;

/** An event that a {@link ReplicatedPart} handles. {@link ReplicaInput.Delta} is a broadcast of another node. */
public sealed interface PartInput
        permits ReplicaInput.Delta,
                ReplicaInput.Received,
                ReplicaInput.NeighborUp,
                ReplicaInput.NeighborDown,
                ReplicaInput.TimerFired,
                ReplicaInput.Restored,
                ReplicaInput.KeepAll,
                SyncInput,
                PartInput.Told,
                PartInput.MemberChanged,
                PartInput.Reincarnated,
                PartInput.Notified,
                PartInput.Woken,
                PartInput.Leaving,
                PartInput.KeepTombstones {

    /** A command to apply. Leads to one {@link PartOutput.Answered}, before the call returns. */
    record Told(Command command) implements PartInput {}

    /** The state of a member has changed: it is alive, suspected, gone, or no longer revoked. */
    record MemberChanged(NodeId node) implements PartInput {}

    /**
     * This node continues with another incarnation.
     *
     * @param setBack whether its clock was ahead and is right now: what it published since then must be published again
     */
    record Reincarnated(long incarnation, boolean setBack) implements PartInput {}

    /** Whether to remember removed entries for longer, because a member is away that may bring them back. */
    record KeepTombstones(boolean keep) implements PartInput {}

    /** A notice from another replicated state of this node. */
    record Notified(PartNotice notice) implements PartInput {}

    /** The time of {@link PartOutput.Wake} has come. */
    record Woken() implements PartInput {}

    /** This node is about to leave the cluster; what is broadcast now still reaches others. */
    record Leaving() implements PartInput {}
}
