package io.barrel.p2p.test;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.test.internal.TestDirectories;
import io.barrel.p2p.test.internal.TestHost;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A cluster of complete nodes for tests, with faults that can happen between them. {@link #inMemory(int)} runs the
 * nodes under virtual time on the thread of the test, {@link #quic(int)} over real QUIC on loopback.
 *
 * <p>Nodes are named {@code n1@test}, {@code n2@test} and so on, keep their data in a temporary directory, and are
 * started when the cluster is created. {@link #awaitConnected} waits until they have found each other. {@link #close}
 * stops them and deletes what they wrote. An in-memory cluster may only be used by the thread that created it; the
 * fault methods of both kinds by one thread at a time.
 */
public abstract sealed class TestCluster implements AutoCloseable permits InMemoryCluster, QuicCluster {

    /** The default secret of a cluster. An application that joins needs the same. */
    public static final String COOKIE = "test-cluster";

    /** How long {@link #awaitConnected} waits on the cluster's clock. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);

    private static final int CONTACTS = 3;

    private static final NodeId APPLICATION = NodeId.of("app@test");

    private final ClusterBuilder settings;
    private final TestDirectories directories = TestDirectories.create();
    final TestEventLog log = new TestEventLog(this::now);
    private final List<TestNode> nodes = new ArrayList<>();
    private final List<String> contacts = new ArrayList<>();
    private int nextIndex;

    TestCluster(ClusterBuilder settings) {
        this.settings = settings;
    }

    /** A cluster of that many nodes under virtual time, with the seed of {@link ClusterBuilder#seed}. */
    public static InMemoryCluster inMemory(int nodes) {
        return builder(nodes).inMemory();
    }

    /** A cluster of that many nodes over QUIC on loopback. */
    public static QuicCluster quic(int nodes) {
        return builder(nodes).quic();
    }

    /** A builder for a cluster of that many nodes, 1 to 1,000, with further settings. */
    public static ClusterBuilder builder(int nodes) {
        return new ClusterBuilder(nodes);
    }

    /**
     * A cluster over QUIC whose first node is that of an application. The application uses this node,
     * {@code cluster.node(0).p2p()}, in place of one that it would create itself, and starts and stops it. Nodes that
     * are added join through it, with its cookie and cluster name.
     *
     * @param application configuration of that node; it is bound to loopback, whatever addresses the configuration has,
     *     and named {@code app@test} if the configuration has no name
     */
    public static QuicCluster around(BarrelP2pConfig application) {
        return QuicCluster.startAround(application);
    }

    /**
     * Does the same as {@link #around}, but under virtual time. If other threads call the node, their calls are handled
     * when the thread of the test advances the time. That thread also stops the node.
     */
    public static InMemoryCluster inMemoryAround(BarrelP2pConfig application) {
        return InMemoryCluster.startAround(application);
    }

    /** Creates the first node, which the application will start. */
    final void addApplicationNode(BarrelP2pConfig application) {
        TestHost host = newHost();
        contacts.add(host.address().toString());
        NodeId name = Objects.requireNonNullElse(application.nodeName(), APPLICATION);
        BarrelP2pConfig.Builder config = application.toBuilder().nodeName(name);
        host.configure(config);
        nodes.add(new TestNode(name, BarrelP2p.create(config.build(), host), host, log));
    }

    /** Starts the first nodes. Must be called once, when the subclass is complete. */
    final void startNodes() {
        try {
            List<TestHost> hosts = new ArrayList<>();
            for (int i = 0; i < settings.nodes(); i++) {
                TestHost host = newHost();
                hosts.add(host);
                if (i < CONTACTS) {
                    contacts.add(host.address().toString());
                }
            }
            for (TestHost host : hosts) {
                nodes.add(node(host));
            }
            nodes.forEach(this::start);
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    abstract TestHost newHost();

    /** The time since the cluster was created. */
    abstract Duration now();

    abstract void cut(TestHost from, TestHost to);

    abstract void healNetwork();

    abstract void setLoss(double share);

    /** Releases a host that is no longer needed. */
    abstract void releaseHost(TestHost host);

    abstract void closeNetwork();

    private TestNode node(TestHost host) {
        int index = nextIndex++;
        NodeId name = NodeId.of("n" + (index + 1) + "@test");
        BarrelP2pConfig.Builder config = BarrelP2pConfig.builder()
                .nodeName(name)
                .dataDir(directories.of(name))
                // A node that lists only itself would first listen for members.
                .contactNodes(contacts.equals(List.of(host.address().toString())) ? List.of() : contacts);
        settings.configure(config, index);
        host.configure(config);
        return new TestNode(name, BarrelP2p.create(config.build(), host), host, log);
    }

    private void start(TestNode node) {
        node.p2p().start();
        node.state(TestNode.State.RUNNING);
    }

    /** The seed of all randomness in this cluster. */
    public long seed() {
        return settings.seed();
    }

    /** The nodes, in the order of their names. */
    public List<TestNode> nodes() {
        return List.copyOf(nodes);
    }

    /** The node of that index; {@code n1@test} has index 0. */
    public TestNode node(int index) {
        return nodes.get(index);
    }

    /** The nodes as contacts, in the form of {@code contact-nodes}. */
    public List<String> contacts() {
        return List.copyOf(contacts);
    }

    /** The events that the nodes have published so far, in order; at most the last 100,000. */
    public List<ClusterEvent> events() {
        return log.all();
    }

    /** Starts another node. */
    public TestNode add() {
        TestNode node = node(newHost());
        nodes.add(node);
        start(node);
        return node;
    }

    /** Stops a node gracefully, removes it and deletes its data. Nodes that are added later have other names. */
    public void remove(TestNode node) {
        stop(node);
        nodes.remove(node);
        contacts.clear();
        nodes.stream().limit(CONTACTS).map(TestNode::contact).forEach(contacts::add);
        releaseHost(node.host());
        directories.delete(node.name());
    }

    /**
     * Lets time pass until a condition is true: virtual time in memory, real time over QUIC.
     *
     * @throws AssertionError if it is not true in time; the message has the state of the nodes and the seed
     */
    public final void await(BooleanSupplier condition, Duration atMost) {
        if (!waitFor(condition, atMost)) {
            throw new AssertionError("The condition did not become true within " + atMost + ". The nodes: " + nodes
                    + "; run it again with -D" + ClusterBuilder.SEED_PROPERTY + "=" + seed());
        }
    }

    abstract boolean waitFor(BooleanSupplier condition, Duration atMost);

    /** Waits until {@link #isConnected}, for at most a minute on the cluster's clock. */
    public final void awaitConnected() {
        await(throttled(this::isConnected), CONNECT_TIMEOUT);
    }

    /** Checks the condition only every 50 ms of the cluster's time, because it involves all nodes. */
    private BooleanSupplier throttled(BooleanSupplier condition) {
        Duration[] next = {now()};
        return () -> {
            if (now().compareTo(next[0]) < 0) {
                return false;
            }
            next[0] = now().plusMillis(50);
            return condition.getAsBoolean();
        };
    }

    /**
     * Whether the running nodes form one overlay: every active edge is known at both ends, and the edges connect all
     * nodes. For an application outside the cluster, only the edges of the nodes to it are known.
     */
    public final boolean isConnected() {
        Map<NodeId, Set<NodeId>> edges = new HashMap<>();
        Set<NodeId> inside = new HashSet<>();
        for (TestNode node : nodes) {
            inside.add(node.name());
            if (node.isUp()) {
                edges.put(node.name(), node.activePeers());
            }
        }
        for (Map.Entry<NodeId, Set<NodeId>> node : List.copyOf(edges.entrySet())) {
            node.getValue().stream()
                    .filter(peer -> !inside.contains(peer))
                    .forEach(peer ->
                            edges.computeIfAbsent(peer, name -> new HashSet<>()).add(node.getKey()));
        }
        return edges.isEmpty() || (isMutual(edges) && reached(edges).size() == edges.size());
    }

    private static boolean isMutual(Map<NodeId, Set<NodeId>> edges) {
        return edges.entrySet().stream()
                .allMatch(node -> node.getValue().stream()
                        .allMatch(peer -> edges.getOrDefault(peer, Set.of()).contains(node.getKey())));
    }

    private static Set<NodeId> reached(Map<NodeId, Set<NodeId>> edges) {
        Deque<NodeId> open = new ArrayDeque<>();
        open.add(edges.keySet().iterator().next());
        Set<NodeId> seen = new LinkedHashSet<>(open);
        for (NodeId node = open.poll(); node != null; node = open.poll()) {
            edges.getOrDefault(node, Set.of()).stream().filter(seen::add).forEach(open::add);
        }
        return seen;
    }

    /**
     * Creates a network partition between those nodes and all others, in both directions. They still reach each other.
     */
    public void partition(TestNode... side) {
        partition(Arrays.asList(side));
    }

    /** Creates a network partition between those nodes and all others. See {@link #partition(TestNode...)}. */
    public void partition(Collection<TestNode> side) {
        for (TestNode inside : side) {
            for (TestNode outside : nodes) {
                if (!side.contains(outside)) {
                    cut(inside, outside);
                    cut(outside, inside);
                }
            }
        }
    }

    /** Cuts off one direction: what the first node sends does not reach the second. */
    public void cut(TestNode from, TestNode to) {
        cut(from.host(), to.host());
    }

    /** Drops a share of all packets, 0 to 1, in both directions. */
    public void loss(double share) {
        setLoss(share);
    }

    /** Ends partitions, cuts and loss. Paused and crashed nodes stay as they are. */
    public void heal() {
        healNetwork();
    }

    /** Pauses the threads of a running node where they are, as SIGSTOP does. */
    public void pause(TestNode node) {
        require(node, TestNode.State.RUNNING);
        node.host().pause();
        node.state(TestNode.State.PAUSED);
    }

    /** Lets a paused node continue. */
    public void resume(TestNode node) {
        require(node, TestNode.State.PAUSED);
        node.state(TestNode.State.RUNNING);
        node.host().resume();
    }

    /**
     * Kills a node without notifying the others, as a power failure does. An application outside the cluster may be
     * notified by its transport.
     */
    public void crash(TestNode node) {
        if (node.isUp()) {
            node.state(TestNode.State.CRASHED);
            node.host().crash();
            node.p2p().stop(Duration.ZERO);
        }
    }

    /** Stops a node gracefully; a paused one continues first. */
    public void stop(TestNode node) {
        if (node.state() == TestNode.State.PAUSED) {
            resume(node);
        }
        if (node.isUp()) {
            node.p2p().stop();
            node.state(TestNode.State.STOPPED);
        }
    }

    /** Starts a stopped or crashed node again, with the same keys and pins; stops it first if it runs. */
    public void restart(TestNode node) {
        stop(node);
        node.host().revive();
        start(node);
    }

    private static void require(TestNode node, TestNode.State state) {
        if (node.state() != state) {
            throw new IllegalStateException(node.name() + " is " + node.state() + ", not " + state);
        }
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + " with seed " + seed() + " of " + nodes;
    }

    /** Stops all nodes and deletes their data. */
    @Override
    public void close() {
        try {
            heal();
            nodes.forEach(this::stop);
        } finally {
            closeNetwork();
            directories.close();
        }
    }
}
