package io.barrel.p2p.test;

import static io.barrel.p2p.test.ExclusiveCluster.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.leader.LeaderChanged;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.leader.LeaseUnavailable;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Elections with a lease. After each step of time, at most one leadership is held, and the arbiter agrees. */
class ExclusiveElectionTests {

    private static final String ROLLUP = "rollup";
    private static final CandidacyOptions EXCLUSIVE =
            CandidacyOptions.builder().guarantee(Guarantee.EXCLUSIVE).build();
    private static final Duration SECOND = Duration.ofSeconds(1);

    @AutoClose
    private final ExclusiveCluster cluster = new ExclusiveCluster(3, 1);

    private final LeaderRecord leaders = new LeaderRecord(cluster, ROLLUP);

    private TestNode elect() {
        cluster.nodes.nodes().forEach(leaders::campaign);
        cluster.always(leaders::check);
        TestNode leader = leaders.awaitLeader(LEASE);
        cluster.advance(SECOND);
        return leader;
    }

    @Test
    void onlyTheLeaderAsksEachThirdOfTheLeaseAndAllKnowItsFence() {
        TestNode leader = elect();
        Leadership leadership = leaders.leadership(leader);
        int before = cluster.connection(leader).calls;

        cluster.advance(LEASE.multipliedBy(2));

        assertThat(leadership.isHeld()).isTrue();
        assertThat(cluster.connection(leader).calls - before).isEqualTo(6);
        assertThat(cluster.connections())
                .filteredOn(connection -> connection.calls > 0)
                .hasSize(1);
        assertThat(cluster.nodes.nodes())
                .allSatisfy(
                        node -> assertThat(node.p2p().leaders().leader(ROLLUP).map(Leader::fence))
                                .contains(leadership.fence()));
    }

    @Test
    void otherSideOfAPartitionHasNoLeaderAndTheHolderStaysWhenItHeals() {
        TestNode leader = elect();
        Leadership leadership = leaders.leadership(leader);

        cluster.nodes.partition(leader);
        cluster.advance(LEASE.multipliedBy(3));

        assertThat(cluster.nodes.nodes())
                .filteredOn(node -> !node.equals(leader))
                .allSatisfy(
                        node -> assertThat(node.p2p().leaders().leader(ROLLUP)).isEmpty())
                .flatMap(node -> node.events(LeaseUnavailable.class))
                .containsExactly(new LeaseUnavailable("election:rollup", "held_elsewhere"));
        cluster.nodes.heal();
        cluster.await(cluster.nodes::isConnected, Duration.ofMinutes(2));
        cluster.advance(LEASE);
        assertThat(leadership.isHeld()).isTrue();
    }

    @Test
    void withoutTheArbiterNobodyLeadsOrIsReportedAsLeader() {
        TestNode leader = elect();
        Leadership leadership = leaders.leadership(leader);
        MeterRegistry meters = new SimpleMeterRegistry();
        leader.p2p().metrics().bindTo(meters);
        assertThat(meters.get("barrel.p2p.lease.held").gauge().value()).isOne();

        cluster.connections().forEach(connection -> connection.down = true);
        cluster.advance(LEASE.multipliedBy(3));

        assertThat(leadership.lost()).isCompletedWithValue(LossReason.LEASE_EXPIRED);
        assertThat(leader.events(LeaseUnavailable.class))
                .containsExactly(new LeaseUnavailable("election:rollup", "arbiter_failed"));
        assertThat(meters.get("barrel.p2p.lease.held").gauge().value()).isZero();
        assertThat(meters.get("barrel.p2p.lease.requests")
                        .tag("result", "failed")
                        .functionCounter()
                        .count())
                .isPositive();
        assertThat(cluster.nodes.nodes()).allSatisfy(node -> {
            assertThat(node.p2p().leaders().leader(ROLLUP)).isEmpty();
            assertThat(node.events(LeaderChanged.class))
                    .map(LeaderChanged::leader)
                    .containsExactly(leader.name(), null);
        });
        cluster.connections().forEach(ExclusiveCluster.Connection::repair);
        leaders.awaitLeader(Duration.ofSeconds(3));
    }

    @Test
    void candidatesThatCannotReachTheArbiterYield() {
        TestNode leader = elect();
        TestNode last = cluster.nodes.node(leader.equals(cluster.nodes.node(2)) ? 1 : 2);
        cluster.connections().forEach(connection -> connection.hanging = Set.of("election:rollup"));
        cluster.connection(last).repair();

        cluster.await(() -> last.p2p().leaders().isLeader(ROLLUP), LEASE.multipliedBy(2));
    }

    @Test
    void leadershipEndsWithItsLeaseThoughNoTimerRuns() {
        try (ExclusiveCluster lone = new ExclusiveCluster(1, 1, SECOND)) {
            LeaderRecord record = new LeaderRecord(lone, ROLLUP);
            TestNode node = lone.nodes.node(0);
            record.campaign(node);
            Leadership leadership = record.leadership(record.awaitLeader(LEASE));

            // Too short to count as a pause.
            lone.nodes.pause(node);
            lone.advance(Duration.ofMillis(800));

            assertThat(leadership.isHeld()).isFalse();
            assertThat(node.p2p().leaders().isLeader(ROLLUP)).isFalse();
            assertThat(node.p2p().leaders().leader(ROLLUP)).isEmpty();
            lone.nodes.resume(node);
            assertThat(record.leadership(record.awaitLeader(LEASE))).isNotSameAs(leadership);
        }
    }

    @Test
    void leaseThatHangsCostsNoOtherOne() {
        TestNode leader = elect();
        Candidacy other = leader.p2p().leaders().campaign("other", EXCLUSIVE);
        cluster.await(() -> other.leadership().isPresent(), LEASE);
        Leadership kept = other.leadership().orElseThrow();

        cluster.connection(leader).hanging = Set.of("election:rollup");
        cluster.advance(LEASE.multipliedBy(2));

        assertThat(kept.isHeld()).isTrue();
        assertThat(leader.p2p().leaders().isLeader(ROLLUP)).isFalse();
    }

    @Test
    void leaderThatResignsOrStopsHandsOverAtOnce() {
        TestNode first = elect();

        first.p2p()
                .leaders()
                .resign(ROLLUP, Duration.ofMinutes(1))
                .toCompletableFuture()
                .join();
        TestNode second = leaders.awaitLeader(Duration.ofMillis(300));
        Duration stoppedAt = cluster.nodes.now();
        cluster.nodes.stop(second);
        TestNode third = leaders.awaitLeader(SECOND);

        assertThat(cluster.nodes.now().minus(stoppedAt)).isLessThan(SECOND);
        assertThat(List.of(first, second, third)).doesNotHaveDuplicates();
    }

    @Test
    void leadershipEndsWhenTheArbiterHasForgottenItAndFencesStillRise() {
        Leadership first = leaders.leadership(elect());
        cluster.always(() -> {});

        cluster.forgetLeases();
        cluster.await(() -> !first.isHeld(), LEASE.dividedBy(3));

        assertThat(leaders.leadership(leaders.awaitLeader(LEASE)).fence()).isGreaterThan(first.fence());
    }

    @Test
    void fenceIsGreaterThanOneFromAClockThatWasAhead() {
        long ahead = HybridClock.timestamp(
                cluster.nodes.clock().millis() + Duration.ofDays(1).toMillis());
        cluster.recordTerm("election:rollup", ahead);

        assertThat(leaders.leadership(elect()).fence().term()).isGreaterThan(ahead);
    }

    @Test
    void guaranteeIsRefusedWithoutAnArbiter() {
        try (InMemoryCluster plain = TestCluster.inMemory(1)) {
            assertThatExceptionOfType(InvalidConfigurationException.class)
                    .isThrownBy(() -> plain.node(0).p2p().leaders().campaign(ROLLUP, EXCLUSIVE))
                    .withMessageContaining("LeaseArbiter");
        }
    }
}
