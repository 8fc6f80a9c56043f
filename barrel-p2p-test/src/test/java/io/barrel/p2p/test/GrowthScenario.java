package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.internal.state.task.RunLimit;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * A node declares many things of one kind and uses them. Then two more join, the first leaves, and one is killed.
 * Returns the counts of {@link WorkCounter} and the allocated bytes for each of these events.
 */
public final class GrowthScenario implements Callable<Map<String, Map<String, Long>>> {

    /** The key of the allocated bytes, which show the work of the JDK's collections. */
    static final String ALLOCATED = "allocated bytes";

    static final String OBSERVE = "observe";

    private static final Duration EVENT = Duration.ofSeconds(20);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The kinds of things, each with the smaller of the sizes that are compared. */
    enum Kind {
        TOPICS(10),
        LIMITED_TOPICS(10),
        JOBS(50),
        LIMITED_JOBS(50),
        WAITING_REMINDERS(300),
        ELECTIONS(50),
        LOCKS(30),
        SHARD_GROUPS(20),
        PARTITIONS(100),
        MAPS(100),
        MAP_ENTRIES(300),
        KEY_LISTENERS(100),
        CACHES(100),
        SERVICES(100),
        SUBSCRIPTIONS(100);

        final int size;

        Kind(int size) {
            this.size = size;
        }
    }

    private final Kind kind;
    private final List<String> names;
    private final Map<String, Map<String, Long>> work = new LinkedHashMap<>();

    /** The things that have worked, as the application has seen it. */
    private final Set<String> working = new HashSet<>();

    public GrowthScenario(String kind, int size) {
        this.kind = Kind.valueOf(kind);
        this.names = IntStream.range(0, size).mapToObj(Integer::toString).toList();
    }

    @Override
    public Map<String, Map<String, Long>> call() {
        try (InMemoryCluster cluster = TestCluster.builder(1).seed(7).inMemory()) {
            count("start", cluster, () -> declare(cluster.node(0).p2p()));
            Runnable useAll = () -> names.forEach(name -> use(cluster.node(0).p2p(), name));
            count("use alone", cluster, useAll);
            count("join", cluster, () -> {
                declare(cluster.add().p2p());
                declare(cluster.add().p2p());
            });
            count("use", cluster, useAll);
            assertThat(working.size()).isEqualTo(names.size());
            observe(cluster.node(0).p2p());
            count("leave", cluster, () -> leave(cluster, cluster.node(0)));
            count("kill", cluster, () -> cluster.crash(cluster.node(1)));
        }
        return work;
    }

    /** Counts a scrape of all meters, and a poll of all checks. */
    private void observe(BarrelP2p node) {
        MeterRegistry registry = new SimpleMeterRegistry();
        node.metrics().bindTo(registry);
        WorkCounter.poll();
        registry.forEachMeter(meter -> meter.measure().forEach(Measurement::getValue));
        node.problems().current();
        work.put(OBSERVE, WorkCounter.poll());
    }

    /** Stops a node as an application does. */
    static void leave(InMemoryCluster cluster, TestNode node) {
        cluster.await(node.p2p().retire().toCompletableFuture()::isDone, EVENT);
        cluster.stop(node);
    }

    private void count(String event, InMemoryCluster cluster, Runnable begin) {
        WorkCounter.poll();
        long allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();
        begin.run();
        cluster.advance(EVENT);
        long allocated = THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore;
        Map<String, Long> counts = WorkCounter.poll();
        counts.put(ALLOCATED, allocated);
        work.put(event, counts);
    }

    private void declare(BarrelP2p node) {
        Job run = occurrence -> working.add(occurrence.job());
        SchedulesClient jobs = (SchedulesClient) node.schedules();
        switch (kind) {
            case LIMITED_TOPICS -> jobs.limitRuns(new RunLimit(Set.of(), Set.copyOf(names), 1));
            case LIMITED_JOBS -> jobs.limitRuns(new RunLimit(Set.copyOf(names), Set.of(), 1));
            default -> {}
        }
        switch (kind) {
            case TOPICS, LIMITED_TOPICS ->
                names.forEach(name -> node.reminders().handle(name, run));
            case JOBS, LIMITED_JOBS -> names.forEach(name -> jobs.schedule(name, Recurrence.every(EVENT), run));
            case WAITING_REMINDERS ->
                node.reminders()
                        .handle("topic", HandlerOptions.builder().concurrency(1).build(), run);
            case ELECTIONS ->
                names.forEach(name -> node.leaders().campaign(name).listen(held -> working.add(name)));
            case SHARD_GROUPS -> names.forEach(name -> joinShards(node, name, 8));
            case PARTITIONS -> joinShards(node, "", names.size());
            case MAPS -> names.forEach(name -> map(node, name).listen((key, value) -> working.add(name)));
            case KEY_LISTENERS ->
                names.forEach(name -> map(node, "map").listen(name, (key, value) -> working.add(name)));
            case CACHES -> names.forEach(name -> listenToEvictions(node, name));
            case SERVICES ->
                names.forEach(
                        name -> node.services().register(name, Map.of(), MessageHandler.replying(Message::payload)));
            case SUBSCRIPTIONS -> names.forEach(name -> node.gossip().subscribe(name, heard -> working.add(name)));
            case LOCKS, MAP_ENTRIES -> {
                // These exist by being used.
            }
        }
    }

    private void use(BarrelP2p node, String name) {
        Reminder reminder = Reminder.in(Duration.ofSeconds(1));
        switch (kind) {
            case TOPICS, LIMITED_TOPICS -> node.reminders().schedule(name, name, reminder);
            case WAITING_REMINDERS -> node.reminders().schedule("topic", name, reminder);
            case LOCKS ->
                await(
                        name,
                        node.shedLocks()
                                .acquire(name, Duration.ofHours(1), Duration.ZERO, null)
                                .granted());
            case MAPS -> map(node, name).put("key", "value");
            case MAP_ENTRIES -> await(name, map(node, "map").put(name, "value"));
            case KEY_LISTENERS -> map(node, "map").put(name, "value");
            case CACHES -> node.evictions().evict(name, KeyHash.of("key"));
            case SERVICES -> await(name, node.services().call(name, ByteBuffer.allocate(1), EVENT));
            case SUBSCRIPTIONS -> node.gossip().publish(name, new byte[1]);
            case JOBS, LIMITED_JOBS, ELECTIONS, SHARD_GROUPS, PARTITIONS -> {
                // These work once they are declared.
            }
        }
    }

    private void await(String name, CompletionStage<?> result) {
        result.thenRun(() -> working.add(name));
    }

    private static ReplicatedMap<String, String> map(BarrelP2p node, String name) {
        return node.maps().map(name, MapFormat.TEXT, MapFormat.TEXT);
    }

    private void joinShards(BarrelP2p node, String group, int partitions) {
        ShardOptions options = ShardOptions.builder().partitions(partitions).build();
        node.shards().join("shards" + group, options, new ShardListener() {
            @Override
            public void acquired(int partition, Fence fence) {
                working.add(group.isEmpty() ? Integer.toString(partition) : group);
            }

            @Override
            public void releasing(int partition) {}

            @Override
            public void lost(int partition) {}
        });
    }

    private void listenToEvictions(BarrelP2p node, String cache) {
        node.evictions().listen(cache, new EvictionListener() {
            @Override
            public void evicted(KeyHash key) {
                working.add(cache);
            }

            @Override
            public void evictedAll() {}
        });
    }
}
