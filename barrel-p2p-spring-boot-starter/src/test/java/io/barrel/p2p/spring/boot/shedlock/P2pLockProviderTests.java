package io.barrel.p2p.spring.boot.shedlock;

import static io.barrel.p2p.spring.boot.shedlock.LockCluster.JOB;
import static io.barrel.p2p.spring.boot.shedlock.LockCluster.LONG;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.test.TestNode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import net.javacrumbs.shedlock.support.LockException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.ArgumentCaptor;

/** What ShedLock requires of a provider, checked from another node than the one that holds the lock. */
@Tag("long")
class P2pLockProviderTests {

    @AutoClose
    private final LockCluster cluster = new LockCluster(3);

    private final TestNode a = cluster.node(0);
    private final TestNode b = cluster.node(1);
    private final TestNode c = cluster.node(2);

    @Test
    void anyNodeGetsTheLockRightAfterItsRelease() {
        for (int round = 0; round < 12; round++) {
            TestNode holder = cluster.node(round % 3);
            SimpleLock lock = cluster.take(holder);
            cluster.nodes.nodes().forEach(cluster::assertLocked);
            lock.unlock();
        }
        cluster.assertFree(c);
    }

    @Test
    void namesAreIndependent() {
        cluster.take(a);

        assertThat(cluster.lock(b, "other", LONG, ZERO)).isPresent();
        assertThat(cluster.lock(a, "other", LONG, ZERO)).isEmpty();
    }

    @Test
    void lockEndsByItselfAndItsHolderCannotFreeTheNextOne() {
        cluster.decider(0);
        SimpleLock ended = cluster.take(b, ofMillis(50), ZERO);
        cluster.advance(ofMillis(100));
        cluster.take(c);

        ended.unlock();

        cluster.assertLocked(a);
    }

    @Test
    void releasedLockIsKeptForAtLeastItsTime() {
        cluster.decider(0);
        cluster.take(b, ofSeconds(4), ofSeconds(2)).unlock();
        Duration released = cluster.nodes.now();

        cluster.advanceTo(released, ofMillis(1_700));
        cluster.assertLocked(c);
        cluster.assertLocked(b);
        cluster.advanceTo(released, ofMillis(2_100));
        cluster.assertFree(c);
    }

    @Test
    void lockMayLastForever() {
        Duration forEver = ChronoUnit.FOREVER.getDuration();
        SimpleLock lock = cluster.take(a, forEver, ZERO);
        cluster.assertLocked(b);

        lock.unlock();

        cluster.assertFree(b);
    }

    @Test
    void lockCanBeExtendedAgainAndAgain() {
        cluster.decider(0);
        SimpleLock lock = cluster.take(b, ofSeconds(2), ZERO);
        for (int i = 0; i < 3; i++) {
            lock = lock.extend(ofSeconds(10), ZERO).orElseThrow();
            cluster.advance(ofSeconds(8));
            cluster.assertLocked(c);
        }

        lock.unlock();

        cluster.assertFree(c);
    }

    @Test
    void extensionSetsTheMinimumDurationAndReplacesTheHandle() {
        SimpleLock first = cluster.take(a, ofSeconds(10), ZERO);
        SimpleLock second = first.extend(ofSeconds(10), ofSeconds(9)).orElseThrow();

        assertThatIllegalStateException().isThrownBy(first::unlock);
        assertThatIllegalStateException().isThrownBy(() -> first.extend(LONG, ZERO));
        second.unlock();
        assertThatIllegalStateException().isThrownBy(() -> second.extend(LONG, ZERO));
        cluster.assertLocked(b);
        cluster.advance(ofSeconds(9));
        cluster.assertFree(b);
    }

    @Test
    void endedLockCannotBeExtended() {
        cluster.decider(0);
        SimpleLock lock = cluster.take(b, ofMillis(2), ZERO);
        cluster.advance(ofMillis(4));

        assertThat(lock.extend(LONG, ZERO)).isEmpty();
        cluster.assertFree(c);
    }

    @Test
    void taskCanAssertAndExtendItsLock() {
        new DefaultLockingTaskExecutor(cluster.provider(a))
                .executeWithLock(
                        (Runnable) () -> {
                            LockAssert.assertLocked();
                            LockExtender.extendActiveLock(LONG, ZERO);
                            cluster.advance(ofSeconds(5));
                            cluster.assertLocked(b);
                        },
                        LockCluster.configuration(JOB, ofSeconds(1), ZERO));

        cluster.assertFree(b);
    }

    @Test
    void lockCanBeKeptAlive() {
        ScheduledExecutorService timer = mock(RETURNS_MOCKS);
        SimpleLock lock = new KeepAliveLockProvider(cluster.provider(a), timer)
                .lock(LockCluster.configuration(JOB, ofSeconds(30), ZERO))
                .orElseThrow();
        ArgumentCaptor<Runnable> extension = ArgumentCaptor.captor();
        var unused = verify(timer).schedule(extension.capture(), anyLong(), any());

        cluster.advance(ofSeconds(20));
        extension.getValue().run();
        cluster.advance(ofSeconds(20));

        cluster.assertLocked(b);
        lock.unlock();
        cluster.assertFree(b);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ä", "\n", "\ud800"})
    void nameMayBeLongAndHaveAnyCharacters(String character) {
        String name = character.repeat(255);

        assertThat(cluster.lock(a, name + 1, LONG, ZERO)).isPresent();
        assertThat(cluster.lock(b, name + 1, LONG, ZERO)).isEmpty();
        assertThat(cluster.lock(b, name + 2, LONG, ZERO)).isPresent();
    }

    @Test
    void recordsAndElectionsGoAwayAndAreNoMapOfTheApplication() {
        cluster.take(a, LONG, ofMinutes(1)).unlock();
        cluster.advance(ofSeconds(1));
        var records = b.p2p().maps().map("barrel_p2p:locks", MapFormat.TEXT, MapFormat.TEXT);
        assertThat(records.size()).isOne();
        assertThat(b.p2p().maps().maps()).isEmpty();

        cluster.advance(ofMinutes(8));

        assertThat(records.size()).isZero();
        assertThat(b.p2p().leaders().elections()).isEmpty();
    }

    @Test
    void nodeWithTooManyTakenLocksReportsItUntilOneIsFree() {
        cluster.nodes.remove(b);
        cluster.nodes.remove(c);
        List<Lease> taken = IntStream.range(0, 1_000)
                .mapToObj(i -> a.p2p().shedLocks().acquire("lock-" + i, LONG, ZERO, null))
                .toList();
        assertThat(taken).allMatch(lease -> lease.granted().join() == Lease.Result.DONE);

        assertThatThrownBy(() -> cluster.lock(a))
                .isInstanceOf(LockException.class)
                .hasMessage("Cannot lock job: 1000 other locks are held on this node");
        assertThat(taken.get(7).release().join()).isEqualTo(Lease.Result.DONE);
        cluster.assertFree(a);
    }

    @Test
    void withdrawnRequestLeavesNoLockBehind() {
        cluster.decider(0);
        cluster.assertFree(b);
        Lease lease = b.p2p().shedLocks().acquire(JOB, LONG, LONG, null);

        lease.cancel();

        cluster.advance(ofSeconds(1));
        cluster.assertFree(c);
    }

    @Test
    void stoppingNodeWaitsForItsTaskWhileOthersGetItsFreeLocks() {
        cluster.decider(0);
        SimpleLock running = cluster.lock(a, "import", LONG, ZERO).orElseThrow();

        CompletableFuture<Void> finished = cluster.provider(a).finish().toCompletableFuture();

        cluster.assertLocked(a);
        cluster.assertFree(b);
        assertThat(finished).isNotDone();
        running.unlock();
        assertThat(finished).succeedsWithin(ofSeconds(30));
        cluster.provider(a).open();
        cluster.assertFree(a);
    }

    @Test
    void stoppedNodeAndNodeThatHasLeftAreRefusedAtOnce() {
        cluster.nodes.stop(a);
        // Otherwise it might join the node that has left, which would make that a member again.
        cluster.nodes.stop(c);
        cluster.nodes.await(b.p2p().leave().toCompletableFuture()::isDone, LONG);
        Duration before = cluster.nodes.now();

        cluster.assertLocked(a);
        cluster.assertLocked(b);

        assertThat(cluster.nodes.now()).isEqualTo(before);
    }

    @Test
    void closedProviderLeavesItsElections() {
        cluster.decider(0);

        cluster.provider(a).close();

        cluster.assertLocked(a);
        cluster.advance(ofSeconds(15));
        assertThat(b.p2p().leaders().elections()).isEmpty();
    }
}
