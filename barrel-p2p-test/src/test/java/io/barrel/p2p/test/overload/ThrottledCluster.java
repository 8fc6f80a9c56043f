package io.barrel.p2p.test.overload;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.test.internal.TestDirectories;
import io.barrel.p2p.test.internal.memory.Cores;
import io.barrel.p2p.test.internal.memory.Coroutine;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.test.internal.memory.Processor;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Whole nodes in virtual time, each with a share of a core, and an outside record of what they should know. The nodes
 * have the view sizes that the manual recommends. Up to a hundred of them, evenly spread, also offer a service, run a
 * job and are candidates of an election.
 */
final class ThrottledCluster implements AutoCloseable {

    private static final String ELECTION = "election";

    private static final int SEEDS = 3;
    private static final int MAX_WORKERS = 100;
    private static final String SERVICE = "service";
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    /** One start of a node. The candidacy is null unless the node is a worker. */
    record Node(
            NodeId name,
            BarrelP2p p2p,
            MemoryHost host,
            Processor processor,
            ReplicatedMap<String, String> map,
            @Nullable Candidacy candidacy) {

        boolean isLeader() {
            return candidacy != null && candidacy.leadership().isPresent();
        }

        boolean isBackingOff() {
            MeterRegistry meters = new SimpleMeterRegistry();
            p2p.metrics().bindTo(meters);
            return meters.get("barrel.p2p.node.backoff").gauge().value() == 1;
        }

        boolean isSynchronized() {
            return p2p.synchronization().status().isSynchronized();
        }
    }

    private final int size;
    private final Cores cores;
    private final long startGapMillis;
    private final HyParViewConfig views;
    private final TestDirectories directories = TestDirectories.create();
    private final MemoryNetwork network;
    private final VirtualTime time;

    private final List<Node> started = new ArrayList<>();
    private final Map<NodeId, Node> live = new LinkedHashMap<>();
    private final List<CompletableFuture<Void>> stops = new ArrayList<>();
    private final Set<String> acknowledged = new HashSet<>();
    private final Set<NodeId> suspected = new HashSet<>();
    private final Set<NodeId> markedDead = new HashSet<>();
    private final Map<DialCause, Integer> dials = new EnumMap<>(DialCause.class);

    private double share = 1;

    private ThrottledCluster(int size, int cores, HyParViewConfig views, long seed) {
        this.size = size;
        this.cores = new Cores(cores);
        this.startGapMillis = cores < size ? 1_000 : 50;
        this.views = views;
        this.network = new MemoryNetwork(seed);
        this.time = network.time();
        network.latency(0, 1);
        network.enableIcmp(false);
        network.observeDials(dial -> dials.merge(DialCause.ofCurrentDial(), 1, Integer::sum));
    }

    /** A cluster without nodes yet, whose nodes have their shares of a core to themselves. */
    static ThrottledCluster ofPods(int size, long seed) {
        HyParViewConfig views = size <= 50 ? HyParViewConfig.DEFAULT : size <= 200 ? views(6, 40) : views(7, 60);
        return new ThrottledCluster(size, Integer.MAX_VALUE, views, seed);
    }

    /** A cluster without nodes yet, whose nodes share two cores. */
    static ThrottledCluster onTwoCores(int size, long seed) {
        return new ThrottledCluster(size, 2, views(6, 40), seed);
    }

    private static HyParViewConfig views(int active, int passive) {
        return HyParViewConfig.builder().activeSize(active).passiveSize(passive).build();
    }

    /** Starts the nodes that are missing, with a whole core for each node, and lets the cluster come to rest. */
    void fill() {
        setShare(1);
        awaitStops();
        start(size - live.size(), Duration.ofMillis(startGapMillis));
        if (!await(this::isSettled, Duration.ofMinutes(5))) {
            throw new AssertionError("The cluster of " + size + " nodes has not formed");
        }
        time.advance(Duration.ofSeconds(8));
    }

    int size() {
        return size;
    }

    long now() {
        return time.now();
    }

    /** The nodes that run and do not stop, the oldest first. */
    List<Node> live() {
        return List.copyOf(live.values());
    }

    /** Gives each node, present or future, at most that share of a core. */
    void setShare(double share) {
        this.share = share;
        started.forEach(node -> node.processor().setShare(share));
    }

    /** Starts nodes, which join through the same three seed nodes: the newest that run, or else the first of them. */
    List<Node> start(int count, Duration gap) {
        int first = started.size();
        List<Node> running = live();
        List<String> seeds = new ArrayList<>();
        for (int i = 0; i < SEEDS; i++) {
            PeerAddress seed = running.isEmpty()
                    ? address(first + i)
                    : running.get(Math.max(0, running.size() - 1 - i)).host().address();
            seeds.add(seed.toString());
        }
        for (int i = 0; i < count; i++) {
            start(first + i, seeds);
            time.advance(gap);
        }
        return List.copyOf(started.subList(first, started.size()));
    }

    private static PeerAddress address(int index) {
        return new PeerAddress("10.0." + index / 250 + "." + (1 + index % 250), 9_100);
    }

    private void start(int index, List<String> seeds) {
        NodeId name = NodeId.of("n" + index + "@sim");
        MemoryHost host = network.host(address(index));
        Processor processor = new Processor(time, cores, share);
        host.setProcessor(processor);
        BarrelP2pConfig.Builder config = BarrelP2pConfig.builder()
                .nodeName(name)
                .dataDir(directories.of(name))
                .auth(AuthConfig.builder().cookie(Cookie.of("overload")).build())
                .membership(views)
                .contactNodes(seeds);
        host.configure(config);
        BarrelP2p p2p = BarrelP2p.create(config.build(), host);
        p2p.subscribe(MemberSuspected.class, event -> record(suspected, name, event.node()));
        p2p.subscribe(MemberDown.class, event -> record(markedDead, name, event.node()));
        Candidacy candidacy = index % Math.max(1, size / MAX_WORKERS) == 0 ? addWork(p2p) : null;
        Node node =
                new Node(name, p2p, host, processor, p2p.maps().map("map", MapFormat.TEXT, MapFormat.TEXT), candidacy);
        started.add(node);
        live.put(name, node);
        p2p.start();
    }

    private static Candidacy addWork(BarrelP2p p2p) {
        p2p.services().register(SERVICE, Map.of(), MessageHandler.replying(message -> ByteBuffer.allocate(0)));
        p2p.schedules().schedule("job", Recurrence.every(Duration.ofSeconds(2)), run -> {});
        return p2p.leaders().campaign(ELECTION);
    }

    private void record(Set<NodeId> verdicts, NodeId observer, NodeId subject) {
        if (live.containsKey(observer) && live.containsKey(subject)) {
            verdicts.add(subject);
        }
    }

    /** Begins to stop nodes at once, as the starter does. Each of them first writes an entry. */
    void stop(List<Node> nodes) {
        for (Node node : nodes) {
            live.remove(node.name());
            stops.add(Coroutine.launch(time, () -> {
                String key = node.name().value();
                if (node.isSynchronized() && succeeds(node.map().put(key, "").toCompletableFuture())) {
                    acknowledged.add(key);
                }
                succeeds(node.p2p().retire().toCompletableFuture());
                succeeds(node.p2p().leave().toCompletableFuture());
                node.p2p().stop();
            }));
        }
    }

    private boolean succeeds(CompletableFuture<?> call) {
        return time.advanceUntil(call::isDone, Duration.ofSeconds(30)) && !call.isCompletedExceptionally();
    }

    /** Lets time pass until the nodes that stop have stopped. */
    void awaitStops() {
        time.advanceUntil(() -> stops.stream().allMatch(CompletableFuture::isDone), Duration.ofMinutes(3));
        stops.forEach(stop -> stop.getNow(null));
    }

    /** Sets how long each packet takes. */
    void setLatency(Duration oneWay) {
        network.latency(oneWay.toMillis(), oneWay.toMillis());
    }

    /** From now on all nodes run for only 20 ms at a time, as if their applications used up a CPU limit. */
    void stutter() {
        started.forEach(node -> node.host().pause());
        time.after(130, () -> started.forEach(node -> node.host().resume()));
        time.after(150, this::stutter);
    }

    /** From now on each node pauses for that long, on average once in a period. */
    void collectGarbage(Duration pause, Duration period, long seed) {
        Random random = new Random(seed);
        started.forEach(node -> collectGarbage(node.host(), pause.toMillis(), period.toMillis(), random));
    }

    private void collectGarbage(MemoryHost host, long pause, long period, Random random) {
        time.after((period - pause) / 2 + random.nextLong(period - pause), () -> {
            host.pause();
            time.after(pause, () -> {
                host.resume();
                collectGarbage(host, pause, period, random);
            });
        });
    }

    /** Cuts nodes off from all others, in both directions. They no longer count as live. */
    void partition(List<Node> side) {
        side.forEach(node -> live.remove(node.name()));
        for (Node inside : side) {
            for (Node outside : live.values()) {
                network.cut(inside.host(), outside.host());
                network.cut(outside.host(), inside.host());
            }
        }
    }

    /** Drops what the other nodes send to these, as a one-way firewall does. They no longer count as live. */
    void dropPacketsTo(List<Node> nodes) {
        nodes.forEach(node -> live.remove(node.name()));
        nodes.forEach(node -> live.values().forEach(other -> network.cut(other.host(), node.host())));
    }

    /** Kills nodes, whose hosts then report their ports as closed. */
    void kill(List<Node> nodes) {
        for (Node node : nodes) {
            live.remove(node.name());
            node.host().crash();
        }
    }

    void advance(Duration duration) {
        time.advance(duration);
    }

    /** Lets time pass until a condition is true, which is checked twice a second. */
    boolean await(BooleanSupplier condition, Duration atMost) {
        long end = now() + atMost.toMillis();
        while (!condition.getAsBoolean()) {
            if (now() >= end) {
                return false;
            }
            time.advance(CHECK_INTERVAL);
        }
        return true;
    }

    /**
     * Whether there is one leader, and each live node is synchronized and knows exactly the live nodes, their services
     * and all acknowledged entries.
     */
    boolean isSettled() {
        List<Node> nodes = live();
        long workers = nodes.stream().filter(node -> node.candidacy() != null).count();
        return nodes.stream().filter(Node::isLeader).count() == 1
                && nodes.stream()
                        .allMatch(node -> node.p2p().roster().count(MemberStatus.ALIVE) == nodes.size()
                                && node.p2p().roster().count(MemberStatus.SUSPECT) == 0
                                && node.isSynchronized()
                                && node.p2p().services().lookup(SERVICE).size() == workers)
                && missingEntries() == 0;
    }

    /** How many acknowledged entries some live node lacks. */
    long missingEntries() {
        return acknowledged.stream()
                .filter(key -> live.values().stream()
                        .anyMatch(node -> node.map().get(key).isEmpty()))
                .count();
    }

    /** Forgets the suspicions, deaths and dials so far. */
    void resetRecord() {
        suspected.clear();
        markedDead.clear();
        dials.clear();
    }

    /** How many live nodes another live node has suspected. */
    int suspected() {
        return suspected.size();
    }

    /** How many live nodes another live node has marked dead. */
    int markedDead() {
        return markedDead.size();
    }

    Map<DialCause, Integer> dials() {
        return new EnumMap<>(dials);
    }

    /** The CPU time that all nodes have used. */
    double cpuSeconds() {
        return started.stream().mapToLong(node -> node.processor().usedMicros()).sum() / 1e6;
    }

    /** How many datagrams all nodes have sent. */
    long datagrams() {
        return started.stream().mapToLong(node -> node.processor().datagrams()).sum();
    }

    @Override
    public void close() {
        started.forEach(node -> node.host().crash());
        awaitStops();
        started.forEach(node -> node.p2p().stop(Duration.ZERO));
        directories.close();
    }
}
