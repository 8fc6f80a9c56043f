package io.barrel.p2p.engine;

import io.barrel.p2p.contacts.OverlayContacts;
import io.barrel.p2p.contacts.TriedContacts;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.gossip.GossipStatus;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.node.NodeMachine;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Publishes immutable snapshots of the overlay, which any thread may read, and then the events that led to them. On
 * the loop.
 */
final class OverlayDisplay {

    private final NodeContext context;
    private final NodeMachine machine;
    private final LinkTable links;
    private final OverlayContacts contacts;
    private final EventLog log;
    private final List<NodeEvent> emitted = new ArrayList<>();
    private final FirstComparison comparison = new FirstComparison();
    private final PeerLosses losses = new PeerLosses();
    /** How many members had left when the state was last computed. */
    private int left;

    private volatile OverlayState state;
    private volatile GossipStatus gossip = GossipStatus.NONE;

    OverlayDisplay(NodeContext context, NodeMachine machine, LinkTable links, OverlayContacts contacts) {
        this.context = context;
        this.machine = machine;
        this.links = links;
        this.contacts = contacts;
        this.log = new EventLog(
                context.settings.self().node(),
                context.revocations.cluster(),
                context.loop,
                () -> machine.roster().view().count(MemberStatus.ALIVE));
        this.state = OverlayState.initial(context.loop.now());
    }

    /** The current broadcast tree. Any thread. */
    GossipStatus gossip() {
        return gossip;
    }

    /** The current state. Any thread. */
    OverlayState state() {
        return state;
    }

    /** The time of the wall clock, as it is set now, at a time of the loop's clock. Any thread. */
    Instant wallTime(long loopMillis) {
        return context.runtime.clock().instant().minusMillis(context.loop.now() - loopMillis);
    }

    /** The results of the contacts tried last. Any thread. */
    JoinAttempts attempts() {
        TriedContacts tried = contacts.attempts();
        return new JoinAttempts(tried.known(), tried.refused(), tried.reasons());
    }

    /** Whether the node has just started and does not know the members yet. Any thread. */
    boolean isCatchingUp() {
        return comparison.isAwaited(context.transport.statistics().bytesReceived() > 0, context.loop.now());
    }

    /** The current views. Any thread. */
    Views views() {
        return state.views(
                context.settings.membership(),
                context.loop.now(),
                context.runtime.clock().instant());
    }

    /** The node dials another one. */
    void dialling() {
        comparison.dialling(context.loop.now());
    }

    /** Adds an event that is published after the next state. */
    void add(NodeEvent event) {
        emitted.add(event);
        if (event instanceof PeerDown down) {
            losses.down(down);
        } else if (event instanceof PeerUp up) {
            losses.up(up.node());
        }
    }

    /** Publishes the new state, and then the events. */
    void show() {
        advance();
        contacts.follow(state.isApart(), state.departed() > 0, state::isActive, this::views);
        publish();
    }

    /** As {@link #show}, if neither views nor links have changed. */
    void tell() {
        if (machine.roster().view().count(MemberStatus.LEFT) != left) {
            // One of them may be a peer whose link ended before it could say that it leaves.
            show();
        } else {
            publish();
        }
    }

    private void advance() {
        left = machine.roster().view().count(MemberStatus.LEFT);
        state = state.next(
                machine.membership().views(),
                links.links(),
                machine.membership().left(),
                losses.departed(this::hasLeft),
                contacts.known(),
                context.loop.now());
    }

    private void publish() {
        gossip = machine.gossip().status();
        if (!comparison.isOver()) {
            comparison.follow(state.node(), machine.hasCompared(), context.loop.now());
        }
        if (emitted.isEmpty()) {
            return;
        }
        List<NodeEvent> events = List.copyOf(emitted);
        emitted.clear();
        log.tell(events);
        for (NodeEvent event : events) {
            context.shared.statistics.count(event);
            if (event instanceof MemberDown down) {
                context.handshakes.peerEnded(down.node());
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
