package io.barrel.p2p.test;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput.Loss;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The discrete-event simulator: nodes, links and virtual time. Events run one at a time, ordered by time and then by
 * insertion. All randomness comes from one seed, so a run can be repeated. For one thread.
 */
final class SimNetwork {

    /** When virtual time begins. The value does not matter, but it must be fixed so that runs can be repeated. */
    private static final long EPOCH = 1_767_225_600_000L;

    /** How long a node that stops waits at most for others to know that it leaves, as in production. */
    private static final long LEAVE_TIMEOUT_MILLIS = 1_000;

    /** How long its hand-over may take. */
    private static final long HAND_OVER_TIMEOUT_MILLIS = 20_000;

    private final SplittableRandom random;
    private final SimEventQueue queue = new SimEventQueue();
    private final List<SimNode> nodes = new ArrayList<>();
    private final Map<NodeId, SimNode> byId = new HashMap<>();
    private final RunDigest digest = new RunDigest();
    private List<SimNode> contacts = List.of();
    private Consumer<SimNode> observer = node -> {};
    private final SimTraffic traffic = new SimTraffic();
    private final SimPaths paths;
    private final SimLinks links;
    private final SimMachines machines;
    private final Map<Integer, SimDisk> disks = new HashMap<>();
    private final Map<DownReason, Integer> downs = new EnumMap<>(DownReason.class);
    private SimProtocols.Listener listener = new SimProtocols.Listener() {};
    private SimMessages.Listener messageListener = new SimMessages.Listener() {};
    private long now;
    private long skipped;
    private long handled;
    private int round;
    private boolean icmp;

    /** Nodes run only HyParView if there are no settings for the other protocols. */
    SimNetwork(int size, long seed, HyParViewConfig config, SimTimes times, @Nullable SimSettings settings) {
        this.random = new SplittableRandom(seed);
        this.paths = new SimPaths(size, seed, times, random);
        this.links = new SimLinks(this, paths, times);
        this.machines = new SimMachines(this, links, config, settings);
        for (int i = 0; i < size; i++) {
            Peer peer = new Peer(NodeId.of("n" + i + "@sim"), new PeerAddress("sim", 1 + i % 65_535));
            SimNode node = new SimNode(i, peer, random.split());
            nodes.add(node);
            byId.put(peer.node(), node);
        }
    }

    /** Sets the contacts that a node tries, without itself, in random order. */
    void contacts(List<SimNode> choice) {
        contacts = List.copyOf(choice);
    }

    List<SimNode> contactsOf(SimNode node) {
        List<SimNode> others = new ArrayList<>(node.contactsOr(contacts));
        others.remove(node);
        Collections.shuffle(others, new Random(random.nextLong()));
        return others;
    }

    void applyStartRule() {
        machines.applyStartRule();
    }

    /** Whether the host of a crashed node reports its port as closed. */
    void icmp(boolean on) {
        icmp = on;
    }

    /** Called after each input of a node. */
    void observe(Consumer<SimNode> afterInput) {
        observer = afterInput;
    }

    /** Called for events, deliveries and refusals of nodes that run all protocols. */
    void listen(SimProtocols.Listener newListener) {
        listener = newListener;
    }

    void listen(SimMessages.Listener newListener) {
        messageListener = newListener;
    }

    SimProtocols.Listener listener() {
        return listener;
    }

    SimMessages.Listener messageListener() {
        return messageListener;
    }

    /** The disk of a node, which outlives its processes. */
    SimDisk disk(SimNode node) {
        return disks.computeIfAbsent(node.index(), index -> new SimDisk(this, node));
    }

    /** The messages that nodes have sent. */
    SimTraffic traffic() {
        return traffic;
    }

    List<SimNode> nodes() {
        return nodes;
    }

    SimNode node(int index) {
        return nodes.get(index);
    }

    SplittableRandom random() {
        return random;
    }

    long now() {
        return now;
    }

    /** The monotonic clock of a node. */
    long now(SimNode node) {
        return now + node.monotonicAhead();
    }

    /** Sets the parameters of the nodes that start from now on. */
    void config(HyParViewConfig config) {
        machines.config(config);
    }

    /** Limits the heap for maps and reminders of the nodes that start from now on. */
    void dataBytes(long bytes) {
        machines.dataBytes(bytes);
    }

    long digest() {
        return digest.value();
    }

    /** Inputs handled by all nodes. */
    long handled() {
        return handled;
    }

    int downs(DownReason reason) {
        return downs.getOrDefault(reason, 0);
    }

    void count(NodeEvent event) {
        if (event instanceof PeerDown down) {
            downs.merge(down.reason(), 1, Integer::sum);
        }
    }

    /** Lets time pass. */
    void run(long millis) {
        long end = now + millis;
        while (!queue.isEmpty() && queue.nextTime() <= end) {
            now = queue.nextTime();
            queue.take().run();
        }
        now = end;
    }

    void after(long millis, Runnable event) {
        queue.add(now + millis, event);
    }

    /** Dispatches an event to a node after some time, unless its present process has ended by then. */
    void after(long millis, SimNode node, Runnable event) {
        int incarnation = node.incarnation();
        after(
                millis,
                () -> dispatch(node, () -> {
                    if (node.isUp(incarnation)) {
                        event.run();
                    }
                }));
    }

    void at(long time, Runnable event) {
        queue.add(time, event);
    }

    @Nullable
    SimNode find(NodeId id) {
        return byId.get(id);
    }

    SimPaths paths() {
        return paths;
    }

    /** Starts all nodes, beginning with these, and lets the time pass that this takes. */
    void startAll(List<SimNode> firsts, long apart) {
        List<SimNode> order = new ArrayList<>(new LinkedHashSet<>(firsts));
        nodes.stream().filter(node -> !firsts.contains(node)).forEach(order::add);
        long delay = 0;
        for (SimNode node : order) {
            after(delay, () -> start(node));
            delay += apart;
        }
        run(delay);
    }

    /** Starts a node that is not up, without its memory. A node that is up and has left takes part again. */
    void start(SimNode node) {
        boot(node);
        dispatch(node, () -> input(node, new MembershipInput.Start()));
    }

    /** Starts a node that does not search for contacts or take part before it is made to join. */
    void boot(SimNode node) {
        if (!node.isUp()) {
            machines.boot(node);
        }
    }

    /** The wall-clock time, in milliseconds since 1970. */
    long wall() {
        return EPOCH + skipped + now;
    }

    /** Sets all wall clocks forward. Timers and the monotonic clock are not affected. */
    void skip(long millis) {
        skipped += millis;
    }

    /** The time of a node's clock. */
    long wall(SimNode node) {
        return wall() + node.clockAhead();
    }

    /** Two nodes exchanged their times in a handshake. Skipped if no clock was set, as in most runs. */
    void clocksRead(SimNode one, SimNode other, boolean proven) {
        if (skipped != 0 || one.clockAhead() != 0 || other.clockAhead() != 0) {
            input(one, new NodeInput.ClockRead(other.id(), wall(other), proven));
            input(other, new NodeInput.ClockRead(one.id(), wall(one), proven));
        }
    }

    /** A node crashes. */
    void crash(SimNode node) {
        List<SimLink> ends = node.links();
        node.terminate();
        ends.forEach(links::lose);
        if (icmp) {
            ends.forEach(link -> links.closePort(link, node));
        }
    }

    /** A node leaves. When enough others know of it, or a second later, it hands its entries over and ends normally. */
    void stop(SimNode node) {
        node.stopAfterLeave();
        leave(node);
        int incarnation = node.incarnation();
        after(LEAVE_TIMEOUT_MILLIS, () -> dispatch(node, () -> handOver(node, incarnation)));
    }

    /** Enough others know that the node leaves. */
    void onLeaveAcknowledged(SimNode node) {
        int incarnation = node.incarnation();
        if (node.isStopping()) {
            after(0, () -> dispatch(node, () -> handOver(node, incarnation)));
        }
    }

    private void handOver(SimNode node, int incarnation) {
        if (node.isUp(incarnation) && node.tryBeginHandOver()) {
            if (node.nodeMachine() == null) {
                end(node, incarnation);
            } else {
                input(node, new NodeInput.HandOver(HAND_OVER_TIMEOUT_MILLIS));
            }
        }
    }

    /** The hand-over of a node has ended. It writes what waits for its disk, and ends. */
    void onHandedOver(SimNode node) {
        int incarnation = node.incarnation();
        after(0, node, () -> {
            disk(node).close();
            end(node, incarnation);
        });
    }

    private void end(SimNode node, int incarnation) {
        if (node.isUp(incarnation)) {
            List<SimLink> ends = node.links();
            node.terminate();
            ends.forEach(link -> links.close(link, link.other(node), Loss.PEER_STOPPED));
        }
    }

    void leave(SimNode node) {
        dispatch(node, () -> input(node, new MembershipInput.Leave()));
    }

    /** Separates nodes from those with another number. */
    void island(List<SimNode> island, int number) {
        island.forEach(node -> paths.island(node, number));
        loseUnreachable(island);
    }

    /** Loses packets from some nodes to others with this probability. If all are lost, links between them end. */
    void loss(List<SimNode> from, List<SimNode> to, double probability) {
        paths.loss(from, to, probability);
        loseUnreachable(from);
    }

    private void loseUnreachable(List<SimNode> among) {
        for (SimNode node : among) {
            for (SimLink link : node.links()) {
                SimNode other = link.other(node);
                boolean there = paths.isReachable(node, other);
                boolean back = paths.isReachable(other, node);
                if (!there && !back) {
                    links.lose(link);
                } else if (!there && !link.isMute(node)) {
                    links.mute(link, node);
                }
            }
        }
    }

    void heal() {
        paths.heal();
    }

    /** Pauses a node (SIGSTOP): it does nothing, and what arrives waits. Its peers notice at different times. */
    void pause(SimNode node) {
        if (node.isResponsive()) {
            node.inbox().pause();
            node.links().forEach(link -> links.watchSilence(link, node));
        }
    }

    /** Suspends the machine of a node: like a pause, but what arrives is lost. */
    void suspend(SimNode node) {
        node.inbox().pause();
        node.links().forEach(links::lose);
    }

    /** Lets a node continue (SIGCONT): it handles what waits, and then learns which links have ended. */
    void resume(SimNode node) {
        if (!node.isUp() || !node.inbox().isPaused()) {
            return;
        }
        node.inbox().resume();
        for (SimLink link : node.links()) {
            if (link.isCut()) {
                node.inbox().add(() -> links.notice(link, node, Loss.FAILED));
            } else if (link.other(node).inbox().isPaused()) {
                links.watchSilence(link, link.other(node));
            }
        }
        drain(node);
    }

    /** From now on the node needs that long for each input. What arrives meanwhile waits. */
    void slow(SimNode node, int millis) {
        node.inbox().processingMillis(millis);
    }

    void replaceLinks(double probability) {
        links.replaceSome(nodes, probability);
    }

    /** Dispatches an event to a node: it runs now, or when the node is neither paused nor busy. */
    void dispatch(SimNode node, Runnable event) {
        if (node.inbox().isFree(now)) {
            event.run();
        } else {
            node.inbox().add(event);
            scheduleDrain(node);
        }
    }

    private void scheduleDrain(SimNode node) {
        if (node.inbox().startsDraining()) {
            queue.add(Math.max(now, node.inbox().busyUntil()), () -> drain(node));
        }
    }

    private void drain(SimNode node) {
        node.inbox().drain(now);
        scheduleDrain(node);
    }

    void input(SimNode node, MembershipInput input) {
        HyParView machine = node.machine();
        if (node.nodeMachine() != null) {
            input(node, new NodeInput.OfMembership(input));
        } else if (machine != null) {
            handling(node);
            digest.add(now, node.index(), input);
            machine.handle(input, now(node));
            observer.accept(node);
        }
    }

    /** Does nothing if the node is down or runs only HyParView. */
    void input(SimNode node, ProtocolInput input) {
        NodeMachine machine = node.nodeMachine();
        if (machine != null) {
            handling(node);
            digest.add(now, node.index(), input);
            machine.handle(input, now(node));
            machine.onHandled(now(node) + node.inbox().processingMillis());
            observer.accept(node);
        }
    }

    private void handling(SimNode node) {
        node.inbox().onHandling(now);
        handled++;
    }

    /** How many hops the broadcast has made that is being handled. */
    int hops() {
        return round + 1;
    }

    void received(SimNode node, SimNode from, ProtocolMessage message) {
        round = round(message);
        if (node.nodeMachine() != null) {
            input(node, new NodeInput.Received(from.peer(), message));
        } else if (message instanceof MembershipMessage membershipMessage) {
            input(node, new MembershipInput.Received(from.peer(), membershipMessage));
        }
    }

    /** The number of hops of a broadcast; for any other message, that of the last broadcast. */
    private int round(ProtocolMessage message) {
        return message instanceof GossipFrame frame && frame.message() instanceof GossipMessage.Push push
                ? push.round()
                : round;
    }

    void linked(SimNode node, SimNode to) {
        if (node.nodeMachine() != null) {
            input(node, new NodeInput.Linked(to.peer(), to.announcedIncarnation(), route(node, to)));
        } else {
            input(node, new MembershipInput.LinkUp(to.peer()));
        }
    }

    private static @Nullable Route route(SimNode node, SimNode to) {
        SimLink link = node.link(to.id());
        return link == null ? null : link.route(node);
    }

    void relinked(SimNode node, SimNode to) {
        input(node, new NodeInput.Relinked(to.id(), to.announcedIncarnation(), route(node, to), true));
    }

    void portClosed(SimNode node, NodeId peer) {
        unlinked(node, new NodeInput.Unlinked(peer, Loss.FAILED, false, true));
    }

    void restarted(SimNode node, SimNode to) {
        unlinked(node, new NodeInput.Unlinked(to.id(), Loss.FAILED, true, false));
    }

    void unlinked(SimNode node, NodeId peer, Loss loss) {
        unlinked(node, new NodeInput.Unlinked(peer, loss, false, false));
    }

    private void unlinked(SimNode node, NodeInput.Unlinked unlinked) {
        if (node.nodeMachine() != null) {
            input(node, unlinked);
        } else {
            input(node, new MembershipInput.LinkLost(unlinked.peer(), unlinked.loss()));
        }
    }

    void connectFailed(SimNode node, NodeId peer, boolean refused) {
        if (node.nodeMachine() != null) {
            input(node, new NodeInput.ConnectFailed(peer, refused, "no way in the simulation"));
        } else {
            input(node, new MembershipInput.ConnectFailed(peer, refused));
        }
    }

    void probed(SimNode node, NodeId peer, boolean reached) {
        input(node, new NodeInput.ProbeEnded(peer, reached));
    }

    /** Joins through one contact, as if the application had requested it. */
    void join(SimNode node, SimNode contact) {
        links.seek(node, List.of(contact), 0, true);
    }

    long between(int min, int max) {
        return random.nextInt(min, max);
    }
}
