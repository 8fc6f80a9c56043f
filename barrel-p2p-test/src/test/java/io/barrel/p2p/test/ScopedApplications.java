package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.cache.EvictionListener;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.engine.ProblemConfig;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applications in one cluster each with a job, an election, shards and a cache called "cleanup", and their record. */
final class ScopedApplications implements AutoCloseable {

    static final String NAME = "cleanup";
    static final int PARTITIONS = 8;

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration STEP = Duration.ofMillis(50);

    final InMemoryCluster cluster;

    private final Map<TestNode, Instance> instances = new LinkedHashMap<>();
    private final List<Run> runs = new ArrayList<>();
    private Scope next = Scope.NONE;
    private List<String> acknowledged = List.of();

    record Run(String application, Occurrence occurrence) {}

    /** A running instance of an application. */
    record Instance(String application, TestNode node, Candidacy candidacy, ShardGroup shards, List<KeyHash> evicted) {

        BarrelP2p p2p() {
            return node.p2p();
        }

        boolean leads() {
            return candidacy.leadership().filter(Leadership::isHeld).isPresent();
        }
    }

    static final class Idle implements ShardListener {

        @Override
        public void acquired(int partition, Fence fence) {}

        @Override
        public void releasing(int partition) {}

        @Override
        public void lost(int partition) {}
    }

    /** Starts a cluster whose only node has no application. */
    ScopedApplications(long seed) {
        cluster = TestCluster.builder(1)
                .seed(seed)
                .configure((node, index) -> node.with(next).with(ProblemConfig.acknowledging(acknowledged)))
                .inMemory();
    }

    /** The instances that start from now on share their names on purpose. */
    void acknowledgeConflicts() {
        acknowledged = List.of("name_conflict");
    }

    Instance start(String application, @Nullable String scope) {
        next = Scope.of(application, scope);
        TestNode node = cluster.add();
        BarrelP2p p2p = node.p2p();
        p2p.schedules().schedule(NAME, Recurrence.every(TICK), tick -> runs.add(new Run(application, tick)));
        Instance instance = new Instance(
                application,
                node,
                p2p.leaders().campaign(NAME),
                p2p.shards()
                        .join(
                                NAME,
                                ShardOptions.builder().partitions(PARTITIONS).build(),
                                new Idle()),
                new ArrayList<>());
        p2p.evictions().listen(NAME, new EvictionListener() {
            @Override
            public void evicted(KeyHash key) {
                instance.evicted().add(key);
            }

            @Override
            public void evictedAll() {
                throw new AssertionError("nobody has evicted all keys");
            }
        });
        instances.put(node, instance);
        return instance;
    }

    /** Stops an instance as Spring does. */
    void stop(Instance instance) {
        CompletableFuture<Void> retired = instance.p2p().retire().toCompletableFuture();
        cluster.advanceUntil(retired::isDone, Duration.ofMinutes(1));
        instances.remove(instance.node());
        cluster.remove(instance.node());
    }

    /** Lets time pass, and checks all along that no application has two leaders, or two owners of a partition. */
    void run(Duration time) {
        for (long step = 0; step < time.dividedBy(STEP); step++) {
            cluster.advance(STEP);
            instances.values().stream().map(Instance::application).distinct().forEach(application -> {
                assertThat(leaders(application))
                        .as("leaders of %s", application)
                        .isLessThan(2);
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    assertThat(owners(application, partition))
                            .as("owners of partition %d of %s", partition, application)
                            .isLessThan(2);
                }
            });
        }
    }

    private Stream<Instance> of(String application) {
        return instances.values().stream()
                .filter(instance -> instance.application().equals(application));
    }

    long leaders(String application) {
        return of(application).filter(Instance::leads).count();
    }

    long owners(String application, int partition) {
        return of(application)
                .filter(instance -> instance.shards().held(partition).isPresent())
                .count();
    }

    /** The runs of an application so far. */
    List<Occurrence> runs(String application) {
        return runs.stream()
                .filter(run -> run.application().equals(application))
                .map(Run::occurrence)
                .toList();
    }

    /** Each tick of an application has run once, from the first after a time until a moment ago. */
    void assertEachTickRanOnce(String application, Instant after) {
        Instant until = cluster.clock().instant().minus(TICK);
        List<String> expected = Stream.iterate(
                        Instant.ofEpochSecond(after.getEpochSecond() + 1), until::isAfter, tick -> tick.plus(TICK))
                .map(tick -> NAME + "@" + tick)
                .toList();
        assertThat(runs(application))
                .filteredOn(run -> run.scheduledFor().isAfter(after) && until.isAfter(run.scheduledFor()))
                .extracting(Occurrence::id)
                .as("ticks of %s", application)
                .isNotEmpty()
                .containsExactlyElementsOf(expected);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
