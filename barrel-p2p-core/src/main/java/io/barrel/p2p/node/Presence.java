package io.barrel.p2p.node;

import io.barrel.p2p.gossip.GossipInput;
import io.barrel.p2p.membership.MembershipInput;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.SyncInput;
import io.barrel.p2p.roster.RosterInput;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Whether a node takes part in its cluster. It joins and leaves with all its protocols. */
final class Presence {

    private final NodeOverlay overlay;
    private final NodeGossip gossip;
    private final NodeRoster roster;
    private final ReplicatedParts parts;
    private final Farewell farewell;
    private final HandOver handOver;
    private final Consumer<Runnable> steps;
    private final LongSupplier clock;
    private boolean takesPart;

    /**
     * Creates it for a node that does not take part yet.
     *
     * @param steps takes what must be done next
     * @param clock the time of the current input
     */
    Presence(
            NodeOverlay overlay,
            NodeGossip gossip,
            NodeRoster roster,
            ReplicatedParts parts,
            Farewell farewell,
            HandOver handOver,
            Consumer<Runnable> steps,
            LongSupplier clock) {
        this.overlay = overlay;
        this.gossip = gossip;
        this.roster = roster;
        this.parts = parts;
        this.farewell = farewell;
        this.handOver = handOver;
        this.steps = steps;
        this.clock = clock;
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
            // The roster must broadcast the news before the overlay leaves, because former neighbours do not pass it
            // on.
            takesPart = false;
            handOver.remember(overlay.neighbours(), roster.roster().view());
            parts.sync(new SyncInput.Left(), clock.getAsLong());
            gossip.handle(new GossipInput.LastWords());
            parts.tell(new PartInput.Leaving(), clock.getAsLong());
            // The parts must broadcast their last entries before the roster announces that this node leaves.
            steps.accept(() -> steps.accept(() -> {
                roster.handle(new RosterInput.Leave());
                steps.accept(() -> leave(input));
            }));
            return;
        }
        if (leaves) {
            farewell.repeat();
        }
        if (begins && !takesPart) {
            takesPart = true;
            farewell.end(clock.getAsLong());
            gossip.begin();
            roster.tell(new RosterInput.Start());
            parts.sync(new SyncInput.Started(), clock.getAsLong());
        }
        overlay.handle(input);
    }

    private void leave(MembershipInput input) {
        List<NodeId> neighbours = overlay.neighbours().stream().map(Peer::node).toList();
        overlay.handle(input);
        // After the other machines have learned that the neighbours are gone.
        steps.accept(() -> farewell.begin(neighbours, clock.getAsLong()));
    }
}
