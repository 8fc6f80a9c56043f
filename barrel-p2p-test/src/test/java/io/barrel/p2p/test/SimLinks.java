package io.barrel.p2p.test;

import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.node.SeedResults;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput.Loss;
import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The links of all nodes: how they are dialled, carry messages, are lost, become idle and end. The two ends notice a
 * loss at different times.
 */
final class SimLinks {

    /** From a keep-alive to a closed port until the link ends. */
    private static final int CLOSED_PORT_MILLIS = 125;

    /** The longest time between two keep-alives. */
    private static final int KEEP_ALIVE_MILLIS = 750;

    private final SimNetwork network;
    private final SimPaths paths;
    private final SimTimes times;
    private final SimRelays relays;

    SimLinks(SimNetwork network, SimPaths paths, SimTimes times) {
        this.network = network;
        this.paths = paths;
        this.times = times;
        this.relays = new SimRelays(network, this, paths);
    }

    /** Links over other nodes. */
    SimRelays relays() {
        return relays;
    }

    /** Sends on the control stream. Tests may repeat or reorder messages there, which QUIC never does. */
    void send(SimNode from, NodeId to, ProtocolMessage message) {
        send(from, to, message, false);
    }

    /** Sends on a data lane, where messages always keep their order, because the protocols there need it. */
    void sendInOrder(SimNode from, NodeId to, ProtocolMessage message) {
        send(from, to, message, true);
    }

    private void send(SimNode from, NodeId to, ProtocolMessage message, boolean inOrder) {
        SimLink link = from.link(to);
        if (link == null || link.isCut() || link.isMute(from)) {
            return;
        }
        SimNode receiver = link.other(from);
        link.used(from, network.now());
        if (link.route(from) != null) {
            relays.send(link, from, message);
            return;
        }
        network.traffic().sent(message);
        long delay = paths.delay(from, receiver);
        long late = paths.retransmitDelay(from, receiver);
        if (late > times.detectionMax()) {
            lose(link);
            return;
        }
        long time = network.now() + delay + late;
        if (inOrder) {
            deliver(link, receiver, message, link.arrival(receiver, time));
            return;
        }
        if (paths.reorders()) {
            deliver(link, receiver, message, time + late + paths.delay(from, receiver));
        } else {
            deliver(link, receiver, message, link.arrival(receiver, time));
        }
        if (paths.duplicates()) {
            deliver(link, receiver, message, time + paths.delay(from, receiver));
        }
    }

    private void deliver(SimLink link, SimNode receiver, ProtocolMessage message, long time) {
        int epoch = link.epoch();
        network.at(time, () -> {
            if (!link.isCut() && link.epoch() == epoch) {
                network.dispatch(receiver, () -> receive(link, receiver, message));
            }
        });
    }

    void receive(SimLink link, SimNode receiver, ProtocolMessage message) {
        SimNode from = link.other(receiver);
        if (receiver.link(from.id()) == link) {
            link.used(receiver, network.now());
            network.received(receiver, from, message);
        }
    }

    void connect(SimNode node, Peer peer) {
        SimNode to = network.find(peer.node());
        if (to == null) {
            network.after(dialTimeout(), () -> network.dispatch(node, () -> connectFailed(node, peer.node())));
        } else if (node.link(peer.node()) != null) {
            network.after(0, () -> network.dispatch(node, () -> report(node, to)));
        } else if (node.beginDial(peer.node())) {
            int incarnation = node.incarnation();
            dial(node, to, () -> {
                if (node.isUp(incarnation)) {
                    node.endDial(to.id());
                    report(node, to);
                }
            });
        }
    }

    /** Reports the result of a Connect: a link, whichever node dialled it, or none. */
    private void report(SimNode node, SimNode to) {
        if (node.link(to.id()) != null) {
            network.linked(node, to);
        } else {
            connectFailed(node, to.id());
        }
    }

    void connectFailed(SimNode node, NodeId to) {
        SimNode other = network.find(to);
        if (other != null && other.isResponsive() && clocksDiffer(node, other)) {
            network.connectFailed(node, to, true);
            network.input(node, new MembershipInput.TrackLost(other.peer()));
        } else {
            network.connectFailed(node, to, node.revocations().isNodeRevoked(to));
        }
    }

    /** Joins the overlay through the first contact that can be linked to. */
    void seek(SimNode node, List<SimNode> choice, int next, boolean requested) {
        int incarnation = node.incarnation();
        if (next >= choice.size()) {
            network.after(10, node, () -> {
                network.input(node, new MembershipInput.NoContact());
                network.input(node, failureOf(node, choice, ContactSearchResult.NO_CONTACT));
            });
            return;
        }
        SimNode contact = choice.get(next);
        SimLink before = node.link(contact.id());
        dial(node, contact, () -> {
            if (!node.isUp(incarnation)) {
                return;
            }
            if (node.link(contact.id()) == null) {
                seek(node, choice, next + 1, requested);
                return;
            }
            if (node.link(contact.id()) != before) {
                network.linked(node, contact);
            }
            joinThrough(node, contact, requested);
        });
    }

    private NodeInput.ContactsTried failureOf(SimNode node, List<SimNode> contacts, ContactSearchResult ifNone) {
        List<String> refusing = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        for (SimNode contact : contacts) {
            boolean refuses = contact.isResponsive() && paths.canConnect(node, contact) && clocksDiffer(node, contact);
            (refuses ? refusing : silent).add(contact.id().value());
        }
        return new NodeInput.ContactsTried(
                contacts.isEmpty() ? ifNone : ContactSearchResult.UNANSWERED,
                refusing.size(),
                new SeedResults(silent, refusing, !network.contactsOf(node).isEmpty(), false, false));
    }

    private void joinThrough(SimNode node, SimNode contact, boolean requested) {
        node.markReached(contact.id());
        network.input(node, new MembershipInput.ContactReached(contact.peer(), requested));
    }

    /** Joins through the first contact that was never reached and is not known. Reports nothing if there is none. */
    void joinThroughUnknownSeed(SimNode node, List<SimNode> choice) {
        for (SimNode contact : choice) {
            if (!node.knowsContact(contact.id())) {
                int incarnation = node.incarnation();
                dial(node, contact, () -> {
                    if (node.isUp(incarnation) && node.link(contact.id()) != null) {
                        network.linked(node, contact);
                        joinThrough(node, contact, false);
                    }
                });
                return;
            }
        }
    }

    /** Dials all unknown contacts at once, as a real node nearly does, and joins through one that answers. */
    void dialUnknownSeeds(SimNode node, List<SimNode> choice) {
        NodeMachine machine = node.nodeMachine();
        List<SimNode> unknown = choice.stream()
                .filter(contact ->
                        machine != null && !machine.roster().isAlive(contact.id()) && !node.knowsContact(contact.id()))
                .toList();
        List<SimNode> answering = unknown.stream()
                .filter(contact ->
                        contact.isResponsive() && paths.canConnect(node, contact) && !clocksDiffer(node, contact))
                .toList();
        if (!answering.isEmpty()) {
            joinThroughUnknownSeed(node, answering);
            return;
        }
        network.after(
                unknown.isEmpty() ? 10 : dialTimeout(),
                node,
                () -> network.input(node, failureOf(node, unknown, ContactSearchResult.UNANSWERED)));
    }

    /** Links to a contact that answers, without joining through it. */
    void connectToSeed(SimNode node, List<SimNode> choice, List<Peer> except) {
        int incarnation = node.incarnation();
        List<SimNode> others = choice.stream()
                .filter(contact -> !except.contains(contact.peer()))
                .toList();
        SimNode contact = others.stream()
                .filter(other -> other.isResponsive() && paths.canConnect(node, other) && !clocksDiffer(node, other))
                .findFirst()
                .orElse(null);
        Runnable report = () -> {
            if (node.isUp(incarnation)) {
                boolean linked = contact != null && node.link(contact.id()) != null;
                if (contact != null && linked) {
                    network.linked(node, contact);
                }
                network.input(node, new NodeInput.ContactFound(contact != null && linked ? contact.peer() : null));
            }
        };
        if (contact == null) {
            network.after(others.isEmpty() ? 10 : dialTimeout(), () -> network.dispatch(node, report));
        } else {
            dial(node, contact, report);
        }
    }

    /** A dial takes three round trips and leads to a link, or takes longer and leads to none. */
    private void dial(SimNode node, SimNode to, Runnable then) {
        int pauses = node.inbox().pauses();
        long due = transitMillis(node, to) + transitMillis(to, node) + transitMillis(node, to);
        network.after(due, node, () -> {
            if (node.inbox().pauses() != pauses) {
                dial(node, to, then); // This node was paused in the meantime, so the peer's answer is too old.
                return;
            }
            if (node.link(to.id()) == null
                    && to.isResponsive()
                    && paths.canConnect(node, to)
                    && !refuses(node, to)
                    && due < times.dialTimeoutMax()) {
                establish(node, to);
            }
            if (node.link(to.id()) != null) {
                then.run();
            } else {
                network.after(dialTimeout(), () -> network.dispatch(node, then));
            }
        });
    }

    /** Whether the handshake of two nodes fails, because one has revoked the other or their clocks differ. */
    boolean refuses(SimNode one, SimNode other) {
        boolean skewed = clocksDiffer(one, other);
        network.clocksRead(one, other, !skewed);
        return skewed
                || one.revocations().isNodeRevoked(other.id())
                || other.revocations().isNodeRevoked(one.id());
    }

    private static boolean clocksDiffer(SimNode one, SimNode other) {
        return Math.abs(one.clockAhead() - other.clockAhead()) > SimSettings.MAX_CLOCK_DIFFERENCE;
    }

    /** A node continues with another incarnation, and replaces its links to nodes that accept its clock. */
    void renew(SimNode node) {
        for (SimLink link : node.links()) {
            SimNode other = link.other(node);
            network.after(3 * paths.delay(node, other), () -> {
                if (node.link(other.id()) == link && !link.isCut() && !clocksDiffer(node, other)) {
                    network.dispatch(other, () -> network.relinked(other, node));
                }
            });
        }
    }

    /** One node has revoked another, and ends the link to it. */
    void closeRevoked(SimNode node, NodeId revoked) {
        SimLink link = node.link(revoked);
        if (link != null && node.revocations().isNodeRevoked(revoked)) {
            node.detach(link);
            network.after(0, () -> network.dispatch(node, () -> network.unlinked(node, revoked, Loss.REJECTED)));
            close(link, link.other(node), Loss.REJECTED);
        }
    }

    private long transitMillis(SimNode from, SimNode to) {
        return paths.delay(from, to) + paths.retransmitDelay(from, to);
    }

    long dialTimeout() {
        return network.between(times.dialTimeoutMin(), times.dialTimeoutMax());
    }

    private void establish(SimNode node, SimNode to) {
        SimLink link = new SimLink(node, to, network.now());
        node.attach(link);
        SimLink stale = to.attach(link);
        boolean fresh = true;
        if (stale != null) {
            stale.cut();
            fresh = !stale.isOf(node, node.incarnation());
            if (fresh) {
                network.dispatch(to, () -> network.restarted(to, node));
            } else {
                network.dispatch(to, () -> network.relinked(to, node));
            }
        }
        if (fresh) {
            long arrival = link.arrival(to, network.now() + paths.delay(node, to));
            network.at(
                    arrival,
                    () -> network.dispatch(to, () -> {
                        if (to.link(node.id()) == link) {
                            network.linked(to, node);
                        }
                    }));
        }
        network.after(times.idle(), () -> checkIdle(link));
    }

    private void checkIdle(SimLink link) {
        SimNode one = link.dialler();
        SimNode two = link.listener();
        if (link.isCut() || one.link(two.id()) != link || two.link(one.id()) != link) {
            return;
        }
        boolean kept = one.hasActive(two.id()) || two.hasActive(one.id());
        for (SimNode end : List.of(one, two)) {
            if (!kept && end.isResponsive() && network.now() - link.lastUsed(end) >= times.idle()) {
                closeIdle(link, end);
                return;
            }
        }
        network.after(times.idle(), () -> checkIdle(link));
    }

    void closeIdle(SimLink link, SimNode end) {
        SimNode other = link.other(end);
        end.detach(link);
        network.dispatch(end, () -> network.unlinked(end, other.id(), Loss.IDLE));
        close(link, other, Loss.IDLE);
    }

    /** Links to a node to find out whether it is alive. Closes the link again unless it is lasting or needed. */
    void probe(SimNode node, NodeId peer, boolean lasting) {
        SimNode to = network.find(peer);
        int incarnation = node.incarnation();
        Runnable ended = () -> {
            if (node.isUp(incarnation)) {
                onProbed(node, peer, lasting);
            }
        };
        if (to == null) {
            network.after(dialTimeout(), () -> network.dispatch(node, ended));
        } else if (node.link(peer) != null) {
            // A link that is cut does not answer a ping, and has ended by then.
            boolean cut = Objects.requireNonNull(node.link(peer)).isCut();
            network.after(cut ? times.detectionMax() : 0, () -> network.dispatch(node, ended));
        } else {
            dial(node, to, ended);
        }
    }

    private void onProbed(SimNode node, NodeId peer, boolean lasting) {
        SimLink link = node.link(peer);
        if (link != null) {
            network.linked(node, link.other(node));
        }
        network.probed(node, peer, link != null);
        if (link != null && !lasting && node.link(peer) == link && !node.hasActive(peer)) {
            closeIdle(link, node);
        }
    }

    /** One end closed the link normally. The other learns of it after the messages that were sent before. */
    void close(SimLink link, SimNode other, Loss loss) {
        long arrival = link.arrival(other, network.now() + paths.delay(link.other(other), other));
        network.at(arrival, () -> {
            link.cut();
            network.dispatch(other, () -> notice(link, other, loss));
        });
    }

    /** A link is lost from now on. Its ends notice at different times. */
    void lose(SimLink link) {
        link.cut();
        for (SimNode end : List.of(link.dialler(), link.listener())) {
            network.after(detection(), () -> network.dispatch(end, () -> notice(link, end, Loss.FAILED)));
        }
    }

    /** One end has crashed, and its host reports the port as closed. The other end notices with its next keep-alive. */
    void closePort(SimLink link, SimNode crashed) {
        SimNode end = link.other(crashed);
        link.closePort();
        network.after(
                network.between(0, KEEP_ALIVE_MILLIS), () -> network.dispatch(end, () -> ping(end, crashed.id())));
    }

    /** A node sends a keep-alive. Only a direct link to a neighbour probes the port when that is late. */
    void ping(SimNode node, NodeId peer) {
        SimLink link = node.link(peer);
        if (link == null || !link.isPortClosed() || link.route(node) != null || !node.hasActive(peer)) {
            return;
        }
        SimNode other = link.other(node);
        network.after(
                CLOSED_PORT_MILLIS,
                () -> network.dispatch(node, () -> {
                    if (!other.isUp() && paths.canConnect(node, other) && node.detach(link)) {
                        network.portClosed(node, peer);
                    }
                }));
    }

    /** What one end sends is lost from now on. The other end notices the silence and closes the link. */
    void mute(SimLink link, SimNode sender) {
        SimNode otherEnd = link.other(sender);
        link.mute(sender);
        network.after(
                detection(),
                () -> network.dispatch(otherEnd, () -> {
                    if (notice(link, otherEnd, Loss.FAILED)) {
                        close(link, sender, Loss.FAILED);
                    }
                }));
    }

    /** One end is paused. The other notices the silence, unless it is paused too; the paused one notices later. */
    void watchSilence(SimLink link, SimNode stopped) {
        SimNode watcher = link.other(stopped);
        int pauses = stopped.inbox().pauses();
        network.after(detection(), () -> {
            boolean silent = stopped.inbox().isPaused() && stopped.inbox().pauses() == pauses;
            if (silent && watcher.isResponsive() && !link.isCut()) {
                link.cut();
                network.dispatch(watcher, () -> notice(link, watcher, Loss.FAILED));
            }
        });
    }

    /** An end notices that its link has ended; false if it had noticed before. */
    boolean notice(SimLink link, SimNode end, Loss loss) {
        boolean had = end.detach(link);
        if (had) {
            network.unlinked(end, link.other(end).id(), loss);
        }
        return had;
    }

    private long detection() {
        return network.between(times.detectionMin(), times.detectionMax());
    }

    /** Replaces each link with this probability. Messages in flight are lost; the ends learn of the new link. */
    void replaceSome(List<SimNode> nodes, double probability) {
        for (SimNode node : nodes) {
            for (SimLink link : node.links()) {
                if (link.dialler() == node && network.random().nextDouble() < probability) {
                    link.replace();
                    network.relinked(node, link.other(node));
                    network.relinked(link.other(node), node);
                }
            }
        }
    }
}
