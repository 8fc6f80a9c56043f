package io.barrel.p2p.test;

import static io.barrel.p2p.test.PartitionedDeployment.ELECTION;
import static io.barrel.p2p.test.PartitionedDeployment.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.scope.Scope;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With a database and default settings, only one side of a network partition works. All times are virtual. */
@Tag("long")
class ScopeLeaseTests {

    private static final CandidacyOptions EXCLUSIVE =
            CandidacyOptions.builder().guarantee(Guarantee.EXCLUSIVE).build();

    private final PartitionedDeployment nodes = new PartitionedDeployment(1, true);
    private final WorkTimeline work = nodes.timeline;

    @AfterEach
    void close() {
        nodes.close();
    }

    private void assertAllWorkIsDoneOnce() {
        long since = nodes.now();
        nodes.advance(30);
        assertThat(work.duplicates(0)).isEmpty();
        assertThat(work.unfired(since)).isEmpty();
        assertThat(work.longestGap("job", nodes.now() - 10_000, nodes.now())).isLessThan(1_500);
        assertThat(nodes.leaders()).hasSize(1);
    }

    private long gap(String kind, long since) {
        return work.longestGap(kind, since, nodes.now());
    }

    /** A leadership on a node that does not hold the lease. */
    private static Leadership leadership(PartitionedDeployment nodes, TestNode node) {
        var candidacy =
                node.p2p().leaders().campaign("only-" + node.name().value().hashCode());
        nodes.advance(3);
        return candidacy.leadership().orElseThrow();
    }

    @Test
    void ofTwoEqualSidesTheHoldersGoesOn() {
        nodes.start(2);
        TestNode holder = nodes.holder();
        TestNode other = nodes.others(holder).get(0);
        long cut = nodes.now();
        nodes.cluster.partition(other);
        nodes.advance(60);

        assertThat(work.workers(cut + 5_000)).containsExactly(holder);
        assertThat(work.unfired(nodes.now() - 3_000))
                .as("those of the other side too")
                .isEmpty();
        assertThat(problems(other)).contains("lease_unavailable");
        assertThat(problems(holder)).doesNotContain("lease_unavailable");

        nodes.cluster.heal();
        assertAllWorkIsDoneOnce();
        assertThat(work.workers(nodes.now() - 5_000)).contains(other);
        assertThat(problems(other)).doesNotContain("lease_unavailable");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void holderGivesWayToALargerSide(int size) {
        nodes.start(size);
        TestNode holder = nodes.holder();
        List<TestNode> larger = nodes.others(holder).subList(0, size / 2 + 1);
        long cut = nodes.now();
        nodes.cluster.partition(larger);
        nodes.advance(60);

        assertThat(larger).containsAll(work.workers(cut + 12_000)).contains(nodes.holder());
        assertThat(gap("job", cut)).isLessThan(12_000);
        nodes.cluster.heal();
        assertAllWorkIsDoneOnce();
    }

    @Test
    void leaseStaysIfNoSideIsLarger() {
        List<TestNode> all = nodes.start(3);
        TestNode holder = nodes.holder();
        long cut = nodes.now();
        all.forEach(nodes.cluster::partition);
        nodes.advance(90);

        assertThat(work.workers(cut + 5_000)).containsExactly(holder);
        assertThat(gap("job", cut + 10_000)).isLessThan(1_500);
        assertAllWorkIsDoneOnce();
    }

    @Test
    void nodeThatNeverReachesItsPeerWorksOnlyAfterIt() {
        TestNode first = nodes.start(1).get(0);
        TestNode second = nodes.start(nodes.cluster::partition);
        nodes.advance(60);
        assertThat(work.workers(0)).containsExactly(first);

        long stop = nodes.now();
        nodes.cluster.remove(first);
        assertAllWorkIsDoneOnce();
        assertThat(nodes.holder()).isEqualTo(second);
        assertThat(gap("job", stop)).isLessThan(4_000);
    }

    @Test
    void firstStartWaitsForNoLease() {
        nodes.start(node -> {});
        nodes.advance(1.2);
        assertThat(nodes.leaders()).hasSize(1);
    }

    @Test
    void restartOfAllNodesWaitsForNoLease() {
        nodes.start(3).forEach(nodes.cluster::remove);
        nodes.start(node -> {});
        nodes.advance(1.2);
        assertThat(nodes.leaders()).hasSize(1);
    }

    @Test
    void holderStopsWithoutDisturbingTheOthers() {
        nodes.start(3);
        TestNode holder = nodes.holder();
        Leadership kept = leadership(nodes, nodes.others(holder).get(0));
        long stop = nodes.now();
        nodes.cluster.remove(holder);
        assertThat(nodes.now() - stop).isLessThan(1_000);

        assertAllWorkIsDoneOnce();
        assertThat(kept.isHeld()).isTrue();
        assertThat(gap("leader", stop)).isLessThan(1_000);
        assertThat(gap("job", stop)).isLessThan(2_000);
    }

    @Test
    void holderThatStopsInAPartitionTakesItsConfirmationsBack() {
        nodes.start(4);
        TestNode holder = nodes.holder();
        nodes.cluster.partition(holder, nodes.others(holder).get(0));
        nodes.advance(30);
        nodes.cluster.remove(holder);
        assertAllWorkIsDoneOnce();
    }

    @Test
    void crashOfAnotherNodeDisturbsNobodyElse() {
        nodes.start(3);
        List<TestNode> others = nodes.others(nodes.holder());
        Leadership kept = leadership(nodes, others.get(0));
        nodes.kill(others.get(1));
        assertAllWorkIsDoneOnce();
        assertThat(kept.isHeld()).isTrue();
    }

    @Test
    void crashOfTheHolderPausesTheWorkForALeaseAtMost() {
        nodes.start(3);
        long crash = nodes.now();
        nodes.kill(nodes.holder());
        assertAllWorkIsDoneOnce();
        assertThat(gap("leader", crash)).isLessThan(15_500);
        assertThat(work.workers(nodes.now() - 5_000)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sideThatHasLostNoMemberGoesOnWithoutTheDatabase(boolean onlyTheHolderLosesIt) {
        nodes.start(4);
        nodes.kill(nodes.others(nodes.holder()).get(0));
        nodes.advance(20);
        TestNode holder = nodes.holder();
        Leadership kept = leadership(nodes, nodes.others(holder).get(0));
        long outage = nodes.now();
        nodes.cutDatabase(node -> !onlyTheHolderLosesIt || node.equals(holder));
        nodes.advance(60);
        nodes.cluster.remove(holder);
        nodes.advance(30);
        nodes.cutDatabase(node -> false);

        assertAllWorkIsDoneOnce();
        assertThat(kept.isHeld()).isTrue();
        assertThat(gap("job", outage)).isLessThan(2_500);
        assertThat(nodes.running()).contains(nodes.holder());
    }

    @Test
    void nothingRunsWhileTheDatabaseIsDownAndAMemberIsLost() {
        List<TestNode> all = nodes.start(3);
        nodes.cutDatabase(node -> true);
        nodes.advance(30);
        long cut = nodes.now();
        nodes.cluster.partition(all.get(2));
        nodes.advance(60);
        assertThat(work.workers(cut + 5_000)).isEmpty();
        assertThat(problems(all.get(0))).contains("lease_unavailable");

        nodes.cluster.heal();
        nodes.advance(30);
        assertAllWorkIsDoneOnce();
    }

    @Test
    void holderThatLosesTheDatabaseInAPartitionStopsFirst() {
        nodes.start(2);
        TestNode holder = nodes.holder();
        nodes.cluster.partition(holder);
        nodes.advance(30);
        nodes.cutDatabase(holder::equals);
        nodes.advance(60);

        assertThat(work.longestOverlap()).isZero();
        assertThat(work.workers(nodes.now() - 40_000)).containsExactlyElementsOf(nodes.others(holder));
    }

    @Test
    void callsAtRestDoNotGrowWithTheJobsOrTheNodes() {
        for (TestNode node : nodes.start(3)) {
            for (int i = 0; i < 100; i++) {
                node.p2p()
                        .schedules()
                        .schedule(
                                "daily-" + i,
                                Recurrence.every(Duration.ofDays(1)),
                                JobOptions.builder().build(),
                                tick -> {});
            }
        }
        nodes.advance(10);
        int before = nodes.leases.calls;
        nodes.advance(60);
        assertThat(nodes.leases.calls - before).isBetween(11, 13);
    }

    @Test
    void rolloutFromNodesWithoutTheLeaseLeavesNoGap() {
        nodes.policy = PartitionPolicy.AVAILABILITY;
        nodes.start(3);
        long begun = nodes.now();
        for (PartitionPolicy next : PartitionPolicy.values()) {
            nodes.policy = next;
            roll();
        }
        assertAllWorkIsDoneOnce();
        assertThat(gap("job", begun)).isLessThan(2_500);
        assertThat(gap("leader", begun)).isLessThan(1_000);
    }

    private void roll() {
        for (TestNode old : nodes.running()) {
            nodes.start(node -> {});
            nodes.advance(3);
            nodes.cluster.remove(old);
        }
    }

    @Test
    void rolloutThatTurnsTheScopeOnLeavesNoGap() {
        nodes.scope = Scope.of("shop", null);
        nodes.start(3);
        long begun = nodes.now();
        nodes.scope = Scope.of("shop", "shop");
        roll();
        nodes.advance(30);
        assertThat(work.duplicates(0)).isEmpty();
        assertThat(gap("reminder", begun)).isLessThan(3_500);
    }

    @Test
    void withAvailabilityEverySideWorks() {
        nodes.policy = PartitionPolicy.AVAILABILITY;
        nodes.cluster.partition(nodes.start(2).get(0));
        nodes.advance(30);
        assertThat(nodes.leaders()).hasSize(2);
        assertThat(nodes.leases.calls).isZero();
    }

    @Test
    void shardsFollowTheScopeIfAllOtherWorkHasItsOwnLease() {
        nodes.alwaysLeased = true;
        nodes.start(2);
        TestNode holder = nodes.holder();
        long cut = nodes.now();
        nodes.cluster.partition(holder);
        nodes.advance(40);
        assertThat(work.workers("shard", cut + 5_000)).containsExactly(holder);
        assertAllWorkIsDoneOnce();
    }

    @Test
    void exclusiveLeaderOutlastsACrashOfTheHolder() {
        nodes.start(3);
        TestNode holder = nodes.holder();
        var candidacy = nodes.others(holder).get(0).p2p().leaders().campaign("payouts", EXCLUSIVE);
        nodes.advance(3);
        Leadership kept = candidacy.leadership().orElseThrow();
        nodes.kill(holder);
        nodes.advance(30);
        assertThat(kept.isHeld()).isTrue();
    }

    @Test
    void electionThatIsExclusiveOnOneNodeOnlyFollowsTheScope() {
        nodes.start(2);
        TestNode holder = nodes.holder();
        TestNode other = nodes.others(holder).get(0);
        other.p2p().leaders().campaign("payouts", EXCLUSIVE);
        nodes.advance(3);
        holder.p2p().leaders().campaign("payouts");
        nodes.advance(3);
        nodes.cluster.partition(other);
        nodes.advance(30);
        assertThat(nodes.running())
                .filteredOn(node -> node.p2p().leaders().isLeader("payouts"))
                .containsExactly(holder);
    }

    @Test
    void topicOfTwoScopesFollowsTheFirstWhileThatIsInUse() {
        nodes.scope = Scope.of("billing", "billing");
        TestNode billing = nodes.start(1).get(0);
        nodes.scope = Scope.of("shop", "shop");
        TestNode shop = nodes.start(1).get(0);
        nodes.advance(20);
        assertThat(work.workers("reminder", 0)).containsExactlyInAnyOrder(billing, shop);

        long cut = nodes.now();
        nodes.cluster.partition(shop);
        nodes.advance(60);
        nodes.cluster.advance(Duration.ofMinutes(15));
        nodes.advance(30);
        assertThat(work.workers("reminder", cut + 5_000)).containsExactly(billing);
        assertThat(shop.p2p().leaders().isLeader(ELECTION)).isTrue();

        // A run whose end is not stored at the crash would be repeated.
        nodes.advance(0.5);
        nodes.kill(billing);
        nodes.advance(40);
        assertThat(work.workers("reminder", nodes.now() - 10_000)).containsExactly(shop);
        assertThat(work.duplicates(0)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withoutTheDatabaseATopicOutlastsItsFirstScopeOnlyIfThatHasLeft(boolean leaves) {
        nodes.scope = Scope.of("billing", "billing");
        TestNode billing = nodes.start(1).get(0);
        nodes.scope = Scope.of("shop", "shop");
        TestNode shop = nodes.start(1).get(0);
        if (!leaves) {
            nodes.cluster.partition(billing);
            nodes.advance(30);
        }
        nodes.cutDatabase(node -> true);
        if (leaves) {
            nodes.cluster.remove(billing);
        }
        nodes.advance(30);
        assertThat(work.workers("reminder", nodes.now() - 10_000)).containsExactly(leaves ? shop : billing);
    }
}
