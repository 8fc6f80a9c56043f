package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes serve, and refuse the nodes that come later for as long as the clocks of those are behind. */
@Tag("long")
class RefusedNodeClaimsTests {

    private static final String ELECTION = "feed";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<TestNode> refused = new ArrayList<>();
    private final List<ShardGroup> shards = new ArrayList<>();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private InMemoryCluster cluster;

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void refusedNodesTakeNothingAndDisplaceNobodyOnceAccepted(int count) {
        start(count);
        Optional<Leader> leader = cluster.node(0).p2p().leaders().leader(ELECTION);
        Lease lock = refused.get(0).p2p().shedLocks().acquire("report", MINUTE, Duration.ZERO, null);

        assertNothingIsTakenFor(Duration.ofMinutes(3));
        assertThat(lock.granted().getNow(null)).isEqualTo(Lease.Result.UNDECIDED);
        assertThat(refused.get(0).p2p().leaders().elections())
                .allMatch(election -> election.vacancy().compareTo(Duration.ofSeconds(1)) < 0);

        refused.forEach(node -> cluster.clock(node, Duration.ZERO));
        cluster.advanceUntil(
                () -> shards.stream().noneMatch(group -> group.held().isEmpty()), MINUTE);

        assertThat(leader).isPresent();
        assertThat(cluster.nodes())
                .allSatisfy(
                        node -> assertThat(node.p2p().leaders().leader(ELECTION).map(Leader::fence))
                                .isEqualTo(leader.map(Leader::fence)));
    }

    @Test
    void refusedNodeLeadsWhenItsJobsStopWaiting() {
        start(1);
        TestNode node = refused.get(0);
        node.p2p().schedules().schedule("report", Recurrence.every(MINUTE), run -> {});
        cluster.advance(MINUTE);

        cluster.nodes().subList(0, 3).forEach(cluster::stop);
        cluster.advanceUntil(
                () -> node.p2p().leaders().isLeader(ELECTION),
                StartConfig.DEFAULT.bootstrapTimeout().plus(MINUTE));
        assertThat(node.p2p().synchronization().status().isSynchronized()).isTrue();
    }

    @Test
    void nodeThatWasReadyBeforeTheRefusalGoesOnLeading() {
        cluster = TestCluster.builder(3).seed(1).inMemory();
        cluster.nodes().forEach(cluster::stop);
        TestNode first = cluster.node(0);
        cluster.restart(first);
        first.p2p().leaders().campaign(ELECTION);
        cluster.advance(MINUTE);

        cluster.clock(cluster.node(1), Duration.ofHours(1));
        cluster.restart(cluster.node(1));
        cluster.advance(MINUTE);

        assertThat(first.p2p().isRefused()).isTrue();
        assertThat(first.p2p().leaders().isLeader(ELECTION)).isTrue();
    }

    @Test
    void leaseDecidesAnExclusiveElectionOfARefusedNode() {
        ExclusiveCluster leased = new ExclusiveCluster(3, 1);
        cluster = leased.nodes;
        TestNode node = addRefused();
        node.p2p()
                .leaders()
                .campaign(
                        ELECTION,
                        CandidacyOptions.builder()
                                .guarantee(Guarantee.EXCLUSIVE)
                                .build());

        leased.advance(MINUTE);

        assertThat(node.p2p().isRefused()).isTrue();
        assertThat(node.p2p().leaders().isLeader(ELECTION)).isTrue();
    }

    private void start(int count) {
        cluster = TestCluster.builder(3).seed(count).inMemory();
        cluster.nodes().forEach(RefusedNodeClaimsTests::takePart);
        cluster.advance(MINUTE);
        for (int i = 0; i < count; i++) {
            shards.add(takePart(addRefused()));
        }
    }

    private TestNode addRefused() {
        TestNode node = cluster.add();
        cluster.crash(node);
        cluster.clock(node, Duration.ofMinutes(-30));
        cluster.restart(node);
        refused.add(node);
        return node;
    }

    private static ShardGroup takePart(TestNode node) {
        node.p2p().leaders().campaign(ELECTION);
        return node.p2p().shards().join("orders", ShardOptions.builder().build(), new ShardListener() {
            @Override
            public void acquired(int partition, Fence fence) {}

            @Override
            public void releasing(int partition) {}

            @Override
            public void lost(int partition) {}
        });
    }

    private void assertNothingIsTakenFor(Duration duration) {
        for (long second = 0; second < duration.toSeconds(); second++) {
            cluster.advance(Duration.ofSeconds(1));
            assertThat(refused).noneMatch(node -> node.p2p().leaders().isLeader(ELECTION));
            assertThat(shards).allMatch(group -> group.held().isEmpty());
        }
    }
}
