package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.client.lease.ScopeLease;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseRequest;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;

/**
 * Grants leases in the table {@code p2p_lease}, on the calling thread. Any thread may call it, usually one of
 * {@code -leases}. The leases are in a concurrent map, and {@link KeptConnection} guards the connection.
 *
 * <p>While this node holds a lease, one connection is kept, so that an exhausted pool does not prevent renewals. The
 * leases that every application takes by default, those of the scope and of locks, can use the store's connection
 * instead. If a statement is slow on either, those of other leases take a connection from the pool.
 */
public final class JdbcLeaseArbiter implements LeaseArbiter, AutoCloseable {

    private final Database database;
    private final LeaseTable table;
    private final int timeoutMillis;
    private final KeptConnection kept;
    private final LockConnections locks;

    /** The leases of elections, jobs and locks on this node, by holder. */
    private final Map<String, Held> held = new ConcurrentHashMap<>();

    private volatile @Nullable String failure;
    private volatile long failedAt;
    private volatile boolean closed;

    /** When a lease expires, by {@link System#nanoTime}, and whether it uses the store's connection. */
    private record Held(long expiry, boolean borrows) {}

    /**
     * The state of the arbiter on this node.
     *
     * @param held how many leases of elections, jobs and locks this node holds
     * @param failure why the last statement failed; null if it did not
     */
    public record Status(int held, @Nullable String failure) {}

    /**
     * Creates an arbiter without a connection. A statement may take a third of a lease's duration, but at least 1 s and
     * at most 15 s.
     */
    public JdbcLeaseArbiter(Database database, Duration leaseDuration) {
        this.database = database;
        this.table = new LeaseTable(database);
        this.timeoutMillis = (int)
                Math.max(1_000, Math.min(AutoCommitConnection.NETWORK_TIMEOUT_MILLIS, leaseDuration.toMillis() / 3));
        this.kept = new KeptConnection(
                database,
                timeoutMillis + AutoCommitConnection.CANCEL_MILLIS,
                Math.min(KeptConnection.PERIOD_MILLIS, 5L * timeoutMillis),
                () -> !closed && !unexpired().allMatch(Held::borrows));
        this.locks = new LockConnections(database, timeoutMillis + AutoCommitConnection.CANCEL_MILLIS);
    }

    /** The present state, without a statement. */
    public Status status() {
        return new Status((int) unexpired().count(), failure);
    }

    /**
     * As {@link Status#failure}, but only for a minute after the failure: a node that has left its work to others makes
     * no further statement that could clear it.
     */
    public @Nullable String recentFailure() {
        return System.nanoTime() - failedAt < Duration.ofMinutes(1).toNanos() ? failure : null;
    }

    /** A problem if the latest attempt to delete the rows of free locks has failed. */
    public Stream<Problem> problems() {
        return Stream.ofNullable(table.pruningProblem);
    }

    private Stream<Held> unexpired() {
        long now = System.nanoTime();
        held.values().removeIf(lease -> lease.expiry() - now <= 0);
        return held.values().stream();
    }

    @Override
    public CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
        if (database.admission().isRefused()) {
            return CompletableFuture.completedFuture(OptionalLong.empty());
        }
        return call(request, jdbc -> {
            OptionalLong term = table.acquire(jdbc, request, minimumTerm);
            track(request, term.isPresent());
            return term;
        });
    }

    @Override
    public CompletionStage<Boolean> renew(LeaseRequest request) {
        return call(request, jdbc -> {
            boolean renewed = table.renew(jdbc, request);
            track(request, renewed);
            return renewed;
        });
    }

    @Override
    public CompletionStage<Void> release(LeaseRequest request) {
        track(request, false);
        return call(request, jdbc -> {
                    table.release(jdbc, request);
                    return true;
                })
                .thenAccept(released -> {});
    }

    private @Nullable KeptConnection borrowed(LeaseRequest request) {
        String name = request.name();
        return name.startsWith(ScopeLease.NAME) || name.startsWith(LeaseTable.LOCK)
                ? database.storeConnection.get()
                : null;
    }

    private void track(LeaseRequest request, boolean isHeld) {
        if (isHeld && !request.name().startsWith(ScopeLease.NAME)) {
            held.put(
                    request.holder(),
                    new Held(System.nanoTime() + request.duration().toNanos(), borrowed(request) != null));
        } else {
            held.remove(request.holder());
        }
    }

    private <T> CompletionStage<T> call(LeaseRequest request, AutoCommitConnection.Work<T> work) {
        KeptConnection ofStore = borrowed(request);
        try {
            T result = (ofStore != null && request.name().startsWith(LeaseTable.LOCK))
                    ? locks.call(ofStore, timeoutMillis / 4, work)
                    : Objects.requireNonNullElse(ofStore, kept).call(timeoutMillis / 4, work);
            failure = null;
            return CompletableFuture.completedFuture(result);
        } catch (DataAccessException e) {
            failedAt = System.nanoTime();
            failure = NestedExceptionUtils.getMostSpecificCause(e).toString();
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns the connection to the pool, now or when its statement has ended. */
    @Override
    public void close() {
        closed = true;
        kept.close();
    }
}
