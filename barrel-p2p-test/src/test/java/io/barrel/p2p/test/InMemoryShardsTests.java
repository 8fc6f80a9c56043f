package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.shard.PartitionOwnerChanged;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.shard.ShardStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Listeners to shards that are slow or throw, under virtual time. The calls of one node run one at a time there. */
@Tag("long")
class InMemoryShardsTests {

    private static final int PARTITIONS = 64;
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final InMemoryCluster cluster = TestCluster.builder(2).seed(1).inMemory();

    @AutoClose
    private final LogCapture logged = new LogCapture("io.barrel.p2p.shard");

    private final ShardOptions.Builder options = ShardOptions.builder().partitions(PARTITIONS);
    private final Worker first = new Worker(0);
    private final Worker second = new Worker(1);

    /** Partitions that were acquired while a listener still had them. */
    private final List<Integer> overlaps = new ArrayList<>();

    /** Since when each partition has been without a listener, and the longest such time. */
    private final Map<Integer, Duration> freeSince = new HashMap<>();

    private Duration longestGap = Duration.ZERO;

    private final class Worker implements ShardListener {

        final int node;
        final Set<Integer> has = new HashSet<>();
        final List<Integer> lost = new ArrayList<>();
        IntConsumer onAcquired = partition -> {};
        IntConsumer onReleasing = partition -> {};
        IntConsumer onLost = partition -> {};

        Worker(int node) {
            this.node = node;
        }

        ShardGroup join() {
            return cluster.node(node).p2p().shards().join("orders", options.build(), this);
        }

        ShardGroup joinAndGetAll() {
            ShardGroup group = join();
            cluster.await(() -> has.size() == PARTITIONS, TIMEOUT);
            return group;
        }

        ShardStatus status() {
            return cluster.node(node).p2p().shards().groups().get(0);
        }

        @Override
        public void acquired(int partition, Fence fence) {
            if (first.has.contains(partition) || second.has.contains(partition)) {
                overlaps.add(partition);
            }
            Duration gap = cluster.now().minus(freeSince.getOrDefault(partition, cluster.now()));
            longestGap = gap.compareTo(longestGap) > 0 ? gap : longestGap;
            has.add(partition);
            onAcquired.accept(partition);
        }

        @Override
        public void releasing(int partition) {
            onReleasing.accept(partition);
            has.remove(partition);
            freeSince.put(partition, cluster.now());
        }

        @Override
        public void lost(int partition) {
            onLost.accept(partition);
            has.remove(partition);
            lost.add(partition);
        }
    }

    @BeforeEach
    void connect() {
        cluster.awaitConnected();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private double gauge(String state) {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        cluster.node(0).p2p().metrics().bindTo(registry);
        return registry.get("barrel.p2p.shard.partitions")
                .tag("state", state)
                .gauge()
                .value();
    }

    private double total(String name) {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        cluster.node(0).p2p().metrics().bindTo(registry);
        return registry.get("barrel.p2p.shard." + name).gauge().value();
    }

    private void assertDivided() {
        assertThat(second.has).hasSizeGreaterThan(20).doesNotContainAnyElementsOf(first.has);
        assertThat(first.has.size() + second.has.size()).isEqualTo(PARTITIONS);
    }

    @Test
    void statusMetersAndEventsFollowALongHandOver() {
        List<Duration> vacancies = new ArrayList<>();
        first.onReleasing = partition -> {
            vacancies.add(first.status().vacancy());
            cluster.advance(SECOND);
        };
        first.joinAndGetAll();
        second.join();
        cluster.await(() -> first.status().moving() > 0, TIMEOUT);
        ShardStatus before = first.status();
        assertThat(total("moving")).isEqualTo(before.moving());
        assertThat(total("held")).isEqualTo(PARTITIONS);

        cluster.advance(Duration.ofMinutes(2));

        assertDivided();
        Map<Integer, NodeId> published = new HashMap<>();
        for (PartitionOwnerChanged event : cluster.node(1).events(PartitionOwnerChanged.class)) {
            event.partitions()
                    .forEach(partition ->
                            assertThat(published.put(partition, event.owner())).isEqualTo(event.former()));
        }
        for (int partition = 0; partition < PARTITIONS; partition++) {
            boolean moved = second.has.contains(partition);
            NodeId owner = cluster.node(moved ? 1 : 0).name();
            assertThat(before.movingTo(partition).orElse(null)).isEqualTo(moved ? owner : null);
            assertThat(first.status().owner(partition)).contains(owner);
            assertThat(published).containsEntry(partition, owner);
        }
        assertThat(cluster.node(0).events(PartitionOwnerChanged.class).get(0).partitions())
                .hasSize(PARTITIONS);
        assertThat(List.of(total("held"), total("moving"), total("unowned")))
                .containsExactly((double) first.has.size(), 0.0, 0.0);
        assertThat(vacancies).allMatch(vacancy -> vacancy.compareTo(SECOND) <= 0);
    }

    @Test
    void timeOfAPartitionStartsWithItsCall() {
        first.onReleasing = partition -> cluster.advance(SECOND);
        first.joinAndGetAll();

        second.join();
        cluster.advance(Duration.ofMinutes(2));

        assertDivided();
        assertThat(overlaps).isEmpty();
        assertThat(first.lost).isEmpty();
        assertThat(logged.messages(Level.WARN)).isEmpty();
    }

    @Test
    void partitionsThatStillWaitForTheirCallStayIfTheOtherNodeGoes() {
        List<Integer> released = new ArrayList<>();
        first.joinAndGetAll();
        ShardGroup other = second.join();
        first.onReleasing = partition -> {
            released.add(partition);
            if (released.size() == 3) {
                other.close();
            }
            cluster.advance(SECOND);
        };

        cluster.advance(Duration.ofMinutes(2));

        assertThat(released).hasSize(3);
        assertThat(first.has).hasSize(PARTITIONS);
        assertThat(overlaps).isEmpty();
    }

    @Test
    void releaseTimeoutThatExpiresIsLoggedAndThePartitionMovesAndGetsLost() {
        List<Integer> late = new ArrayList<>();
        List<Integer> movedMeanwhile = new ArrayList<>();
        first.onReleasing = partition -> {
            if (late.isEmpty()) {
                late.add(partition);
                cluster.advance(Duration.ofSeconds(15));
                movedMeanwhile.addAll(second.has);
            }
        };
        first.joinAndGetAll();

        second.join();
        cluster.advance(Duration.ofMinutes(1));

        assertDivided();
        assertThat(logged.messages(Level.WARN))
                .singleElement()
                .asString()
                .contains("partition " + late.get(0) + " of the group orders", "10000 ms");
        assertThat(movedMeanwhile).isEqualTo(late);
        assertThat(first.lost).isEqualTo(late);
    }

    @Test
    void releaseTimeoutOfZeroMovesAtOnceWithoutAWarning() {
        options.releaseTimeout(Duration.ZERO);
        first.onReleasing = partition -> cluster.advance(SECOND);
        first.joinAndGetAll();

        second.join();
        cluster.advance(Duration.ofMinutes(2));

        assertDivided();
        assertThat(overlaps).containsExactlyInAnyOrderElementsOf(second.has);
        assertThat(first.lost).isEmpty();
        assertThat(logged.messages(Level.WARN)).isEmpty();
    }

    @Test
    void partitionWhoseReleasingThrowsGetsLostBeforeItMoves() {
        first.onReleasing = partition -> {
            throw new IllegalStateException("of the test");
        };
        first.joinAndGetAll();

        second.join();
        cluster.advance(Duration.ofMinutes(1));

        assertDivided();
        assertThat(overlaps).isEmpty();
        assertThat(logged.messages(Level.ERROR))
                .singleElement()
                .asString()
                .contains("in releasing, in the group orders");
    }

    @Test
    void partitionWhoseAcquiredThrowsHasNoOwnerUntilAnAttemptSucceeds() {
        List<Fence> attempts = new ArrayList<>();
        ShardGroup group = first.join();
        first.onAcquired = partition -> {
            if (partition == 7) {
                attempts.add(group.held(7).orElseThrow());
                throw new IllegalStateException("of the test");
            }
        };
        cluster.advance(Duration.ofSeconds(55));

        assertThat(group.held()).hasSize(PARTITIONS - 1).doesNotContain(7);
        assertThat(group.owner(7)).isEmpty();
        assertThat(first.status().failed()).containsExactly(7);
        assertThat(second.status().unowned()).as("as another node sees it").isEqualTo(1);
        assertThat(second.status().vacancy()).isGreaterThan(Duration.ofSeconds(10));
        assertThat(total("unowned")).isEqualTo(1);
        assertThat(gauge("failed")).isEqualTo(1);
        assertThat(gauge("active")).isEqualTo(PARTITIONS - 1);
        assertThat(attempts).hasSize(6).isSorted().doesNotHaveDuplicates();
        assertThat(first.lost).hasSameSizeAs(attempts).containsOnly(7);
        assertThat(logged.messages(Level.ERROR)).singleElement().asString().contains("partition 7", "group orders");

        first.onAcquired = partition -> {};
        cluster.advance(Duration.ofSeconds(35));

        assertThat(first.has).hasSize(PARTITIONS);
        assertThat(first.status().failed()).isEmpty();
        assertThat(second.status().unowned()).isZero();
        assertThat(overlaps).isEmpty();
    }

    @Test
    void failedPartitionThatAnotherNodeTakesIsNoLongerFailed() {
        first.onAcquired = partition -> {
            throw new IllegalStateException("of the test");
        };
        first.join();
        cluster.advance(Duration.ofSeconds(20));
        assertThat(first.status().failed()).hasSize(PARTITIONS);

        second.join();
        cluster.advance(Duration.ofSeconds(20));

        assertThat(second.has).isNotEmpty();
        assertThat(first.status().failed())
                .doesNotContainAnyElementsOf(second.has)
                .hasSize(PARTITIONS - second.has.size());
    }

    @Test
    void partitionsWhoseAcquiredHasNotReturnedAreShown() {
        List<Double> acquiring = new ArrayList<>();
        first.onAcquired = partition -> acquiring.add((double) first.status().acquiring());
        first.joinAndGetAll();

        assertThat(acquiring).startsWith((double) PARTITIONS).endsWith(1.0);
        assertThat(gauge("acquiring")).isZero();
    }

    @Test
    void nodeThatRetiresHandsOverEachPartitionAtOnceAndItsLeadershipsFirst() {
        cluster.node(0).p2p().leaders().campaign("rollup");
        first.joinAndGetAll();
        cluster.node(1).p2p().leaders().campaign("rollup");
        second.join();
        cluster.advance(Duration.ofSeconds(20));
        List<Boolean> ledElsewhere = new ArrayList<>();
        first.onReleasing = partition -> {
            cluster.advance(SECOND);
            ledElsewhere.add(cluster.node(1).p2p().leaders().isLeader("rollup"));
        };

        CompletableFuture<Void> retired = cluster.node(0).p2p().retire().toCompletableFuture();
        cluster.await(() -> retired.isDone() && second.has.size() == PARTITIONS, TIMEOUT);

        assertThat(overlaps).isEmpty();
        assertThat(longestGap).isLessThan(SECOND);
        assertThat(ledElsewhere).containsOnly(true);
    }

    @Test
    void partitionsThatAreNotReleasedWithinTheBoundGetLostBeforeTheyMove() {
        first.joinAndGetAll();
        second.join();
        cluster.advance(Duration.ofSeconds(20));
        int before = first.has.size();
        first.onReleasing = partition -> cluster.advance(Duration.ofMillis(900));
        Duration start = cluster.now();

        CompletableFuture<Void> retired =
                cluster.node(0).p2p().retire(Duration.ofSeconds(5)).toCompletableFuture();
        cluster.await(() -> retired.isDone() && second.has.size() == PARTITIONS, TIMEOUT);

        assertThat(cluster.now().minus(start)).isLessThan(Duration.ofSeconds(6));
        assertThat(retired).failsWithin(Duration.ZERO).withThrowableThat().withCauseInstanceOf(TimeoutException.class);
        assertThat(first.lost).hasSize(before - 5);
        assertThat(overlaps).isEmpty();
        assertThat(logged.messages(Level.WARN))
                .singleElement()
                .asString()
                .contains((before - 5) + " partitions of the group orders");
    }

    @Test
    void nodeThatStopsWithoutRetiringCallsLostBeforeThePartitionsMove() {
        first.joinAndGetAll();
        second.join();
        cluster.advance(Duration.ofSeconds(20));
        first.onLost = partition -> cluster.advance(Duration.ofMillis(10));

        cluster.stop(cluster.node(0));
        cluster.await(() -> second.has.size() == PARTITIONS, TIMEOUT);

        assertThat(first.has).isEmpty();
        assertThat(overlaps).isEmpty();
    }

    @Test
    void nodeThatCrashedAndStartsAgainLosesItsPartitionsBeforeItAcquiresThem() {
        ShardGroup group = first.joinAndGetAll();

        cluster.crash(cluster.node(0));
        cluster.restart(cluster.node(0));
        cluster.advance(Duration.ofMinutes(1));

        assertThat(first.lost).hasSize(PARTITIONS);
        assertThat(group.held()).hasSize(PARTITIONS).isEqualTo(first.has);
        assertThat(overlaps).isEmpty();
    }

    @Test
    void groupCanBeJoinedAgainWhileItsFormerListenerStillReleases() {
        first.onReleasing = partition -> cluster.advance(Duration.ofMillis(100));
        first.joinAndGetAll().close();

        ShardGroup again = cluster.node(0).p2p().shards().join("orders", options.build(), second);
        cluster.advance(Duration.ofMinutes(1));

        assertThat(again.held()).hasSize(PARTITIONS);
        assertThat(first.has).isEmpty();
        assertThat(overlaps).isEmpty();
    }

    @Test
    void boundsAreChecked() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> options.releaseThreads(0).build())
                .withMessageContaining("releaseThreads must be from 1 to 256");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> cluster.node(0).p2p().retire(SECOND.negated()))
                .withMessageContaining("0 to 1 day");
    }
}
