package io.barrel.p2p.test;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.protocol.hyparview.ViewState;
import io.barrel.p2p.membership.HyParViewConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of simulated nodes, whose methods read like sentences:
 *
 * <pre>{@code
 * SimCluster cluster = SimCluster.of(1_000).seed(7).joinedThrough(first()).settle(Duration.ofSeconds(60));
 * cluster.crash(half()).settle(Duration.ofSeconds(60));
 * assertThat(cluster.connected()).isTrue();
 * }</pre>
 *
 * <p>Each node is the real membership machine. Links, time and chance are simulated, and a second run with the same
 * seed and the same calls is identical ({@link #digest}). Not safe for use by several threads.
 */
public final class SimCluster {

    private final int size;
    private long seed;
    private HyParViewConfig config = HyParViewConfig.DEFAULT;
    private SimTimes times = SimTimes.DEFAULT;
    private boolean checking;
    private boolean icmp;
    private @Nullable SimSettings settings;
    private final List<Consumer<SimPaths>> pathChanges = new ArrayList<>();
    private @Nullable SimNetwork network;

    private SimCluster(int size) {
        this.size = size;
    }

    /**
     * A cluster whose nodes are not started yet.
     *
     * @param size how many nodes, at least 1
     */
    public static SimCluster of(int size) {
        if (size < 1) {
            throw new IllegalArgumentException("a cluster has at least one node, not " + size);
        }
        return new SimCluster(size);
    }

    /** Sets the seed of the run; 0 by default. Must be called before the first node starts, like all settings. */
    public SimCluster seed(long newSeed) {
        requireNotStarted();
        seed = newSeed;
        return this;
    }

    /** The parameters of the nodes that start from now on. */
    public SimCluster config(HyParViewConfig newConfig) {
        config = newConfig;
        if (network != null) {
            network.config(newConfig);
        }
        return this;
    }

    /** Simulates full nodes, including gossip and roster, instead of HyParView only. */
    public SimCluster fullStack(SimSettings newSettings) {
        requireNotStarted();
        settings = newSettings;
        return this;
    }

    /** The protocols above HyParView. */
    public SimProtocols protocols() {
        return new SimProtocols(network());
    }

    /** How long things take in the network. */
    public SimCluster times(SimTimes newTimes) {
        requireNotStarted();
        times = newTimes;
        return this;
    }

    /** Sets the latency between nodes. By default it is random for each message, according to {@link #times}. */
    public SimCluster latency(Latency latency) {
        return changePaths(paths -> paths.latency(latency));
    }

    /**
     * Loses packets with this probability between all nodes, from now on. They are sent again, as with QUIC, so the
     * message and all that follow it on the same link arrive later. After too many repetitions the link is lost.
     *
     * @param probability from 0 to 1, 1 excluded
     */
    public SimCluster loss(double probability) {
        return changePaths(paths -> paths.loss(probability));
    }

    /** Makes messages arrive twice with this probability, from now on. QUIC never does that. */
    public SimCluster duplication(double probability) {
        return changePaths(paths -> paths.duplication(probability));
    }

    /** Makes messages overtake others with this probability, from now on. QUIC never does that. */
    public SimCluster reordering(double probability) {
        return changePaths(paths -> paths.reordering(probability));
    }

    private SimCluster changePaths(Consumer<SimPaths> change) {
        if (network == null) {
            pathChanges.add(change);
        } else {
            change.accept(network.paths());
        }
        return this;
    }

    /** Whether a crashed node's host reports its port as closed. By default it is silent, as after a power failure. */
    public SimCluster icmp(boolean on) {
        requireNotStarted();
        icmp = on;
        return this;
    }

    /** Checks the invariants of a node after each of its inputs, and throws if one is violated. For small clusters. */
    public SimCluster checking() {
        requireNotStarted();
        checking = true;
        return this;
    }

    private void requireNotStarted() {
        if (network != null) {
            throw new IllegalStateException("settings come before the first start");
        }
    }

    /** Starts all nodes, the contacts first and the others one every 10 ms. Each tries the contacts in random order. */
    public SimCluster joinedThrough(NodeSelector contacts) {
        return joinedThrough(contacts, Duration.ofMillis(10));
    }

    /** Does the same as {@link #joinedThrough(NodeSelector)}, with this time after each start. */
    public SimCluster joinedThrough(NodeSelector contacts, Duration apart) {
        contactsAre(contacts);
        network().startAll(nodes(contacts), apart.toMillis());
        return this;
    }

    /** Starts all nodes at the same moment. Each tries the contacts in random order. */
    public SimCluster startedAtOnceThrough(NodeSelector contacts) {
        return joinedThrough(contacts, Duration.ZERO);
    }

    /** From now on a node that searches for a contact tries these, without itself, in random order. */
    public SimCluster contactsAre(NodeSelector contacts) {
        network().contacts(nodes(contacts));
        return this;
    }

    /** Lets virtual time pass. */
    public SimCluster settle(Duration time) {
        network().run(time.toMillis());
        return this;
    }

    /** Starts these nodes. Those that are up keep their state and search for a contact, even if they had left. */
    public SimCluster start(NodeSelector choice) {
        return each(choice, node -> network().start(node));
    }

    /** Starts these nodes without contacts, until they are made to join. */
    public SimCluster boot(NodeSelector choice) {
        return each(choice, node -> network().boot(node));
    }

    /** These nodes crash at the same moment. */
    public SimCluster crash(NodeSelector choice) {
        return each(choice, node -> network().crash(node));
    }

    /** These nodes leave the overlay and stay up. */
    public SimCluster leave(NodeSelector choice) {
        return each(choice, node -> network().leave(node));
    }

    /** These nodes leave the overlay, and their processes end normally. */
    public SimCluster stop(NodeSelector choice) {
        return each(choice, node -> network().stop(node));
    }

    /** A node joins through a contact, as if its application had requested it. */
    public SimCluster join(int node, int contact) {
        network().join(network().node(node), network().node(contact));
        return this;
    }

    /** Separates these nodes from all others. Nodes on the same side still reach each other. */
    public SimCluster partition(NodeSelector choice) {
        return islands(choice);
    }

    /** Separates each of these groups from all other nodes. The nodes that are in no group stay together. */
    public SimCluster islands(NodeSelector... groups) {
        for (int i = 0; i < groups.length; i++) {
            network().island(nodes(groups[i]), i + 1);
        }
        return this;
    }

    /**
     * Loses packets from some nodes to others with this probability, instead of the general one.
     *
     * @param probability from 0 to 1; with 1 nothing arrives, and links between them end, even if packets in the other
     *     direction arrive
     */
    public SimCluster loss(NodeSelector from, NodeSelector to, double probability) {
        network().loss(nodes(from), nodes(to), probability);
        return this;
    }

    /** Ends partitions and the loss between some nodes; the general loss stays. */
    public SimCluster heal() {
        network().heal();
        return this;
    }

    /** Pauses these nodes, as SIGSTOP does: they do nothing, and what they receive waits. */
    public SimCluster pause(NodeSelector choice) {
        return each(choice, node -> network().pause(node));
    }

    /** Lets these nodes continue and handle what has arrived. */
    public SimCluster resume(NodeSelector choice) {
        return each(choice, node -> network().resume(node));
    }

    /** From now on these nodes need this much time for each input. */
    public SimCluster slow(NodeSelector choice, Duration each) {
        return each(choice, node -> network().slow(node, Math.toIntExact(each.toMillis())));
    }

    /** Replaces each link with this probability: messages in flight are lost, and neither end is notified. */
    public SimCluster replaceLinks(double probability) {
        network().replaceLinks(probability);
        return this;
    }

    private SimCluster each(NodeSelector choice, Consumer<SimNode> action) {
        nodes(choice).forEach(action);
        return this;
    }

    private List<SimNode> nodes(NodeSelector choice) {
        return choice.of(this).stream().map(index -> network().node(index)).toList();
    }

    /** How many nodes there are, up or not. */
    public int size() {
        return size;
    }

    /** Whether a node is up. */
    public boolean isUp(int index) {
        return network().node(index).isUp();
    }

    /** Whether a node is up and has left on request. */
    public boolean hasLeft(int index) {
        HyParView machine = network().node(index).machine();
        return machine != null && machine.hasLeft();
    }

    /** The nodes that are up. */
    public List<Integer> up() {
        List<Integer> up = new ArrayList<>();
        for (SimNode node : network().nodes()) {
            if (node.isUp()) {
                up.add(node.index());
            }
        }
        return up;
    }

    List<Integer> anyUp(int count) {
        List<Integer> up = up();
        Collections.shuffle(up, new Random(network().random().nextLong()));
        return List.copyOf(up.subList(0, Math.min(count, up.size())));
    }

    /** Whether all nodes that are up and have not left reach each other over edges that both sides have. */
    public boolean connected() {
        return components().size() <= 1;
    }

    /** The current overlay: nodes that are up and have not left, and their active views. */
    public OverlayGraph overlay() {
        return check().graph();
    }

    /** The round-trip time between two nodes, in milliseconds; the same throughout a run. */
    public double rtt(int one, int other) {
        return network().paths().rtt(one, other);
    }

    /** The zone of a node in the {@link Latency} of the cluster. */
    public int zone(int index) {
        return network().paths().zone(index);
    }

    /** The sizes of the connected parts of the overlay, largest first; only one if the overlay is connected. */
    public List<Integer> components() {
        return overlay().components();
    }

    /** Whether every edge is known to both sides and leads to a node that is up. */
    public boolean symmetric() {
        return oneWayEdges().isEmpty();
    }

    /** Edges that only one side has, as {@code a -> b}. */
    public List<String> oneWayEdges() {
        return check().oneWayEdges();
    }

    /**
     * Edges that only one side has, and still has a minute later. Until then a shuffle has used each edge, and so
     * ended those whose other side never learned of them. Lets that minute pass.
     */
    public List<String> lastingOneWayEdges() {
        List<String> before = oneWayEdges();
        if (before.isEmpty()) {
            return before;
        }
        settle(Duration.ofMinutes(1));
        before.retainAll(oneWayEdges());
        return before;
    }

    /** The sizes of the active views of the nodes that are up and have not left. */
    public IntSummaryStatistics activeSizes() {
        return check().sizes(HyParView::activeCount);
    }

    /** The sizes of the passive views of these nodes. */
    public IntSummaryStatistics passiveSizes() {
        return check().sizes(machine -> machine.views().passive().size());
    }

    /** The views of a node that is up. */
    public ViewState views(int index) {
        HyParView machine = network().node(index).machine();
        if (machine == null) {
            throw new IllegalStateException("node " + index + " is not up");
        }
        return machine.views();
    }

    /** Whether a node is up and has another in its active view. */
    public boolean hasActive(int index, int peer) {
        return network().node(index).hasActive(network().node(peer).id());
    }

    /** How many {@code PeerDown} events of this reason all nodes published. */
    public int downs(DownReason reason) {
        return network().downs(reason);
    }

    /** A number computed from all inputs of all nodes in their order: equal runs have equal digests. */
    public long digest() {
        return network().digest();
    }

    /** Virtual milliseconds since the cluster was made. */
    public long now() {
        return network().now();
    }

    /** Inputs handled by all nodes. */
    public long handled() {
        return network().handled();
    }

    /** The state of the run in one line, for the message of a failed test. */
    public String summary() {
        return "seed " + seed + ", " + up().size() + " of " + size + " up at "
                + network().now() + " ms, islands "
                + components() + ", one-way " + oneWayEdges() + ", active " + activeSizes() + ", passive "
                + passiveSizes();
    }

    private OverlayCheck check() {
        return new OverlayCheck(network(), config);
    }

    private SimNetwork network() {
        if (network == null) {
            SimNetwork running = new SimNetwork(size, seed, config, times, settings);
            running.icmp(icmp);
            network = running;
            pathChanges.forEach(change -> change.accept(running.paths()));
            if (checking) {
                running.observe(check()::invariants);
            }
            return running;
        }
        return network;
    }
}
