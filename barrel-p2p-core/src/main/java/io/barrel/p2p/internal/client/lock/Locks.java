package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.client.lock.Lease.Result;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.LockMap;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks of a node that may be started and stopped. Any node gets a free lock, and until when a lock is held is
 * replicated and on disk. Pauses and network partitions can lead to two holders, unless locks are exclusive: see
 * {@link LockLease}.
 *
 * <p>Any thread may call it, and no method blocks: requests go to the loop, and their open futures are in a concurrent
 * map. The thread that starts or stops the node writes the volatile {@link RunningLocks}.
 */
public final class Locks implements Capability {

    /** How long a request waits for a leader to decide. Longer than a lone node waits before it leads. */
    public static final Duration DECISION_TIMEOUT = Duration.ofSeconds(30);

    /** The maximum number of requests of a node that wait at a time. */
    static final int MAX_CALLS = 10_000;

    static final String ADDRESS = Messaging.RESERVED_PREFIX + "lock";
    static final String COPY_ADDRESS = Messaging.RESERVED_PREFIX + "lock-copy";

    /** The key under which the context of a request names its sender's guarantee. */
    static final String GUARANTEE = "guarantee";

    private final Supplier<Optional<? extends LockPort>> engine;
    private final LockServices services;
    private final CompletableFuture<Void> firstStart = new CompletableFuture<>();
    private final AtomicLong tokens = new AtomicLong();

    /** What completes each future that the loop is to complete, if the node stops before. */
    private final Map<Object, Runnable> open = new ConcurrentHashMap<>();

    private volatile @Nullable RunningLocks running;

    /**
     * Creates the locks of a node that has not started.
     *
     * @param engine empty while the node does not run
     */
    public Locks(Supplier<Optional<? extends LockPort>> engine, LockServices services) {
        this.engine = engine;
        this.services = services;
    }

    /**
     * Asks for a lock. It is refused at once while the node does not run or has left its cluster.
     *
     * @param name any text
     * @param atMost when the lock ends by itself, counted from the grant; cut to a hundred years
     * @param atLeast for how long it is held even if it is released earlier
     * @param task names the scheduled task that asks; null for other callers. A scheduled task is also refused if
     *     another node has run the same tick
     */
    public Lease acquire(String name, Duration atMost, Duration atLeast, @Nullable String task) {
        RunningLocks locks = running;
        String known = LockNames.of(name);
        long token = tokens.incrementAndGet();
        long atMostMillis = Lease.millis(atMost);
        long atLeastMillis = Lease.millis(atLeast);
        String scheduled = task == null ? null : LockNames.of(task);
        CompletableFuture<Result> decision = future(locks, Result.REFUSED);
        LockLease exclusive = locks == null ? null : leaseOf(locks, known, locks.node.name(), token);
        Lease lease = new Lease(
                this, known, token, decision, exclusive == null ? decision : future(locks, Result.REFUSED), exclusive);
        completeOnStop(locks, lease.end(), () -> lease.end().complete(null));
        Runnable ask =
                () -> ask(locks, lease, machine -> machine.acquire(lease, atMostMillis, atLeastMillis, scheduled));
        if (exclusive == null && locks != null && locks.node.defersWork()) {
            lease.refuse();
        } else if (exclusive == null) {
            ask.run();
        } else {
            acquireExclusively(lease, exclusive, ask, () -> exclusive.acquire(atMostMillis, atLeastMillis));
        }
        return lease;
    }

    private static void ask(@Nullable RunningLocks locks, Lease lease, Consumer<LockMachine> request) {
        if (locks != null) {
            locks.post(machine -> {
                try {
                    request.accept(machine);
                } catch (RuntimeException e) {
                    lease.decision().completeExceptionally(e);
                    lease.end().complete(null);
                }
            });
        }
    }

    /** Asks the cluster and then the arbiter. The grant is given back if the arbiter does not confirm it. */
    @SuppressWarnings("FutureReturnValueIgnored") // the stages complete the futures of the lock
    private static void acquireExclusively(
            Lease lease, LockLease exclusive, Runnable askCluster, Supplier<CompletableFuture<Result>> askArbiter) {
        exclusive.probe().thenAccept(answers -> {
            if (answers) {
                askCluster.run();
            } else {
                lease.refuse();
            }
        });
        lease.decision().whenComplete((decision, failure) -> {
            if (failure != null) {
                lease.granted().completeExceptionally(failure);
            } else if (decision != Result.DONE) {
                lease.granted().complete(decision);
            } else {
                askArbiter.get().thenAccept(result -> {
                    if (!lease.granted().complete(result) || result != Result.DONE) {
                        lease.cancel();
                    }
                });
            }
        });
    }

    /** The lease of a grant; null unless locks are exclusive. */
    private @Nullable LockLease leaseOf(RunningLocks locks, String name, NodeId holder, long token) {
        Leases leases = services.leases();
        return leases.config().lockGuarantee() == Guarantee.EXCLUSIVE
                ? new LockLease(leases, locks.node, name, holder, token)
                : null;
    }

    <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
        RunningLocks locks = running;
        return locks == null ? future : locks.node.awaitable(future);
    }

    /** The locks that are held in the scope of this node, by name; none while it does not run. */
    public CompletableFuture<List<LockStatus>> held() {
        return onLoop(List.of(), (machine, result) -> result.accept(machine.held()));
    }

    /** A problem for each lock that its holder can no longer release. */
    private Stream<Problem> orphaned() {
        return Stream.ofNullable(running)
                .flatMap(locks -> locks.orphaned().stream())
                .map(lock -> ProblemCode.LOCK_ORPHANED.warning(
                        lock.name(),
                        lock.holder() + " stopped or became unreachable while it held this lock, so its task is"
                                + " skipped until " + lock.until().truncatedTo(ChronoUnit.SECONDS)
                                + " (lockAtMostFor).",
                        "If the task no longer runs there, free the lock: DELETE /actuator/p2p/locks/" + lock.name()));
    }

    /** Ends a lock, whichever node has it; {@link Result#REFUSED} if it is not held. The holder is not notified. */
    public CompletableFuture<Result> free(String name) {
        String known = LockNames.of(name);
        return awaitable(freeLease(known)
                .thenCompose(
                        answered -> answered ? freeGrant(known) : CompletableFuture.completedFuture(Result.UNDECIDED)));
    }

    /** Releases the lease of a held lock, if locks are exclusive. Returns false if the arbiter does not answer. */
    private CompletableFuture<Boolean> freeLease(String name) {
        RunningLocks current = running;
        return held().thenCompose(locks -> locks.stream()
                .filter(lock -> lock.name().equals(name))
                .findFirst()
                .map(lock -> current == null ? null : leaseOf(current, name, lock.holder(), lock.token()))
                .map(LockLease::releaseNow)
                .orElseGet(() -> CompletableFuture.completedFuture(true)));
    }

    private CompletableFuture<Result> freeGrant(String known) {
        return call((requests, result) ->
                requests.free(known, token -> new Lease(this, known, token, new CompletableFuture<>()), result));
    }

    /** Completes when the node has started for the first time. */
    public CompletionStage<Void> whenStarted() {
        return firstStart.minimalCompletionStage();
    }

    /** Leaves the elections of the locks that are free, without waiting until they have been idle. */
    public void retire() {
        post(machine -> machine.elections().expire());
    }

    void post(Consumer<LockMachine> input) {
        RunningLocks locks = running;
        if (locks != null) {
            locks.post(input);
        }
    }

    /** Makes a request on the loop; its result is {@link Result#UNDECIDED} if the node does not run. */
    CompletableFuture<Result> call(BiConsumer<LockRequests, Consumer<Result>> request) {
        return onLoop(Result.UNDECIDED, (machine, result) -> request.accept(machine.requests(), result));
    }

    private <T> CompletableFuture<T> onLoop(T atStop, BiConsumer<LockMachine, Consumer<T>> work) {
        RunningLocks locks = running;
        CompletableFuture<T> result = future(locks, atStop);
        if (locks != null) {
            locks.post(machine -> {
                try {
                    work.accept(machine, result::complete);
                } catch (RuntimeException e) {
                    result.completeExceptionally(e);
                }
            });
        }
        return result;
    }

    private <T> CompletableFuture<T> future(@Nullable RunningLocks locks, T atStop) {
        CompletableFuture<T> future =
                locks == null ? new CompletableFuture<>() : locks.node.awaitable(new CompletableFuture<>());
        completeOnStop(locks, future, () -> future.complete(atStop));
        return future;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // removing does not fail
    private void completeOnStop(@Nullable RunningLocks locks, CompletableFuture<?> future, Runnable end) {
        Object key = new Object();
        open.put(key, end);
        future.whenComplete((value, failure) -> open.remove(key));
        if (locks == null || locks != running) {
            end.run();
        }
    }

    @Override
    public void registerHandlers(HandlerRegistry handlers) {
        // In order, so that a cancellation does not overtake its request.
        handlers.add(ADDRESS, this::onRequest);
        handlers.add(COPY_ADDRESS, MessageHandler.unordered(this::onCopyRequest));
    }

    private CompletionStage<ByteBuffer> onRequest(Message message) {
        LockRequest request = LockCodec.request(message.payload());
        String guarantee = message.context().get(GUARANTEE);
        if (guarantee != null && !services.scope().isOtherApplication(request.scope())) {
            services.leases().compareLockGuarantee(message.from(), guarantee);
        }
        RunningLocks locks = running;
        CompletableFuture<LockReply> reply = new CompletableFuture<>();
        completeOnStop(locks, reply, () -> reply.complete(LockReply.of(LockReply.Outcome.UNKNOWN)));
        if (locks != null) {
            locks.post(machine -> machine.onRequest(message.from(), request, reply::complete));
        }
        return reply.thenApply(LockCodec::encode);
    }

    private CompletionStage<ByteBuffer> onCopyRequest(Message message) {
        RunningLocks locks = running;
        return locks == null
                ? CompletableFuture.failedFuture(new IllegalStateException("the node is not running"))
                : locks.map.copy(message.from(), message.payload()).thenApply(stored -> ByteBuffer.allocate(0));
    }

    @Override
    public void registerChecks(Problems problems) {
        // A node that has just joined may not know the holder yet.
        problems.check(Problem.GRACE_PERIOD, this::orphaned);
    }

    @Override
    public void onStarted() {
        engine.get().ifPresent(node -> {
            // Greater than the tokens of an earlier process with the same name.
            long token = tokens.accumulateAndGet(node.wallMillis() << 20, Math::max);
            RunningLocks locks = new RunningLocks(node, services, token);
            running = locks;
            // Nothing is decided before this: the node must win an election first.
            locks.post(machine -> locks.read(locks.map.keys()));
            firstStart.complete(null);
        });
    }

    @Override
    public void onNotice(StateNotice notice) {
        RunningLocks locks = running;
        Set<ByteString> keys = LockMap.changed(notice);
        if (locks != null && !keys.isEmpty()) {
            locks.read(keys);
        }
    }

    @Override
    public void onStopped() {
        RunningLocks locks = running;
        running = null;
        if (locks != null) {
            locks.close();
        }
        List.copyOf(open.values()).forEach(Runnable::run);
    }
}
