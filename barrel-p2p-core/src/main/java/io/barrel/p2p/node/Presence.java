package io.barrel.p2p.node;

import io.barrel.p2p.gossip.GossipInput;
import io.barrel.p2p.membership.MembershipInput;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.SyncInput;
import io.barrel.p2p.roster.RosterInput;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;

/** Joins and leaves the cluster with all protocols of a node, in the required order. */
final class Presence {

    private final MachineContext context;
    private final NodeOverlay overlay;
    private final NodeGossip gossip;
    private final NodeRoster roster;
    private final ReplicatedParts parts;
    private final Farewell farewell;
    private final HandOver handOver;
    private boolean takesPart;
    private List<NodeId> formerNeighbours = List.of();

    /** Creates it for a node that does not take part yet. */
    Presence(
            MachineContext context,
            NodeOverlay overlay,
            NodeGossip gossip,
            NodeRoster roster,
            ReplicatedParts parts,
            Farewell farewell,
            HandOver handOver) {
        this.context = context;
        this.overlay = overlay;
        this.gossip = gossip;
        this.roster = roster;
        this.parts = parts;
        this.farewell = farewell;
        this.handOver = handOver;
    }

    /** Looks for a contact if the node takes part and has no neighbour. */
    void seek() {
        if (takesPart && overlay.membership().activeCount() == 0) {
            overlay.handle(new MembershipInput.Start());
        }
    }

    /** Handles an input of the overlay. Joining and leaving concern the whole node. */
    void handle(MembershipInput input) {
        boolean leaves = input instanceof MembershipInput.Leave;
        boolean begins = input instanceof MembershipInput.Start || input instanceof MembershipInput.ContactReached;
        if (leaves && takesPart) {
            context.steps.runInOrder(leaveSteps());
            return;
        }
        if (leaves) {
            farewell.repeat();
        }
        if (begins && !takesPart) {
            takesPart = true;
            farewell.end(context.now);
            gossip.begin();
            roster.tell(new RosterInput.Start());
            parts.sync(new SyncInput.Started(), context.now);
        }
        overlay.handle(input);
    }

    /** The order of leaving. News must be broadcast while the node is in the overlay: former neighbours do not pass it on. */
    private List<Runnable> leaveSteps() {
        return List.of(
                this::stopParts,
                this::awaitLastBroadcasts,
                this::announceLeave,
                this::leaveOverlay,
                this::beginFarewell);
    }

    /** Remembers the members for the hand-over, and has the parts write their last entries. */
    private void stopParts() {
        takesPart = false;
        handOver.remember(overlay.neighbours(), roster.roster().view());
        parts.sync(new SyncInput.Left(), context.now);
        gossip.handle(new GossipInput.LastWords());
        parts.tell(new PartInput.Leaving(), context.now);
    }

    private void awaitLastBroadcasts() {
        // The parts have enqueued their broadcasts by now, so these run before the next step.
    }

    private void announceLeave() {
        roster.handle(new RosterInput.Leave());
    }

    private void leaveOverlay() {
        formerNeighbours = overlay.neighbours().stream().map(Peer::node).toList();
        overlay.handle(new MembershipInput.Leave());
    }

    /** The other machines have learned by now that the neighbours are gone. */
    private void beginFarewell() {
        farewell.begin(formerNeighbours, context.now);
    }
}
