package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.spring.boot.shedlock.P2pLockProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

/** ShedLock's locks. The writer unlocks the first ones at once, and keeps the last ones. */
final class LockItems implements Items {

    /** The provider also returns no lock when no leader has decided for this long, which is not a refusal. */
    private static final Duration UNDECIDED = Duration.ofSeconds(29);

    private final Executor callers = Executors.newFixedThreadPool(16);
    private final AtomicInteger held = new AtomicInteger();
    private final Set<Integer> grantedTwice = ConcurrentHashMap.newKeySet();
    private final LockProvider provider;
    private final LeaderElection leaders;
    private final int size;
    private final int firstKept;

    LockItems(BarrelP2p node, int size, int kept) {
        this.provider = new P2pLockProvider(node);
        this.leaders = node.leaders();
        this.size = size;
        this.firstKept = size - kept;
    }

    @Override
    public CompletionStage<?> write(int item) {
        return CompletableFuture.runAsync(() -> take(item), callers);
    }

    private void take(int item) {
        SimpleLock lock = lock(item).orElseThrow(() -> new IllegalStateException("A free lock was not granted"));
        if (item < firstKept) {
            lock.unlock();
        } else {
            held.incrementAndGet();
        }
    }

    /** The kept locks that this node is refused, and has never been granted. The others count without a test. */
    @Override
    public BitSet inventory() {
        var refusals = IntStream.range(firstKept, size)
                .mapToObj(item -> CompletableFuture.supplyAsync(() -> isRefused(item), callers))
                .toList();
        return Items.matching(
                size, item -> item < firstKept || refusals.get(item - firstKept).join());
    }

    private boolean isRefused(int item) {
        long begin = System.nanoTime();
        lock(item).ifPresent(lock -> {
            grantedTwice.add(item);
            lock.unlock();
        });
        return !grantedTwice.contains(item) && System.nanoTime() - begin < UNDECIDED.toNanos();
    }

    /** The kept locks that this node holds, plus those whose election it leads. */
    @Override
    public int work() {
        return held.get()
                + Items.matching(size, item -> item >= firstKept && leaders.isLeader("shedlock:lock-" + item))
                        .cardinality();
    }

    private Optional<SimpleLock> lock(int item) {
        return provider.lock(new LockConfiguration(Instant.now(), "lock-" + item, Duration.ofHours(1), Duration.ZERO));
    }
}
