package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.shaded.protobuf.UnsafeByteOperations;
import java.nio.charset.StandardCharsets;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.util.StringUtils;

/**
 * The table {@code p2p_entry} as the shared store of one run of a node. It keeps one connection of the pool, so that a
 * write which is awaited in a transaction never waits for the pool. Each statement commits by itself. Its state is
 * confined to the {@code -database} thread, except for the volatile {@code open}, which the connection's timer reads.
 */
public final class JdbcSharedStore implements SharedStore {

    private static final String OF_STATE = " where cluster_name = ? and replica = ?";

    static final String COLUMNS =
            "cluster_name, replica, bucket, entry_key, entry_version, entry_value, written_at, bytes, checksum, set_aside";

    /** H2 takes a parameter of a table constructor as text unless it is cast. */
    private static final String H2_ROW = "(?, ?, cast(? as smallint), cast(? as varbinary), cast(? as varbinary),"
            + " cast(? as varbinary), cast(? as bigint), cast(? as integer), cast(? as bigint), false)";

    /** The upserts are formatted with the columns, the rows, and the time beyond which a row is from the future. */
    private static final String POSTGRESQL_UPSERT = """
            insert into p2p_entry as t (%s) values %s
            on conflict (cluster_name, replica, bucket, entry_key) do update
            set entry_version = excluded.entry_version, entry_value = excluded.entry_value, written_at = excluded.written_at,
                bytes = excluded.bytes, checksum = excluded.checksum, set_aside = false
            where t.entry_version < excluded.entry_version or t.written_at > %s or t.set_aside""";

    /**
     * In MySQL each condition sees the earlier assignments, so the columns that the conditions read are assigned last.
     */
    private static final String MYSQL_UPSERT = """
            insert into p2p_entry (%1$s) values %2$s on duplicate key update
            entry_value = if(entry_version < values(entry_version) or written_at > %3$s or set_aside, values(entry_value), entry_value),
            bytes = if(entry_version < values(entry_version) or written_at > %3$s or set_aside, values(bytes), bytes),
            checksum = if(entry_version < values(entry_version) or written_at > %3$s or set_aside, values(checksum), checksum),
            entry_version = if(entry_version < values(entry_version) or written_at > %3$s or set_aside, values(entry_version), entry_version),
            written_at = if(entry_version <= values(entry_version) or written_at > %3$s or set_aside, values(written_at), written_at),
            set_aside = false""";

    private static final String H2_UPSERT = """
            merge into p2p_entry t using (values %2$s) s (%1$s)
            on t.cluster_name = s.cluster_name and t.replica = s.replica and t.bucket = s.bucket and t.entry_key = s.entry_key
            when matched and (t.entry_version < s.entry_version or t.written_at > %3$s or t.set_aside) then update
            set entry_version = s.entry_version, entry_value = s.entry_value, written_at = s.written_at,
                bytes = s.bytes, checksum = s.checksum, set_aside = false
            when not matched then insert (%1$s) values (s.cluster_name, s.replica, s.bucket, s.entry_key,
                s.entry_version, s.entry_value, s.written_at, s.bytes, s.checksum, false)""";

    /** The bounds of a statement that writes rows. */
    private static final int WRITE_ROWS = 256;

    private static final int WRITE_BYTES = 1 << 20;

    /** How many rows a statement deletes. Databases look up each combination of its buckets and keys. */
    private static final int DELETE_ROWS = 64;

    /** How often a statement is tried that conflicts with a concurrent one. */
    private static final int ATTEMPTS = 5;

    /** All nodes lock rows in this order, which avoids deadlocks. */
    private static final Comparator<SharedRow> KEY_ORDER = Comparator.comparingInt(SharedRow::bucket)
            .thenComparing(row -> row.entry().key(), ByteString.unsignedLexicographicalComparator());

    /** A statement that has waited longer than this has met a lock timeout, and is not made again here. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How long writes rely on a check of the primary key. A check for each write would double their round trips. */
    private static final long KEY_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The name of the state to which the row belongs that {@link #confirm} inserts and deletes. */
    private static final String BARRIER = Gossip.RESERVED_PREFIX + "barrier";

    /** The name of the state whose only row has the {@link #cookieTags} as its checksum. */
    private static final String COOKIE = Gossip.RESERVED_PREFIX + "cookie";

    private final Database database;
    private final KeptConnection connection;
    private final byte[] barrierKey = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);
    private volatile boolean open;

    /** Whether a write has failed, and may be visible although no standby has it. */
    private boolean unconfirmed;

    private long keyCheckedAt = System.nanoTime() - KEY_CHECK_NANOS;

    /** Creates a store without a connection. */
    public JdbcSharedStore(Database database) {
        this.database = database;
        this.connection = new KeptConnection(
                database, AutoCommitConnection.NETWORK_TIMEOUT_MILLIS, KeptConnection.PERIOD_MILLIS, () -> open);
        database.storeConnection.set(connection);
    }

    @Override
    public Head head(String stateName) {
        String sql = "select " + database.dialect().now() + ", entry_version, entry_value from (select 1 as one) clock"
                + " left join p2p_entry on cluster_name = ? and replica = ? and bucket = "
                + SharedRow.CHECKPOINT_BUCKET;
        RowMapper<Head> head = (row, number) -> {
            byte[] version = row.getBytes(2);
            return new Head(version == null ? null : entry(new byte[0], version, row.getBytes(3)), row.getLong(1));
        };
        return query(sql, head, arguments(stateName)).get(0);
    }

    @Override
    public List<Digest> digests(String stateName) {
        return query(
                "select bucket, count(*), sum(bytes), sum(checksum) from p2p_entry" + OF_STATE
                        + " and bucket >= 0 and not set_aside group by bucket",
                (row, number) -> new Digest(row.getInt(1), row.getInt(2), row.getLong(3), row.getLong(4)),
                arguments(stateName));
    }

    @Override
    public List<SharedRow> read(String stateName, List<Integer> buckets) {
        List<Object> arguments = arguments(stateName);
        return query(
                "select entry_key, entry_version, entry_value, checksum from p2p_entry" + OF_STATE
                        + inBuckets(buckets, arguments) + " and not set_aside",
                (row, number) ->
                        new SharedRow(entry(row.getBytes(1), row.getBytes(2), row.getBytes(3)), row.getLong(4)),
                arguments);
    }

    @Override
    public void write(String stateName, List<SharedRow> rows, SkewLimit limit) {
        List<SharedRow> sorted = rows.stream().sorted(KEY_ORDER).toList();
        boolean retry = unconfirmed;
        unconfirmed = true;
        int from = 0;
        long bytes = 0;
        for (int to = 1; to <= sorted.size(); to++) {
            bytes += sorted.get(to - 1).entry().bytes();
            if (to == sorted.size() || to - from == WRITE_ROWS || bytes >= WRITE_BYTES) {
                upsert(stateName, sorted.subList(from, to), limit);
                from = to;
                bytes = 0;
            }
        }
        if (retry && database.dialect() == Dialect.MYSQL) {
            confirm(limit);
        }
        unconfirmed = false;
    }

    /**
     * Makes sure that MySQL's semi-synchronous replica has the rows of a retried write, by committing one more change.
     * A retry that finds its rows already there does not wait for the replica. In PostgreSQL a retry does wait, because
     * the server logs its locks on those rows.
     */
    private void confirm(SkewLimit limit) {
        List<SharedRow> row = List.of(SharedRow.of(entry(barrierKey, new byte[Long.BYTES], null), true));
        upsert(BARRIER, row, limit);
        delete(BARRIER, row);
    }

    private void upsert(String stateName, List<SharedRow> rows, SkewLimit limit) {
        List<Object> arguments = new ArrayList<>();
        for (SharedRow row : rows) {
            ReplicaEntry entry = row.entry();
            ByteString value = entry.value();
            arguments.addAll(arguments(stateName));
            arguments.add(row.bucket());
            arguments.add(entry.key().toByteArray());
            arguments.add(entry.version().toByteArray());
            arguments.add(new SqlParameterValue(Types.VARBINARY, value == null ? null : value.toByteArray()));
            arguments.add(row.writtenAt());
            arguments.add(entry.bytes());
            arguments.add(row.checksum());
        }
        Dialect dialect = database.dialect();
        String values = repeat(dialect == Dialect.H2 ? H2_ROW : "(?, ?, ?, ?, ?, ?, ?, ?, ?, false)", rows.size());
        String future = "greatest(cast(? as decimal(19)), " + dialect.now() + ") + " + limit.maxSkewMillis();
        String template = switch (dialect) {
            case POSTGRESQL -> POSTGRESQL_UPSERT;
            case MYSQL -> MYSQL_UPSERT;
            case H2 -> H2_UPSERT;
        };
        String sql = template.formatted(COLUMNS, values, future);
        arguments.addAll(Collections.nCopies(StringUtils.countOccurrencesOf(sql, future), limit.nodeMillis()));
        update(sql, arguments);
    }

    @Override
    public void delete(String stateName, List<SharedRow> rows) {
        updateUnchanged("delete from p2p_entry", stateName, rows);
    }

    @Override
    public void setAside(String stateName, List<SharedRow> rows) {
        updateUnchanged("update p2p_entry set set_aside = true", stateName, rows);
    }

    @Override
    public long cookieTags() {
        return readCookieTags().stream().findFirst().orElse(0L);
    }

    private List<Long> readCookieTags() {
        return query("select checksum from p2p_entry" + OF_STATE, (row, number) -> row.getLong(1), arguments(COOKIE));
    }

    @Override
    public void setCookieTags(long tags) {
        if (readCookieTags().isEmpty()) {
            SharedRow row = new SharedRow(entry(new byte[1], new byte[Long.BYTES], null), tags);
            upsert(COOKIE, List.of(row), new SkewLimit(0, 0));
        } else {
            List<Object> arguments = arguments(COOKIE);
            arguments.add(0, tags);
            update("update p2p_entry set checksum = ?" + OF_STATE, arguments);
        }
    }

    /** Applies a statement to those rows that still have their checksums. */
    private void updateUnchanged(String statement, String stateName, List<SharedRow> rows) {
        List<SharedRow> sorted = rows.stream().sorted(KEY_ORDER).toList();
        for (int from = 0; from < sorted.size(); from += DELETE_ROWS) {
            List<SharedRow> some = sorted.subList(from, Math.min(sorted.size(), from + DELETE_ROWS));
            List<Object> arguments = arguments(stateName);
            String buckets =
                    inBuckets(some.stream().map(SharedRow::bucket).distinct().toList(), arguments);
            some.forEach(row -> arguments.add(row.entry().key().toByteArray()));
            some.forEach(row -> arguments.add(row.checksum()));
            String each = repeat("?", some.size());
            update(
                    statement + OF_STATE + buckets + " and entry_key in (" + each + ") and checksum in (" + each + ")",
                    arguments);
        }
    }

    /** A condition for some buckets, whose arguments it adds. H2 uses the index for the range only. */
    private static String inBuckets(List<Integer> buckets, List<Object> arguments) {
        arguments.add(Collections.min(buckets));
        arguments.add(Collections.max(buckets));
        arguments.addAll(buckets);
        return " and bucket between ? and ? and bucket in (" + repeat("?", buckets.size()) + ")";
    }

    private static String repeat(String sql, int times) {
        return String.join(", ", Collections.nCopies(times, sql));
    }

    /** The arguments of {@link #OF_STATE}, to which more may be added. */
    private List<Object> arguments(String stateName) {
        return new ArrayList<>(List.of(database.cluster(), stateName.substring(Gossip.RESERVED_PREFIX.length())));
    }

    private static ReplicaEntry entry(byte[] key, byte[] version, byte @Nullable [] value) {
        return new ReplicaEntry(
                UnsafeByteOperations.unsafeWrap(key),
                UnsafeByteOperations.unsafeWrap(version),
                value == null ? null : UnsafeByteOperations.unsafeWrap(value));
    }

    private <T> List<T> query(String sql, RowMapper<T> mapper, List<Object> arguments) {
        AutoCommitConnection.Work<List<T>> read = jdbc -> jdbc.query(database.sql(sql), mapper, arguments.toArray());
        // Only PostgreSQL reads correctly with any session defaults. In the other databases, a session may read
        // uncommitted rows or truncate results.
        return call(database.dialect() == Dialect.POSTGRESQL ? new AutoCommitConnection.PlainRead<>(read) : read);
    }

    /** Runs an update, and retries it if it conflicts with that of another node. */
    private void update(String sql, List<Object> arguments) {
        call(jdbc -> {
            long begun = System.nanoTime();
            if (begun - keyCheckedAt >= KEY_CHECK_NANOS) {
                database.requireKeyForUpsert(jdbc, "p2p_entry");
                keyCheckedAt = begun;
            }
            for (int attempt = 1; ; attempt++) {
                try {
                    return jdbc.update(database.sql(sql), arguments.toArray());
                } catch (ConcurrencyFailureException | DuplicateKeyException e) {
                    if (attempt == ATTEMPTS || System.nanoTime() - begun > RETRY_NANOS) {
                        throw e;
                    }
                }
            }
        });
    }

    private <T> T call(AutoCommitConnection.Work<T> work) {
        open = true;
        return connection.call(Long.MAX_VALUE, work);
    }

    @Override
    public void close() {
        open = false;
        database.storeConnection.compareAndSet(connection, null);
        connection.close();
    }
}
