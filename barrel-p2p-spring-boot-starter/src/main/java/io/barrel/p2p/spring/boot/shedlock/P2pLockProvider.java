package io.barrel.p2p.spring.boot.shedlock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.client.lock.Lease;
import io.barrel.p2p.internal.client.lock.Lease.Result;
import io.barrel.p2p.internal.client.lock.Locks;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Provides ShedLock's locks without a lock table. Any node can acquire a free lock. The leader of the election
 * {@code shedlock:<name>} decides, and the others ask it. The expiry time of a lock is replicated and stored on disk,
 * so a lock survives the node that holds it, and a restart of all nodes. {@code lockAtMostFor} and
 * {@code lockAtLeastFor} count from the moment at which the lock is acquired.
 *
 * <p>A call from Spring's scheduler is also refused if the scheduler of another node has run the same tick, even
 * without {@code lockAtLeastFor}.
 *
 * <p>A call waits until a leader has decided: about a second if no lock was used for six minutes, some seconds after a
 * crash of the leader, and some 20 s after the start of a node that finds no other. After 30 s it returns empty. While
 * the node is stopping, is stopped or has left its cluster, calls return empty at once.
 *
 * <p>With {@code barrel.p2p.jdbc.enabled}, locks are {@link io.barrel.p2p.leader.Guarantee#EXCLUSIVE} by default: a
 * lock also needs a lease, so there is never a second holder before {@code lockAtMostFor} has elapsed, and none while
 * the database is down. Without a lease, each side of a network partition may have a holder. Thread-safe.
 */
public final class P2pLockProvider implements ExtensibleLockProvider, AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(P2pLockProvider.class);

    private final BarrelP2p node;

    /** The locks that are taken or asked for. */
    private final Set<Lease> leases = ConcurrentHashMap.newKeySet();

    private volatile Supplier<Set<String>> scheduledLocks = Set::of;

    /** Written under the monitor of {@link #leases}, so that no lease is added unseen when it is closed. */
    private volatile boolean open = true;

    private volatile boolean used;

    /** Creates the provider of a node, which may be started later. */
    public P2pLockProvider(BarrelP2p node) {
        this.node = node;
    }

    /**
     * Acquires a lock if it is free. Before the first start of the node, it waits up to 30 s for that.
     *
     * @return the lock; empty if it cannot be acquired or the thread is interrupted, so that the task is skipped
     * @throws LockException if the node does not start in time, or cannot because this thread is creating a bean; if
     *     1,000 other locks are held on this node; or if the cluster has no room for the lock
     */
    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        String name = configuration.getName();
        CallStack caller = CallStack.current();
        Lease lease = null;
        try {
            if (open) {
                awaitStart(name, caller);
                lease = request(configuration, task(name, caller));
            }
            return lease == null ? Optional.empty() : held(lease.granted().get(), lease, configuration);
        } catch (InterruptedException e) {
            takeBack(lease);
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new LockException("Cannot lock " + LogSafeText.of(name) + ": " + cause.getMessage(), cause);
        }
    }

    private void awaitStart(String name, CallStack caller) throws InterruptedException, ExecutionException {
        CompletableFuture<Void> started = node.shedLocks().whenStarted().toCompletableFuture();
        if (started.isDone()) {
            return;
        }
        if (caller.isStarting()) {
            throw new LockException("Cannot lock " + LogSafeText.of(name)
                    + " while beans are created: the node starts after that. Acquire the lock in an ApplicationRunner"
                    + " or in a listener of ApplicationReadyEvent");
        }
        try {
            started.get(Locks.DECISION_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new LockException(
                    "Cannot lock " + LogSafeText.of(name) + ": the node has not started within "
                            + Locks.DECISION_TIMEOUT.toSeconds()
                            + " s. Acquire the lock in an ApplicationRunner, or without Spring after"
                            + " BarrelP2p.start()",
                    e);
        }
    }

    private @Nullable String task(String name, CallStack caller) {
        String task = caller.scheduledTask();
        return task == null && caller.isAsync() && scheduledLocks.get().contains(name) ? CallStack.ANY_TASK : task;
    }

    /** Asks for a lock, and returns its lease; null if this provider allows no more locks. */
    @SuppressWarnings("FutureReturnValueIgnored") // removing does not fail
    private @Nullable Lease request(LockConfiguration configuration, @Nullable String task) {
        synchronized (leases) {
            if (!open) {
                return null;
            }
            used = true;
            Lease lease = node.shedLocks()
                    .acquire(
                            configuration.getName(),
                            configuration.getLockAtMostFor(),
                            configuration.getLockAtLeastFor(),
                            task);
            leases.add(lease);
            lease.ended().thenRun(() -> leases.remove(lease));
            return lease;
        }
    }

    private static void takeBack(@Nullable Lease lease) {
        if (lease != null) {
            lease.cancel();
        }
    }

    private Optional<SimpleLock> held(Result result, Lease lease, LockConfiguration configuration) {
        if (result == Result.UNDECIDED) {
            String name = configuration.getName();
            node.problems()
                    .record(ProblemCode.CALLS_FAILING
                            .warning(
                                    "lock:" + name,
                                    "No node has decided on lock " + name
                                            + " in time, so it is not acquired or extended.",
                                    "Look for election_without_leader and not_synchronized on all nodes, and check that UDP passes.")
                            .withKeys(Map.of("lockName", name)));
        }
        return result == Result.DONE ? Optional.of(new HeldLock(this, lease, configuration)) : Optional.empty();
    }

    /** Waits even if the thread is interrupted: the task would go on without knowing whether it has the lock. */
    Optional<SimpleLock> extend(Lease lease, LockConfiguration configuration) {
        Result result = lease.extend(configuration.getLockAtMostFor(), configuration.getLockAtLeastFor())
                .join();
        return held(result, lease, configuration);
    }

    /** Waits even if the thread is interrupted, for a few seconds at most: tasks are interrupted to stop them. */
    void unlock(Lease lease, String name) {
        Result result = lease.release().join();
        if (result == Result.REFUSED) {
            node.problems()
                    .record(ProblemCode.GUARANTEE_WEAKENED
                            .warning(
                                    "lock:" + name,
                                    "Lock " + name
                                            + " was lost while its task ran, and another node may have run it too.",
                                    "Unless an operator has freed it, look for a network partition or a long GC pause.")
                            .withKeys(Map.of("lockName", name)));
        } else if (result == Result.UNDECIDED) {
            logger.atWarn()
                    .addKeyValue("lockName", name)
                    .log(
                            "Lock {} could not be released, because its node has stopped or the database fails. It is"
                                    + " held until the node can release it, or lockAtMostFor has elapsed",
                            name);
        }
    }

    /** Sets how to find the names of the locks of scheduled methods. They are looked for once, when they are needed. */
    void scheduledLocks(Supplier<Set<String>> names) {
        scheduledLocks = SingletonSupplier.of(names)::obtain;
    }

    /** Allows locks again after {@link #finish}. */
    void open() {
        open = true;
    }

    /** Allows no more locks. Completes when those that are taken are released, or have ended. */
    CompletionStage<Void> finish() {
        List<Lease> underWay = shut();
        if (underWay.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        // Leases end on the loop of the node, which must not run the rest of the shutdown.
        return CompletableFuture.allOf(underWay.stream()
                        .map(lease -> lease.ended().toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .thenRunAsync(() -> {}, rest -> new Thread(rest, "barrel-p2p-shedlock").start());
    }

    private List<Lease> shut() {
        synchronized (leases) {
            open = false;
            List<Lease> underWay = List.copyOf(leases);
            underWay.forEach(Lease::withdraw);
            return underWay;
        }
    }

    /** Leaves the elections of free locks and allows no more locks. Locks that are held can still be unlocked. */
    @Override
    public void close() {
        shut();
        if (used) {
            node.shedLocks().retire();
        }
    }
}
