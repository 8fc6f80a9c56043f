package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseRequest;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;

/**
 * Grants leases in the table {@code p2p_lease}, on the calling thread. Any thread.
 *
 * <p>While this node holds a lease, one connection is kept, so that an exhausted pool does not prevent renewals. If a
 * statement is slow on it, those of other leases take a connection from the pool.
 */
public final class JdbcLeaseArbiter implements LeaseArbiter, AutoCloseable {

    private final Database database;
    private final LeaseTable table;
    private final int timeoutMillis;
    private final AutoCommitConnection kept;
    private final ReentrantLock keptLock = new ReentrantLock(true);

    /** When the lease of each holder on this node expires, by {@link System#nanoTime}. */
    private final Map<String, Long> held = new ConcurrentHashMap<>();

    private final AtomicBoolean idleCheckScheduled = new AtomicBoolean();
    private volatile @Nullable String failure;
    private volatile boolean closed;

    /**
     * The state of the arbiter on this node.
     *
     * @param held how many leases of elections, jobs and locks this node holds
     * @param failure why the last statement failed; null if it did not
     */
    public record Status(int held, @Nullable String failure) {}

    /** Creates it without a connection. A statement may take a third of the duration of a lease, and at least a second. */
    public JdbcLeaseArbiter(Database database, Duration leaseDuration) {
        this.database = database;
        this.table = new LeaseTable(database);
        this.timeoutMillis = (int) Math.max(1_000, leaseDuration.toMillis() / 3);
        this.kept = newConnection();
    }

    /** The network timeout comes after the query timeout, which also ends the statement in the database. */
    private AutoCommitConnection newConnection() {
        return new AutoCommitConnection(database.dataSource(), timeoutMillis + 500);
    }

    /** The present state, without a statement. */
    public Status status() {
        return new Status(countHeld(), failure);
    }

    private int countHeld() {
        long now = System.nanoTime();
        held.values().removeIf(expiry -> expiry - now <= 0);
        return held.size();
    }

    @Override
    public CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
        if (database.admission().isRefused()) {
            return CompletableFuture.completedFuture(OptionalLong.empty());
        }
        return call(jdbc -> {
            OptionalLong term = table.acquire(jdbc, request, minimumTerm);
            track(request, term.isPresent());
            return term;
        });
    }

    @Override
    public CompletionStage<Boolean> renew(LeaseRequest request) {
        return call(jdbc -> {
            boolean renewed = table.renew(jdbc, request);
            track(request, renewed);
            return renewed;
        });
    }

    @Override
    public CompletionStage<Void> release(LeaseRequest request) {
        track(request, false);
        return call(jdbc -> {
                    table.release(jdbc, request);
                    return true;
                })
                .thenAccept(released -> {});
    }

    private void track(LeaseRequest request, boolean isHeld) {
        if (isHeld) {
            held.put(request.holder(), System.nanoTime() + request.duration().toNanos());
        } else {
            held.remove(request.holder());
        }
    }

    private <T> CompletionStage<T> call(AutoCommitConnection.Work<T> work) {
        try {
            T result = onFreeConnection(jdbc -> {
                // H2 would keep a query timeout for the connection's next user, and has a short lock timeout.
                if (database.dialect() != Dialect.H2) {
                    jdbc.setQueryTimeout(timeoutMillis / 1_000);
                }
                return work.run(jdbc);
            });
            failure = null;
            return CompletableFuture.completedFuture(result);
        } catch (DataAccessException e) {
            failure = NestedExceptionUtils.getMostSpecificCause(e).toString();
            return CompletableFuture.failedFuture(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CompletableFuture.failedFuture(e);
        }
    }

    private <T> T onFreeConnection(AutoCommitConnection.Work<T> work) throws InterruptedException {
        if (!keptLock.tryLock(timeoutMillis / 4, TimeUnit.MILLISECONDS)) {
            try (AutoCommitConnection another = newConnection()) {
                return another.call(work);
            }
        }
        try {
            return kept.call(work);
        } finally {
            returnConnectionAndUnlock();
        }
    }

    private void returnConnectionAndUnlock() {
        try {
            if (closed || countHeld() == 0) {
                kept.close();
            } else if (idleCheckScheduled.compareAndSet(false, true)) {
                // The lease of a lock may expire without another call.
                CompletableFuture.delayedExecutor(timeoutMillis, TimeUnit.MILLISECONDS)
                        .execute(() -> {
                            idleCheckScheduled.set(false);
                            returnConnectionIfIdle();
                        });
            }
        } finally {
            keptLock.unlock();
        }
    }

    /** Returns the connection to the pool, now or when its statement has ended. */
    @Override
    public void close() {
        closed = true;
        returnConnectionIfIdle();
    }

    private void returnConnectionIfIdle() {
        if (keptLock.tryLock()) {
            returnConnectionAndUnlock();
        }
    }
}
