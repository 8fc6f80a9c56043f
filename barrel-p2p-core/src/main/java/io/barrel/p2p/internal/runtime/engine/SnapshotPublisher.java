package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.runtime.join.ContactResults;
import io.barrel.p2p.internal.runtime.join.JoinCoordinator;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Publishes immutable snapshots of the overlay, which any thread may read, and then the events that led to them. The
 * loop writes the snapshots to volatile fields; all other state is confined to it, or guards itself.
 */
final class SnapshotPublisher {

    private final NodeContext context;
    private final NodeMachine machine;
    private final LinkTable links;
    private final JoinCoordinator contacts;
    private final BooleanSupplier awaitsMembers;
    private final MembershipEventLog log;
    private final LostMembers lost;
    private final List<NodeEvent> emitted = new ArrayList<>();
    private final InitialSyncTracker initialSync = new InitialSyncTracker();
    private final DepartureTracker losses = new DepartureTracker();
    private final LastNeighbourProbe lastNeighbour;
    /** How many members had left when the state was last computed. */
    private int left;

    private volatile NodeSnapshot state;
    private volatile GossipStatus gossip = GossipStatus.NONE;

    SnapshotPublisher(
            NodeContext context,
            NodeMachine machine,
            LinkTable links,
            JoinCoordinator contacts,
            BooleanSupplier awaitsMembers,
            Consumer<NodeInput> inputs) {
        this.context = context;
        this.machine = machine;
        this.links = links;
        this.contacts = contacts;
        this.awaitsMembers = awaitsMembers;
        this.log = new MembershipEventLog(
                context.settings.self().node(),
                context.revocations.cluster(),
                context.loop,
                () -> machine.roster().view().count(MemberStatus.ALIVE));
        this.lastNeighbour = new LastNeighbourProbe(context.loop, peer -> {
            losses.onPortClosed(peer);
            inputs.accept(new NodeInput.LastNeighbourEnded());
            publishViews();
        });
        this.lost = new LostMembers(machine.roster().view());
        context.problems.check(() -> lost.problems(context.loop.now()));
        this.state = NodeSnapshot.initial(context.loop.now());
    }

    /** The current broadcast tree. Any thread. */
    GossipStatus gossip() {
        return gossip;
    }

    /** The current state. Any thread. */
    NodeSnapshot state() {
        return state;
    }

    /** The time of the wall clock, as it is set now, at a time of the loop's clock. Any thread. */
    Instant wallTime(long loopMillis) {
        return context.runtime.clock().instant().minusMillis(context.loop.now() - loopMillis);
    }

    /** The results of the contacts tried last. Any thread. */
    JoinAttempts attempts() {
        ContactResults tried = contacts.attempts();
        // A fixed list names a seed node whether or not other nodes run.
        boolean first = contacts.wasListedAlone() && !context.discovery.isConclusive();
        return new JoinAttempts(tried.known(), tried.refused(), tried.reasons(), first);
    }

    /** Whether the node has just started and does not know the members yet. Any thread. */
    boolean isCatchingUp() {
        return initialSync.isPending(context.transport.statistics().bytesReceived() > 0, context.loop.now());
    }

    /** The current views. Any thread. */
    Views views() {
        return state.views(
                context.settings.membership(),
                context.loop.now(),
                context.runtime.clock().instant());
    }

    /** This node dials a peer. */
    void onDial() {
        initialSync.onDial(context.loop.now());
    }

    /** The link to a peer has ended because its port is closed. */
    void onPortClosed(NodeId peer) {
        losses.onPortClosed(peer);
    }

    /** Adds an event that is published after the next state. */
    void add(NodeEvent event) {
        emitted.add(event);
        if (event instanceof PeerDown down) {
            losses.onPeerDown(down);
            lastNeighbour.onPeerDown(down.node());
        } else if (event instanceof PeerUp up) {
            losses.onPeerUp(up.node());
        }
    }

    /** Publishes the new state, and then the events. */
    void publishViews() {
        updateSnapshot();
        contacts.onStateChange(state.isSeekingNeighbour(), state::isActive, this::views);
        publish();
    }

    /** As {@link #publishViews}, if neither views nor links have changed. */
    void publishEvents() {
        if (machine.roster().view().count(MemberStatus.LEFT) != left) {
            // A member that has left may be a peer whose link ended before it could announce its leave.
            publishViews();
        } else {
            publish();
        }
    }

    private void updateSnapshot() {
        left = machine.roster().view().count(MemberStatus.LEFT);
        state = state.next(
                machine.membership().views(),
                links.links(),
                machine.membership().hasLeft(),
                losses.departed(this::hasLeft),
                contacts.known(),
                context.loop.now());
        lastNeighbour.onState(state);
    }

    private void publish() {
        gossip = machine.gossip().status();
        if (state.node() == NodeState.ALONE && awaitsMembers.getAsBoolean()) {
            // The members get as much time to dial this node as a contact gets to respond.
            onDial();
        } else if (!initialSync.isDone()) {
            initialSync.onStateChange(state.node(), machine.hasCompletedSync(), context.loop.now());
        }
        if (emitted.isEmpty()) {
            return;
        }
        List<NodeEvent> events = List.copyOf(emitted);
        emitted.clear();
        log.report(events);
        for (NodeEvent event : events) {
            context.shared.statistics.count(event);
            lost.onEvent(event, context.loop.now());
            if (event instanceof MemberDown down) {
                context.handshakes.onPeerStopped(down.node());
            }
            context.events.publish(event);
        }
    }

    private boolean hasLeft(NodeId node) {
        return machine.roster()
                .view()
                .member(node)
                .filter(member -> member.status() == MemberStatus.LEFT)
                .isPresent();
    }
}
