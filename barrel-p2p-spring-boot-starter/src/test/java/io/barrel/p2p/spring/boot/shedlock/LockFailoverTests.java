package io.barrel.p2p.spring.boot.shedlock;

import static io.barrel.p2p.spring.boot.shedlock.LockCluster.JOB;
import static io.barrel.p2p.spring.boot.shedlock.LockCluster.LONG;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.internal.client.lock.LockStatus;
import io.barrel.p2p.internal.client.lock.Locks;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.scope.NameConflict;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.test.TestNode;
import java.time.Duration;
import java.util.List;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Locks while nodes stop, crash and are replaced. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
class LockFailoverTests {

    private static final Duration DAY = ofHours(23);

    @Test
    void requestThatNoLeaderAnswersEndsBeforeTheStopTimeout() {
        try (LockCluster cluster = new LockCluster(6)) {
            cluster.nodes.nodes().forEach(cluster::assertFree);
            cluster.advance(ofSeconds(3));
            TestNode stopping = cluster.node(5);
            cluster.nodes.pause(cluster.node(0));
            Lease request = stopping.p2p().shedLocks().acquire(LockCluster.JOB, LONG, ZERO, null);
            cluster.advance(ofSeconds(1));

            request.withdraw();
            for (int successor = 1; successor <= 4; successor++) {
                cluster.advance(ofSeconds(3));
                cluster.nodes.pause(cluster.node(successor));
            }

            assertThat(request.granted()).isCompletedWithValue(Lease.Result.UNDECIDED);
            assertThat(request.ended()).isCompleted();
            cluster.nodes.nodes().subList(0, 5).forEach(cluster.nodes::resume);
            cluster.advance(ofSeconds(40));
            cluster.assertFree(cluster.node(1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void minimumDurationOutlastsARestartOfAllNodes(boolean crash) {
        try (LockCluster cluster = new LockCluster(2)) {
            cluster.take(cluster.node(0), DAY, DAY).unlock();

            cluster.nodes.nodes().forEach(crash ? cluster.nodes::crash : cluster.nodes::stop);
            // As the starter does for an application that has only locks.
            cluster.node(1).p2p().declare(DataUse.NONE);
            cluster.nodes.restart(cluster.node(1));

            cluster.assertLocked(cluster.node(1));
            assertThat(cluster.lock(cluster.node(1), "other", LONG, ZERO)).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void minimumDurationOutlastsARollingUpdateWithEmptyDisks(int replicas) {
        try (LockCluster cluster = new LockCluster(replicas)) {
            cluster.take(cluster.node(0), DAY, DAY).unlock();

            for (TestNode old : cluster.nodes.nodes()) {
                TestNode added = cluster.nodes.add();
                cluster.assertLocked(added);
                cluster.nodes.remove(old);
                cluster.assertLocked(added);
            }
        }
    }

    @Test
    void lockOfANodeThatCrashesRightAfterTheGrantIsKeptUntilItsEnd() {
        try (LockCluster cluster = new LockCluster(3)) {
            TestNode holder = cluster.decider(0);
            cluster.take(holder, ofSeconds(30), ZERO);
            Duration taken = cluster.nodes.now();

            cluster.nodes.crash(holder);

            cluster.advanceTo(taken, ofSeconds(25));
            cluster.assertLocked(cluster.node(1));
            cluster.advanceTo(taken, ofMillis(30_100));
            cluster.assertFree(cluster.node(2));
        }
    }

    /** The leader ends at each step of a request: before it, between grant and replication, and before the reply. */
    @ParameterizedTest
    @ValueSource(ints = {0, 7, 12, 17, 22, 27})
    void exactlyOneOfTwoCallersGetsTheLockWhenTheLeaderEndsMeanwhile(int millis) {
        for (boolean crash : List.of(true, false)) {
            try (LockCluster cluster = new LockCluster(3)) {
                cluster.nodes.latency(ofMillis(5), ofMillis(5));
                TestNode leader = cluster.decider(0);
                cluster.assertFree(cluster.node(1));
                Lease first = cluster.node(1).p2p().shedLocks().acquire(JOB, LONG, ZERO, null);
                cluster.advance(ofMillis(millis));

                if (crash) {
                    cluster.nodes.crash(leader);
                } else {
                    cluster.nodes.stop(leader);
                }
                Lease second = cluster.node(2).p2p().shedLocks().acquire(JOB, LONG, ZERO, null);

                assertThat(List.of(first.granted().join(), second.granted().join()))
                        .containsExactlyInAnyOrder(Lease.Result.DONE, Lease.Result.REFUSED);
            }
        }
    }

    @Test
    void operatorSeesAndFreesTheLockOfACrashedNode() {
        try (LockCluster cluster = new LockCluster(3)) {
            cluster.take(cluster.node(0), DAY, DAY);
            cluster.nodes.crash(cluster.node(0));
            cluster.advance(ofSeconds(1));
            Locks locks = cluster.node(1).p2p().shedLocks();
            assertThat(locks.held().join())
                    .map(LockStatus::holder)
                    .containsExactly(cluster.node(0).name());

            assertThat(locks.free(JOB).join()).isEqualTo(Lease.Result.DONE);

            assertThat(locks.free(JOB).join()).isEqualTo(Lease.Result.REFUSED);
            assertThat(locks.held().join()).isEmpty();
            cluster.assertFree(cluster.node(2));
        }
    }

    @Test
    void callWaitsForTheFailover() {
        try (LockCluster cluster = new LockCluster(2)) {
            cluster.nodes.crash(cluster.decider(0));

            cluster.assertFree(cluster.node(1));
        }
    }

    @Test
    void releaseIsNotLostInAFailover(CapturedOutput output) {
        try (LockCluster cluster = new LockCluster(3)) {
            TestNode leader = cluster.decider(0);
            SimpleLock lock = cluster.take(cluster.node(1));
            cluster.nodes.crash(leader);

            lock.unlock();
            cluster.nodes.stop(cluster.node(1));

            cluster.assertFree(cluster.node(2));
            assertThat(output).doesNotContain("Lock job");
        }
    }

    @Test
    void extensionIsNotLostInAFailoverThatOutlastsTheLock() {
        try (LockCluster cluster = new LockCluster(3)) {
            TestNode leader = cluster.decider(0);
            cluster.assertFree(cluster.node(2));
            SimpleLock lock = cluster.take(cluster.node(1), ofSeconds(2), ZERO);
            cluster.nodes.crash(leader);
            Lease rival = cluster.node(2).p2p().shedLocks().acquire(JOB, LONG, ZERO, null);

            assertThat(lock.extend(LONG, ZERO)).isPresent();

            assertThat(rival.granted().join()).isEqualTo(Lease.Result.REFUSED);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void taskThatEndsAfterItsNodeHasLeftReleasesItsLock(int size) {
        try (LockCluster cluster = new LockCluster(size)) {
            TestNode holder = cluster.node(0);
            SimpleLock lock = cluster.take(holder);
            cluster.nodes.await(holder.p2p().retire().toCompletableFuture()::isDone, LONG);
            cluster.nodes.await(holder.p2p().leave().toCompletableFuture()::isDone, LONG);

            lock.unlock();
            cluster.nodes.restart(holder);

            cluster.assertFree(cluster.node(size - 1));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-20, 20})
    void lockEndsInTimeAfterAFailoverToANodeWhoseClockDiffers(int seconds) {
        try (LockCluster cluster = new LockCluster(2)) {
            cluster.nodes.clock(cluster.node(1), ofSeconds(seconds));
            cluster.advance(ofSeconds(5));
            cluster.take(cluster.node(0), ofSeconds(15), ZERO);
            Duration taken = cluster.nodes.now();
            cluster.advance(ofSeconds(1));

            cluster.nodes.crash(cluster.node(0));

            cluster.advanceTo(taken, ofSeconds(14));
            cluster.assertLocked(cluster.node(1));
            cluster.advanceTo(taken, ofMillis(15_100));
            cluster.assertFree(cluster.node(1));
        }
    }

    @Test
    void isolatedNodeGrantsNoLock() {
        try (LockCluster cluster = new LockCluster(3)) {
            TestNode alone = cluster.decider(0);
            cluster.nodes.partition(alone);
            cluster.advance(ofSeconds(30));

            cluster.assertLocked(alone);
            cluster.assertFree(cluster.node(1));
        }
    }

    @Test
    void holderIsWarnedIfTheOtherSideOfAPartitionHasTakenItsLock(CapturedOutput output) {
        ClaimConfig available = ClaimConfig.builder()
                .duringPartition(PartitionPolicy.AVAILABILITY)
                .build();
        try (LockCluster cluster =
                new LockCluster(LockCluster.builder(3).configure((node, index) -> node.with(available)))) {
            TestNode alone = cluster.decider(0);
            cluster.nodes.partition(alone);
            cluster.advance(ofSeconds(30));
            SimpleLock lost = cluster.take(alone);
            cluster.take(cluster.node(1));
            cluster.nodes.heal();
            cluster.nodes.awaitConnected();
            cluster.advance(ofSeconds(10));

            lost.unlock();

            assertThat(output).contains("guarantee_weakened:lock:job: Lock job was lost while its task ran");
            cluster.assertLocked(cluster.node(2));
        }
    }

    @Test
    void callIsSkippedWithAWarningIfNoNodeDecides(CapturedOutput output) {
        try (LockCluster cluster = new LockCluster(1)) {
            TestNode node = cluster.decider(0);
            node.p2p()
                    .leaders()
                    .resign("shedlock:job", LONG)
                    .toCompletableFuture()
                    .join();

            cluster.assertLocked(node);

            assertThat(output).contains("calls_failing:lock:job: No node has decided on lock job in time");
        }
    }

    /** The third node campaigns in the election of the lock itself. As another application, it does not stand by. */
    private static LockCluster withNodeThatLocksByLeading() {
        return new LockCluster(LockCluster.builder(3)
                .configure((node, index) -> node.with(Scope.of(index < 2 ? "new" : "old", null))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeThatLocksByLeadingDoesNotSucceedTheLeaderOfAHeldLock(boolean crash) {
        try (LockCluster cluster = withNodeThatLocksByLeading()) {
            TestNode holder = cluster.node(0);
            cluster.take(holder, DAY, DAY).unlock();

            if (crash) {
                cluster.nodes.crash(holder);
            } else {
                cluster.nodes.stop(holder);
            }
            Candidacy old = cluster.node(2).p2p().leaders().campaign("shedlock:job");

            for (int second = 0; second < 400; second++) {
                cluster.advance(ofSeconds(1));
                assertThat(old.leadership()).isEmpty();
            }
        }
    }

    @Test
    void lockIsRefusedWhileANodeHoldsItByLeading() {
        try (LockCluster cluster = withNodeThatLocksByLeading()) {
            Candidacy old = cluster.node(2).p2p().leaders().campaign("shedlock:job");
            cluster.nodes.await(() -> old.leadership().isPresent(), LONG);

            cluster.assertLocked(cluster.node(0));
            old.close();
            cluster.advance(ofSeconds(1));

            cluster.assertFree(cluster.node(0));
        }
    }

    @Test
    void turningTheScopeOnKeepsTheLock() {
        List<Scope> scopes =
                List.of(Scope.of("orders", null), Scope.of("billing", "billing"), Scope.of("orders", "orders"));
        try (LockCluster cluster =
                new LockCluster(LockCluster.builder(2).configure((node, index) -> node.with(scopes.get(index))))) {
            TestNode unscoped = cluster.node(0);
            cluster.take(unscoped, DAY, DAY).unlock();
            cluster.assertFree(cluster.node(1));

            TestNode scoped = cluster.nodes.add();
            cluster.assertLocked(scoped);
            cluster.nodes.remove(unscoped);

            cluster.assertLocked(scoped);
            cluster.assertFree(cluster.node(0));
            assertThat(scoped.p2p().nameConflicts()).isEmpty();
        }
    }

    @Test
    void laterApplicationDoesNotGetALockThatTheEarlierUses() {
        List<String> applications = List.of("orders", "billing");
        try (LockCluster cluster = new LockCluster(LockCluster.builder(2)
                .configure((node, index) -> node.with(Scope.of(applications.get(index), null))))) {
            cluster.assertFree(cluster.node(0));

            cluster.assertLocked(cluster.node(1));
            cluster.assertFree(cluster.node(0));

            cluster.advance(Duration.ofMinutes(7));
            cluster.assertFree(cluster.node(1));
        }
    }

    @Test
    void bothApplicationsReportANameThatTheyUseAtDifferentTimes() {
        List<String> applications = List.of("orders", "billing", "shipping");
        try (LockCluster cluster = new LockCluster(LockCluster.builder(3)
                .configure((node, index) -> node.with(Scope.of(applications.get(index), null))))) {
            cluster.take(cluster.node(0), LONG, ofSeconds(30)).unlock();
            cluster.advance(LONG);
            assertThat(cluster.nodes.nodes())
                    .allMatch(node -> node.p2p().nameConflicts().isEmpty());

            cluster.assertFree(cluster.node(1));
            cluster.advance(ofSeconds(1));

            assertThat(cluster.nodes.nodes())
                    .map(node -> node.p2p().nameConflicts().stream()
                            .map(NameConflict::application)
                            .toList())
                    .containsExactly(List.of("billing"), List.of("orders"), List.of());
        }
    }
}
