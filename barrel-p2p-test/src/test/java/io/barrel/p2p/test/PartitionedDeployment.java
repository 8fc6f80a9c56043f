package io.barrel.p2p.test;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.engine.ProblemConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.testsupport.database.MemoryDatabase;
import io.barrel.testsupport.database.MemoryRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Nodes in virtual time that each have a job, a reminder listener, an election and shards, with or without a database.
 * A reminder is due every second. The {@link WorkTimeline} has who did what.
 */
final class PartitionedDeployment implements AutoCloseable {

    static final String ELECTION = "rollup";
    static final String TOPIC = "orders";
    static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final int SHARDS = 4;
    private static final Duration STEP = Duration.ofMillis(100);

    final MemoryDatabase database = new MemoryDatabase();
    final MemoryLeases leases = new MemoryLeases(database);
    final WorkTimeline timeline = new WorkTimeline();
    final InMemoryCluster cluster;

    /** The settings of the nodes that start from now on. */
    PartitionPolicy policy = PartitionPolicy.CONSISTENCY;

    Scope scope = Scope.NONE;
    boolean alwaysLeased;

    private final boolean withDatabase;
    private final Map<TestNode, Member> members = new HashMap<>();
    private final List<MemoryRegistry> registries = new ArrayList<>();
    private final List<TestNode> byIndex = new ArrayList<>();
    private List<String> contacts = List.of();
    private long remindedAt;

    private record Member(int index, Scope scope, ShardGroup shards) {}

    /** Begins without nodes. */
    PartitionedDeployment(long seed, boolean withDatabase) {
        this.withDatabase = withDatabase;
        this.cluster =
                TestCluster.builder(1).seed(seed).configure(this::configure).inMemory();
        database.wallMillis = cluster.clock()::millis;
        cluster.remove(cluster.node(0));
    }

    private void configure(BarrelP2pConfig.Builder node, int ofCluster) {
        if (ofCluster == 0) {
            return;
        }
        int index = ofCluster - 1;
        node.contactNodes(contacts)
                .with(scope)
                .with(ProblemConfig.acknowledging(List.of("name_conflict")))
                .with(ClaimConfig.builder().duringPartition(policy).build());
        if (withDatabase) {
            SharedStoreConfig store = new SharedStoreConfig(
                    () -> database.of(index),
                    DatabaseCluster.RECONCILE_PERIOD,
                    () -> new SharedStoreConfig.Policy(null, true),
                    new SharedStoreView());
            MemoryRegistry registry = new MemoryRegistry(
                    database, index, store.view(), () -> index < byIndex.size() && isSynchronized(byIndex.get(index)));
            registries.add(registry);
            node.with(store)
                    .discovery(List.of(registry))
                    .with(LeaseConfig.builder()
                            .arbiter(leases.of(index))
                            .withDatabase(true)
                            .always(alwaysLeased)
                            .build());
        }
    }

    private static boolean isSynchronized(TestNode node) {
        return node.p2p().synchronization().status().isSynchronized();
    }

    /** Starts that many nodes one after the other, and lets the work spread. */
    List<TestNode> start(int count) {
        List<TestNode> started = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            started.add(start(node -> {}));
        }
        advance(10);
        return started;
    }

    /** Starts a node with an empty disk and waits until it is ready. {@code first} runs before it sends anything. */
    TestNode start(Consumer<TestNode> first) {
        contacts = withDatabase
                ? List.of()
                : running().stream().map(TestNode::contact).toList();
        TestNode node = cluster.add();
        byIndex.add(node);
        first.accept(node);
        String prefix = scope.name().orElse("");
        node.p2p()
                .schedules()
                .schedule(
                        "tick",
                        Recurrence.every(Duration.ofSeconds(1)),
                        JobOptions.builder().build(),
                        tick -> timeline.ran(prefix + "job", tick.scheduledFor(), node, now()));
        node.p2p().reminders().handle(TOPIC, due -> timeline.ran("reminder", due.job(), node, now()));
        node.p2p().leaders().campaign(ELECTION);
        ShardOptions options = ShardOptions.builder().partitions(SHARDS).build();
        ShardGroup shards = node.p2p().shards().join("boxes", options, new ShardListener() {
            @Override
            public void acquired(int partition, Fence fence) {}

            @Override
            public void releasing(int partition) {}

            @Override
            public void lost(int partition) {}
        });
        members.put(node, new Member(byIndex.size() - 1, scope, shards));
        for (long end = now() + PATIENCE.toMillis(); !isSynchronized(node) && now() < end; ) {
            step();
        }
        return node;
    }

    List<TestNode> running() {
        return cluster.nodes().stream()
                .filter(node -> node.state() == TestNode.State.RUNNING)
                .toList();
    }

    /** The running nodes but those. */
    List<TestNode> others(TestNode... except) {
        return running().stream()
                .filter(node -> !List.of(except).contains(node))
                .toList();
    }

    /** The node that holds the lease of the scope. */
    TestNode holder() {
        return running().stream()
                .filter(node -> leases.isHolder("scope", node))
                .findFirst()
                .orElseThrow();
    }

    List<TestNode> leaders() {
        return running().stream()
                .filter(node -> node.p2p().leaders().isLeader(ELECTION))
                .toList();
    }

    /** Makes the database unreachable for those nodes, and reachable for the others. */
    void cutDatabase(Predicate<TestNode> which) {
        database.unreachable = index -> index < byIndex.size() && which.test(byIndex.get(index));
    }

    /** Kills a node, and deletes its disk. */
    void kill(TestNode node) {
        cluster.crash(node);
        cluster.remove(node);
    }

    long now() {
        return cluster.now().toMillis();
    }

    void advance(double seconds) {
        for (long end = now() + (long) (seconds * 1_000); now() < end; ) {
            step();
        }
    }

    private void step() {
        List<TestNode> running = running();
        if (now() - remindedAt >= 1_000 && !running.isEmpty()) {
            remindedAt = now();
            remind(running.get((int) (now() / 1_000 % running.size())));
        }
        cluster.advance(STEP);
        for (TestNode node : running) {
            Member member = members.get(node);
            if (member != null) {
                String prefix = member.scope().name().orElse("");
                if (node.p2p().leaders().isLeader(ELECTION)) {
                    timeline.holds(prefix + "leader", node, now());
                }
                member.shards().held().forEach(shard -> timeline.holds(prefix + "shard " + shard, node, now()));
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a write that fails is not acknowledged
    private void remind(TestNode node) {
        String name = "order-" + now();
        node.p2p()
                .reminders()
                .schedule(TOPIC, name, Reminder.in(Duration.ofSeconds(10)))
                .thenRun(() -> timeline.acknowledged(name, now() + 10_000));
    }

    /** The codes of the problems that a node reports. */
    static List<String> problems(TestNode node) {
        return node.p2p().problems().current().stream()
                .map(problem -> problem.code().id())
                .toList();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
