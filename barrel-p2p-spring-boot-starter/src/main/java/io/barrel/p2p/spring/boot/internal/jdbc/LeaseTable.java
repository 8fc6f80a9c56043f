package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.client.lease.ScopeLease;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.scope.Scope;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The statements on {@code p2p_lease}, each of which commits by itself. Times are those of the database. Any thread may
 * call it; it shares only an atomic counter and a volatile problem.
 *
 * <p>A lease has a row for each scope that has used it. While a rolling update turns a scope on, two rows stand for one
 * lease. So a node first takes its own row and then reads the others, and of two that do so at once at least one sees
 * the other and backs out. The same holds for duplicate rows, which a table may have while it lacks its key.
 */
final class LeaseTable {

    private static final String TABLE = "p2p_lease";

    /**
     * The prefix of the leases of locks. Locks have no fencing token and arbitrary names, so their rows may be deleted.
     * The rows of other leases stay, because they hold the last term.
     */
    static final String LOCK = "lock:";

    /** How many rows of free locks are kept, so that a fixed set of lock names causes no deletes. */
    static final int KEPT_LOCKS = 1_000;

    /** Each time that a node has added so many rows of locks, it deletes up to twice as many. */
    static final int PRUNE_EVERY = 64;

    private final Database database;
    private final AtomicLong addedLocks = new AtomicLong();

    /** The problem of the latest pruning; null unless that has failed. */
    volatile @Nullable Problem pruningProblem;

    private record Row(Scope scope, String holder, long term, boolean held) {}

    LeaseTable(Database database) {
        this.database = database;
    }

    /** As {@link LeaseArbiter#acquire}: one statement if the lease is held, otherwise three. */
    OptionalLong acquire(JdbcTemplate jdbc, LeaseRequest request, long minimumTerm) {
        List<Row> rows = rows(jdbc, request);
        if (rows.stream().anyMatch(row -> row.held() && !releaseIfLeftBehind(jdbc, row, request))) {
            return OptionalLong.empty();
        }
        long term = rows.stream().mapToLong(row -> row.term() + 1).reduce(minimumTerm, Math::max);
        boolean exists = rows.stream().anyMatch(row -> isOwn(row, request));
        boolean isLock = request.name().startsWith(LOCK);
        if (isLock && !exists && addedLocks.getAndIncrement() % PRUNE_EVERY == 0) {
            pruneLocks(jdbc);
        }
        boolean taken = exists && takeOver(jdbc, request, term);
        // The row of a lock may have been deleted since it was read.
        if (!taken && ((exists && !isLock) || !insert(jdbc, request, term))) {
            return OptionalLong.empty();
        }
        if (rows(jdbc, request).stream().anyMatch(row -> isRival(row, request) && (row.held() || row.term() >= term))) {
            release(jdbc, request);
            return OptionalLong.empty();
        }
        return OptionalLong.of(term);
    }

    /**
     * H2 closes its file when the JVM begins to shut down, so a node cannot release the leases of its scope and its
     * locks there. Its next start does, and finds them by the node's name, with which each holder begins. A lock that
     * this node still holds is not requested here, because the cluster refuses it first.
     */
    private boolean releaseIfLeftBehind(JdbcTemplate jdbc, Row row, LeaseRequest request) {
        boolean isLeftBehind = database.dialect() == Dialect.H2
                && (request.name().equals(ScopeLease.NAME) || request.name().startsWith(LOCK))
                && row.holder().startsWith(request.holder().split("/", -1)[0] + "/");
        if (isLeftBehind) {
            release(jdbc, new LeaseRequest(request.name(), row.scope(), row.holder(), request.duration()));
        }
        return isLeftBehind;
    }

    private void pruneLocks(JdbcTemplate jdbc) {
        String free = " from p2p_lease where cluster_name = ? and expires_at <= :now and lease_name ";
        String surplus = "like '" + LOCK + "%' limit " + 2 * PRUNE_EVERY + " offset " + KEPT_LOCKS;
        List<String> names =
                jdbc.queryForList(sql("select lease_name" + free + surplus), String.class, database.cluster());
        try {
            if (!names.isEmpty()) {
                jdbc.update(
                        sql("delete" + free + "in (?" + ", ?".repeat(names.size() - 1) + ")"),
                        Stream.concat(Stream.of(database.cluster()), names.stream())
                                .toArray());
            }
            pruningProblem = null;
        } catch (DataAccessException e) {
            pruningProblem = ProblemCode.DATABASE_FAILING.warning(
                    TABLE,
                    "The rows of free locks cannot be deleted: " + e.getMostSpecificCause(),
                    "Grant DELETE on that table. The node retries after " + PRUNE_EVERY + " new lock names.");
        }
    }

    private static boolean isOwn(Row row, LeaseRequest request) {
        return row.scope().name().equals(request.scope().name());
    }

    private static boolean isRival(Row row, LeaseRequest request) {
        return !isOwn(row, request) || !row.holder().equals(request.holder());
    }

    private List<Row> rows(JdbcTemplate jdbc, LeaseRequest request) {
        return jdbc
                .query(
                        sql(
                                "select application, scope_name, holder, term, expires_at - :now from p2p_lease where cluster_name = ? and lease_name = ?"),
                        (row, index) -> new Row(
                                Scope.of(orNull(row.getString(1)), orNull(row.getString(2))),
                                row.getString(3),
                                row.getLong(4),
                                row.getLong(5) > 0),
                        database.cluster(),
                        request.name())
                .stream()
                .filter(row -> row.scope().shares(request.scope()))
                .toList();
    }

    private static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    private boolean insert(JdbcTemplate jdbc, LeaseRequest request, long term) {
        if (database.dialect() != Dialect.POSTGRESQL) {
            database.key(TABLE).require(jdbc, database.dialect());
        }
        try {
            jdbc.update(
                    database.guarded(TABLE, sql("""
                    insert into p2p_lease (cluster_name, lease_name, scope_name, application, holder, term, renewals, expires_at)
                    values (?, ?, ?, ?, ?, ?, 0, :now + ?)""")),
                    database.cluster(),
                    request.name(),
                    request.scope().name().orElse(""),
                    request.scope().application().orElse(""),
                    request.holder(),
                    term,
                    request.duration().toMillis());
            return true;
        } catch (DuplicateKeyException e) {
            // Another node has inserted the row first.
            return false;
        }
    }

    private boolean takeOver(JdbcTemplate jdbc, LeaseRequest request, long term) {
        int rows = jdbc.update(
                sql("""
                update p2p_lease set application = ?, holder = ?, term = ?, renewals = 0, expires_at = :now + ?
                where cluster_name = ? and lease_name = ? and scope_name = ? and term < ? and expires_at <= :now"""),
                request.scope().application().orElse(""),
                request.holder(),
                term,
                request.duration().toMillis(),
                database.cluster(),
                request.name(),
                request.scope().name().orElse(""),
                term);
        return rows > 0;
    }

    /** As {@link LeaseArbiter#renew}. Counting renewals changes the row each time, as MySQL's useAffectedRows needs. */
    boolean renew(JdbcTemplate jdbc, LeaseRequest request) {
        // Of two holders of duplicate rows, neither may go on while the row of the other is valid.
        if (database.keys().isMissing(database.key(TABLE))
                && rows(jdbc, request).stream()
                        .anyMatch(row -> isOwn(row, request) && isRival(row, request) && row.held())) {
            return false;
        }
        int rows = jdbc.update(
                sql("""
                update p2p_lease set renewals = renewals + 1, expires_at = :now + ?
                where cluster_name = ? and lease_name = ? and holder = ? and expires_at > :now"""), request.duration().toMillis(), database.cluster(), request.name(), request.holder());
        return rows > 0;
    }

    /** As {@link LeaseArbiter#release}. The row stays, so that the next holder gets a higher term. */
    void release(JdbcTemplate jdbc, LeaseRequest request) {
        jdbc.update(
                sql("update p2p_lease set expires_at = 0 where cluster_name = ? and lease_name = ? and holder = ?"),
                database.cluster(),
                request.name(),
                request.holder());
    }

    private String sql(String statement) {
        return database.sql(statement).replace(":now", database.dialect().now());
    }
}
