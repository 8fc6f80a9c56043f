package io.barrel.p2p.test;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.state.keyed.BucketFunction;
import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.lock.LockLostException;
import io.barrel.p2p.lock.LockNotAcquiredException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Five nodes take locks and count in buckets while one kind of fault recurs. The scenario keeps its own record of the
 * holders, their tokens and the counts, and judges by that.
 */
final class KeyedScenario {

    enum Fault {
        ROLLING_UPDATE,
        KILL,
        PAUSE,
        LOSS,
        PARTITION
    }

    /** Adds one to the state, and returns that. The bucket is never full. */
    static final BucketFunction COUNTER = (state, command, wallMillis) -> {
        long count = state == null ? 1 : ByteBuffer.wrap(state).getLong() + 1;
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).putLong(0, count);
        return new BucketFunction.Effect(bytes.duplicate(), bytes, BucketFunction.NEVER, BucketFunction.NEVER);
    };

    private static final int KEYS = 12;
    private static final int CALLERS = 4;
    private static final long STEP_MILLIS = 50;
    private static final long LONG_HOLD_MILLIS = 9_000;

    /** A holder on the side without the lease may learn of its loss so long after the next grant. */
    private static final long LEARN_MILLIS = 2_000;

    private static final Duration WAIT = Duration.ofSeconds(20);

    private record Holder(TestNode node, DistributedLock lock, long until) {}

    private record Waiter(TestNode node, CompletableFuture<DistributedLock> lock) {}

    final List<String> violations = new ArrayList<>();
    int grants;
    int lost;
    int overlaps;

    private final Fault fault;
    private final boolean withDatabase;
    private final Random random;
    private final PartitionedDeployment nodes;
    private final List<Holder> holders = new ArrayList<>();
    private final Map<Holder, Long> displaced = new LinkedHashMap<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private final Map<String, Fence> lastTokens = new HashMap<>();
    private final Set<String> tokens = new HashSet<>();
    private final Map<String, List<Long>> counts = new TreeMap<>();
    private final List<CompletableFuture<?>> commands = new ArrayList<>();
    private final Set<TestNode> ending = new HashSet<>();
    private boolean isCalm;

    KeyedScenario(long seed, Fault fault, boolean withDatabase) {
        this.fault = fault;
        this.withDatabase = withDatabase;
        this.random = new Random(seed);
        try (PartitionedDeployment deployment = new PartitionedDeployment(seed, withDatabase)) {
            this.nodes = deployment;
            IntStream.range(0, 5).forEach(any -> nodes.start(KeyedScenario::enable));
            nodes.advance(10);
            for (int round = 0; round < 4; round++) {
                run(1_000 + random.nextInt(3_000));
                injectFault();
                run(random.nextInt(12_000));
            }
            run(45_000);
            isCalm = true;
            // Until the long holds end, all callers may be waiting for them.
            run(LONG_HOLD_MILLIS);
            int before = grants;
            run(5_000);
            check(grants > before, "no lock is granted in the end");
            finish();
        }
    }

    static void enable(TestNode node) {
        node.p2p().locksClient().enable();
        node.p2p().buckets().enable(COUNTER, 10);
    }

    static CompletableFuture<Long> count(TestNode node, String key) {
        return node.p2p()
                .buckets()
                .execute(key, new byte[1], Duration.ofSeconds(5))
                .thenApply(bytes -> ByteBuffer.wrap(bytes).getLong());
    }

    private void injectFault() {
        List<TestNode> running = new ArrayList<>(nodes.running());
        Collections.shuffle(running, random);
        TestNode victim = running.get(0);
        switch (fault) {
            case ROLLING_UPDATE -> replace(running.subList(0, 1 + random.nextInt(3)));
            case KILL -> {
                ending.add(victim);
                nodes.cluster.crash(victim);
                run(random.nextInt(8_000));
                nodes.start(KeyedScenario::enable);
            }
            case PAUSE -> {
                nodes.cluster.pause(victim);
                run(500 + random.nextInt(15_000));
                nodes.cluster.resume(victim);
            }
            case LOSS -> {
                nodes.cluster.cut(victim, running.get(1));
                nodes.cluster.cut(running.get(1), victim);
                run(random.nextInt(15_000));
                nodes.cluster.heal();
            }
            case PARTITION -> {
                nodes.cluster.partition(running.subList(0, 1 + random.nextInt(2)));
                run(2_000 + random.nextInt(30_000));
                nodes.cluster.heal();
            }
        }
    }

    /** As Spring stops an instance: it leaves, serves on, finishes its requests, and stops. */
    @SuppressWarnings("FutureReturnValueIgnored") // the stop waits for it
    private void replace(List<TestNode> old) {
        old.forEach(any -> nodes.start(KeyedScenario::enable));
        run(random.nextInt(5_000));
        old.forEach(node -> node.p2p().leave());
        run(random.nextInt(12_000));
        ending.addAll(old);
        for (int i = 0; i < 1_000 && isUsed(old); i++) {
            step();
        }
        run(200);
        old.forEach(nodes.cluster::stop);
    }

    private boolean isUsed(List<TestNode> some) {
        return Stream.concat(
                        holders.stream().map(Holder::node), waiters.stream().map(Waiter::node))
                .anyMatch(some::contains);
    }

    private void run(long millis) {
        for (long end = nodes.now() + millis; nodes.now() < end; ) {
            step();
        }
    }

    private void step() {
        release();
        for (TestNode node : nodes.running()) {
            if (!ending.contains(node)) {
                call(node);
            }
        }
        nodes.cluster.advance(Duration.ofMillis(STEP_MILLIS));
    }

    private void release() {
        displaced.keySet().retainAll(holders);
        displaced.forEach((holder, since) -> check(
                nodes.now() - since < LEARN_MILLIS
                        || holder.node().state() != TestNode.State.RUNNING
                        || !holder.lock().isHeld(),
                holder.node().name() + " does not learn that it has lost "
                        + holder.lock().key()));
        for (Holder holder : List.copyOf(holders)) {
            if (holder.node().state() == TestNode.State.RUNNING && holder.until() <= nodes.now()) {
                holders.remove(holder);
                try {
                    holder.lock().close();
                } catch (LockLostException e) {
                    lost++;
                    check(
                            !isCalm && mayLose(),
                            holder.node().name() + " has lost " + holder.lock().key());
                }
            }
        }
    }

    /** With a database, all nodes stop working when the holder of the lease fails. */
    private boolean mayLose() {
        return fault == Fault.PAUSE || fault == Fault.PARTITION || (withDatabase && fault == Fault.KILL);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the record has the outcome
    private void call(TestNode node) {
        long busy = Stream.concat(
                        holders.stream().map(Holder::node), waiters.stream().map(Waiter::node))
                .filter(node::equals)
                .count();
        if (busy < CALLERS) {
            Duration wait = random.nextInt(4) == 0 ? Duration.ZERO : WAIT;
            Waiter waiter = new Waiter(
                    node,
                    node.p2p()
                            .locks()
                            .acquireAsync("key-" + random.nextInt(KEYS), wait)
                            .toCompletableFuture());
            waiters.add(waiter);
            waiter.lock().whenComplete((lock, failure) -> onAnswered(waiter, lock, failure));
        }
        String bucket = "bucket-" + random.nextInt(KEYS);
        commands.add(count(node, bucket).handle((count, failure) -> {
            if (failure == null) {
                counts.computeIfAbsent(bucket, same -> new ArrayList<>()).add(count);
            }
            check(
                    failure == null || (!isCalm && fault != Fault.ROLLING_UPDATE),
                    "a command of " + node.name() + " fails: " + failure);
            return count;
        }));
    }

    private void onAnswered(Waiter waiter, @Nullable DistributedLock lock, @Nullable Throwable failure) {
        waiters.remove(waiter);
        if (lock == null) {
            boolean isBusy = failure != null
                    && Futures.cause(failure) instanceof LockNotAcquiredException e
                    && e.reason() == LockNotAcquiredException.Reason.BUSY;
            check(
                    isBusy || (!isCalm && fault != Fault.ROLLING_UPDATE),
                    waiter.node().name() + " is refused: " + failure);
            return;
        }
        grants++;
        check(
                tokens.add(lock.key() + lock.fence().term()) || fault == Fault.PARTITION,
                "the token " + lock.fence() + " is repeated");
        if (lock.isHeld()) {
            Fence last = lastTokens.put(lock.key(), lock.fence());
            check(last == null || last.compareTo(lock.fence()) < 0 || maySplit(), lock.fence() + " follows " + last);
        }
        for (Holder other : holders) {
            if (other.lock().key().equals(lock.key()) && other.node().isUp()) {
                overlaps++;
                check(
                        !isCalm && (fault == Fault.PAUSE || fault == Fault.PARTITION),
                        waiter.node().name() + " overlaps " + other.node().name() + " in " + lock.key());
                if (!maySplit() && lock.isHeld()) {
                    displaced.putIfAbsent(other, nodes.now());
                }
            }
        }
        long millis = random.nextInt(40) == 0 && !isCalm ? LONG_HOLD_MILLIS : random.nextInt(400);
        holders.add(new Holder(waiter.node(), lock, nodes.now() + millis));
    }

    private boolean maySplit() {
        return fault == Fault.PARTITION && !withDatabase && !isCalm;
    }

    private void finish() {
        ending.addAll(nodes.running());
        run(WAIT.toMillis() + 12_000);
        check(waiters.isEmpty(), waiters.size() + " waiters are forgotten");
        check(commands.stream().allMatch(CompletableFuture::isDone), "a command has no outcome");
        for (TestNode node : nodes.running()) {
            for (int key = 0; key < KEYS; key++) {
                Optional<DistributedLock> lock = node.p2p().locks().tryAcquire("key-" + key);
                check(lock.isPresent(), "key-" + key + " is never released");
                lock.ifPresent(DistributedLock::close);
            }
        }
        if (fault == Fault.ROLLING_UPDATE) {
            counts.forEach((bucket, all) -> check(
                    all.stream().distinct().count() == all.size() && Collections.max(all) == all.size(),
                    bucket + " was refilled, or a command was repeated"));
        }
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            violations.add(nodes.now() + " ms: " + otherwise);
        }
    }
}
