package io.barrel.p2p.spring.boot.shedlock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.test.QuicCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.testsupport.node.PatientNodes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What ShedLock requires of a provider, between real nodes. */
@Tag("long")
@Tag("extended")
class LocksInClusterTests {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int THREADS = 8;
    private static final int ROUNDS = 15;

    private static Optional<SimpleLock> lock(P2pLockProvider provider, Duration atMost) {
        return provider.lock(new LockConfiguration(Instant.now(), "job", atMost, Duration.ZERO));
    }

    /** The nodes are patient, because nodes that lose each other on a busy machine could both have the lock. */
    @Test
    void eightThreadsOfThreeNodesCountWithoutLoss() {
        countWithoutLoss(TestCluster.builder(3)
                .configure((node, index) -> PatientNodes.configure(node, TestCluster.COOKIE))
                .quic());
    }

    private static void countWithoutLoss(QuicCluster started) {
        AtomicInteger counter = new AtomicInteger();
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (QuicCluster cluster = started) {
            cluster.awaitConnected();
            List<P2pLockProvider> providers = cluster.nodes().stream()
                    .map(node -> new P2pLockProvider(node.p2p()))
                    .toList();

            CompletableFuture.allOf(IntStream.range(0, THREADS)
                            .mapToObj(i -> CompletableFuture.runAsync(
                                    () -> count(providers.get(i % providers.size()), counter), threads))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();

            assertThat(counter).hasValue(THREADS * ROUNDS);
        } finally {
            threads.shutdownNow();
        }
    }

    private static void count(P2pLockProvider provider, AtomicInteger counter) {
        AtomicInteger rounds = new AtomicInteger();
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    lock(provider, PATIENCE).ifPresent(lock -> {
                        int seen = counter.get();
                        IntStream.range(0, 1_000).forEach(i -> Thread.onSpinWait());
                        counter.set(seen + 1);
                        rounds.incrementAndGet();
                        lock.unlock();
                    });
                    return rounds.get() == ROUNDS;
                });
    }
}
