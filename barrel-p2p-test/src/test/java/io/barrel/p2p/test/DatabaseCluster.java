package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.AdoptionConfig;
import io.barrel.p2p.engine.MemoryConfig;
import io.barrel.p2p.internal.io.disk.IncidentFile;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.internal.runtime.engine.HeapSize;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.test.internal.memory.MemoryStore;
import io.barrel.testsupport.database.MemoryDatabase;
import io.barrel.testsupport.database.MemoryRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** An in-memory cluster whose nodes share a {@link MemoryDatabase}. It begins with one node that does not use it. */
final class DatabaseCluster implements AutoCloseable {

    static final Duration RECONCILE_PERIOD = Duration.ofMinutes(2);
    static final Duration PATIENCE = Duration.ofMinutes(2);

    final MemoryDatabase database = new MemoryDatabase();
    final InMemoryCluster nodes;

    private final Map<Integer, SharedStoreView> views = new HashMap<>();
    private final Map<TestNode, Integer> indexes = new HashMap<>();
    private List<String> contacts = List.of();
    MemoryConfig memory = MemoryConfig.DEFAULT;
    AdoptionConfig adoption = AdoptionConfig.of("");
    long heap = Runtime.getRuntime().maxMemory();

    SharedStoreConfig.Policy policy = new SharedStoreConfig.Policy(null, true);
    private boolean withDatabase;
    private int lastIndex;

    private final Map<Integer, MemoryRegistry> registries = new HashMap<>();
    private final Map<Integer, TestNode> byIndex = new HashMap<>();
    private @Nullable Registration registration;

    /** The settings of a node that finds its peers in a registry. */
    private record Registration(MemoryDatabase database, String cookie) {}

    DatabaseCluster(long seed, Duration tombstoneRetention) {
        ReplicaConfig replica =
                ReplicaConfig.builder().tombstoneRetention(tombstoneRetention).build();
        this.nodes = TestCluster.builder(1)
                .seed(seed)
                .configure((node, index) -> {
                    lastIndex = index;
                    node.replica(replica).contactNodes(contacts).with(memory).with(new HeapSize(heap));
                    if (registration != null) {
                        register(node, index, registration);
                    } else if (withDatabase) {
                        node.with(store(database, index));
                    }
                })
                .inMemory();
        database.wallMillis = nodes.clock()::millis;
    }

    private SharedStoreConfig store(MemoryDatabase tables, int index) {
        SharedStoreConfig config =
                new SharedStoreConfig(() -> tables.of(index), RECONCILE_PERIOD, () -> policy, new SharedStoreView());
        views.put(index, config.view());
        return config;
    }

    private void register(BarrelP2pConfig.Builder node, int index, Registration settings) {
        SharedStoreConfig store = store(settings.database(), index);
        MemoryRegistry registry = new MemoryRegistry(
                settings.database(),
                index,
                store.view(),
                () -> byIndex.containsKey(index)
                        && byIndex.get(index).p2p().synchronization().status().isSynchronized());
        registries.put(index, registry);
        node.with(store)
                .with(adoption)
                .discovery(List.of(registry))
                .auth(AuthConfig.builder().cookie(Cookie.of(settings.cookie())).build());
    }

    /** Starts a node with an empty disk, and does not wait for it. */
    TestNode start(boolean usesDatabase) {
        withDatabase = usesDatabase;
        registration = null;
        contacts = nodes.nodes().stream().map(TestNode::contact).toList();
        return add();
    }

    /** Starts a node with an empty disk that has no contacts but the registry of a database, and does not wait. */
    TestNode startRegistered(MemoryDatabase tables, String cookie) {
        registration = new Registration(tables, cookie);
        contacts = List.of();
        return add();
    }

    private TestNode add() {
        TestNode node = nodes.add();
        indexes.put(node, lastIndex);
        byIndex.put(lastIndex, node);
        return node;
    }

    /** Starts a registered node again as a new process, with its disk, and does not wait for it. */
    void restartRegistered(TestNode node) {
        nodes.stop(node);
        Objects.requireNonNull(registries.get(index(node))).onNewProcess();
        nodes.restart(node);
    }

    /** Starts a node with an empty disk, and waits until it is ready. */
    TestNode ready(boolean usesDatabase) {
        TestNode node = start(usesDatabase);
        awaitReady(node);
        return node;
    }

    void awaitReady(TestNode node) {
        nodes.advanceUntil(() -> node.p2p().synchronization().status().hasBeenSynchronized(), PATIENCE);
    }

    /** Replaces the nodes one by one, as a rolling update does. */
    List<TestNode> roll(boolean usesDatabase) {
        for (TestNode old : List.copyOf(nodes.nodes())) {
            ready(usesDatabase);
            nodes.remove(old);
        }
        return List.copyOf(nodes.nodes());
    }

    /** Kills a node, and deletes its disk. */
    void kill(TestNode node) {
        nodes.crash(node);
        nodes.remove(node);
    }

    void killAll() {
        List<TestNode> all = List.copyOf(nodes.nodes());
        all.stream().filter(TestNode::isUp).forEach(nodes::crash);
        all.forEach(nodes::remove);
    }

    int index(TestNode node) {
        return Objects.requireNonNull(indexes.get(node));
    }

    SharedStoreView view(TestNode node) {
        return Objects.requireNonNull(views.get(index(node)));
    }

    static ReplicatedMap<String, String> map(TestNode node) {
        return node.p2p().maps().map("settings", MapFormat.TEXT, MapFormat.TEXT);
    }

    static Map<String, String> content(TestNode node) {
        return map(node).snapshot();
    }

    /** All entries that a node has set aside on its disk. */
    static List<ReplicaEntry> setAside(TestNode node) {
        MemoryStore disk = (MemoryStore) node.host().store(Path.of(""));
        return disk.setAside().stream().flatMap(file -> file.entries().stream()).toList();
    }

    static List<String> incidents(TestNode node) {
        return IncidentFile.in(node.p2p().node().orElseThrow().dataDir()).read();
    }

    /** Waits for a write, and returns why it failed; null if it was acknowledged. */
    Throwable failure(CompletionStage<?> write) {
        CompletableFuture<Throwable> result = new CompletableFuture<>();
        write.whenComplete((done, failure) ->
                result.complete(failure instanceof CompletionException ? failure.getCause() : failure));
        nodes.advanceUntil(result::isDone, PATIENCE);
        return result.join();
    }

    void acknowledge(CompletionStage<?> write) {
        assertThat(failure(write)).isNull();
    }

    @Override
    public void close() {
        nodes.close();
    }
}
