package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;

/** Joins and leaves the cluster with all protocols of a node, in the required order. */
final class MembershipLifecycle {

    private final MachineContext context;
    private final NodeOverlay overlay;
    private final NodeGossip gossip;
    private final NodeRoster roster;
    private final ReplicatedStates states;
    private final LeaveProtocol leaveProtocol;
    private final HandOverProtocol handOver;
    private boolean joined;
    private List<NodeId> formerNeighbours = List.of();

    /** Creates the life cycle for a node that has not started yet. */
    MembershipLifecycle(
            MachineContext context,
            NodeOverlay overlay,
            NodeGossip gossip,
            NodeRoster roster,
            ReplicatedStates states,
            LeaveProtocol leaveProtocol,
            HandOverProtocol handOver) {
        this.context = context;
        this.overlay = overlay;
        this.gossip = gossip;
        this.roster = roster;
        this.states = states;
        this.leaveProtocol = leaveProtocol;
        this.handOver = handOver;
    }

    /** Searches for a contact if the node has started and has no neighbour. */
    void rejoinIfIsolated() {
        if (joined && overlay.membership().activeCount() == 0) {
            overlay.handle(new MembershipInput.Start());
        }
    }

    /** Handles an input of the overlay. Joining and leaving concern the whole node. */
    void handle(MembershipInput input) {
        if (input instanceof MembershipInput.ContactReached reached
                && !reached.requested()
                && overlay.membership().hasLeft()) {
            // The result of an earlier search must not undo the leave.
            return;
        }
        boolean leaves = input instanceof MembershipInput.Leave;
        boolean begins = input instanceof MembershipInput.Start || input instanceof MembershipInput.ContactReached;
        if (leaves && joined) {
            context.steps.runInOrder(leaveSteps());
            return;
        }
        if (leaves) {
            leaveProtocol.onLeaveRepeated();
        }
        if (begins && !joined) {
            joined = true;
            leaveProtocol.end();
            gossip.begin();
            roster.enqueue(RosterReplica::start);
            states.start.onStarted();
            states.recorder.onJoining();
            states.reachability.onJoining();
            states.sync(new SyncInput.Started(), context.now);
        }
        overlay.handle(input);
    }

    /**
     * The steps of leaving, in order. The node must broadcast its last updates while it is still in the overlay,
     * because former neighbours do not relay them.
     */
    private List<Runnable> leaveSteps() {
        return List.of(
                this::stopStates,
                this::awaitLastBroadcasts,
                this::announceLeave,
                this::leaveOverlay,
                this::beginLeaveProtocol);
    }

    /** Remembers the members for the hand-over, and has the replicated states write their last entries. */
    private void stopStates() {
        joined = false;
        states.recorder.onLeaving();
        states.reachability.onLeaving();
        handOver.collectCandidates(overlay.neighbours(), roster.roster().view());
        states.sync(new SyncInput.Left(), context.now);
        gossip.tree().onLeaving(context.now);
        states.enqueue(new StateInput.Leaving(), context.now);
    }

    private void awaitLastBroadcasts() {
        // This step is empty on purpose. The replicated states have enqueued their broadcasts by now, so those run
        // before the next step.
    }

    private void announceLeave() {
        roster.handle(RosterReplica::leave);
    }

    private void leaveOverlay() {
        formerNeighbours = overlay.neighbours().stream().map(Peer::node).toList();
        overlay.handle(new MembershipInput.Leave());
    }

    /** The last step of leaving. The other protocols have learned by now that the neighbours are gone. */
    private void beginLeaveProtocol() {
        leaveProtocol.begin(formerNeighbours, context.now);
    }
}
