package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.RowMapper;

/**
 * The table {@code p2p_outbox}: entries of reminders that transactions have written, until a node has stored them. No
 * statement waits for a row of another transaction that is open. Any thread may call it. The thread that reads the rows
 * writes the table's volatile location, and the threads of transactions read it.
 */
public final class OutboxTable {

    /** The most rows that are read at once. */
    public static final int PAGE = 100;

    /** The most rows that one statement deletes. */
    private static final int MAX_DELETE = 500;

    /** Greater than every id. */
    private static final String END = "g";

    private static final RowMapper<Row> ROW = (row, number) -> new Row(
            row.getString(1),
            new ReplicaEntry(
                    ByteString.copyFrom(row.getBytes(2)),
                    ByteString.copyFrom(row.getBytes(3)),
                    ByteString.copyFrom(row.getBytes(4))));

    private final Database database;
    private final boolean hasStore;
    private final JdbcTemplate transactional;
    private final SecureRandom random = new SecureRandom();
    private volatile @Nullable Location location;
    private volatile @Nullable String foreignUrl;

    /**
     * The database and the name of the table. The name includes the schema, so that a connection to a tenant's schema
     * finds the table too.
     */
    private record Location(String url, String formerUrl, String name) {}

    /** A row of the outbox, whose entry has not been validated. */
    public record Row(String id, ReplicaEntry entry) {}

    /** Creates an accessor without a connection; {@code hasStore} is whether entries are kept in {@code p2p_entry}. */
    public OutboxTable(Database database, boolean hasStore) {
        this.hasStore = hasStore;
        this.database = database;
        this.transactional = database.transactional();
    }

    /** The name of the table. */
    public String name() {
        return database.sql("p2p_outbox");
    }

    /** Whether the calling thread's transaction is in the database from which rows are read. Needs no round trip. */
    public boolean isInTransactionDatabase() {
        Location known = location;
        String url = database.withTransactionConnection(Routing::url);
        if (known == null || Routing.isSameDatabase(known.url(), url)) {
            return true;
        }
        foreignUrl = url;
        return false;
    }

    /** Whether the last transaction in another database is explained by a move of the table from or to there. */
    public boolean hasMoved() {
        Location known = location;
        String url = foreignUrl;
        return known != null
                && url != null
                && (Routing.isSameDatabase(known.url(), url) || Routing.isSameDatabase(known.formerUrl(), url));
    }

    /** Runs a statement in the transaction of the calling thread, with a network timeout. */
    private <T> T inTransaction(String sql, Function<String, T> statement) {
        Location known = location;
        ConnectionCallback<T> work = connection -> {
            NetworkTimeout timeout = new NetworkTimeout(connection);
            timeout.apply();
            try {
                return statement.apply(known == null ? database.sql(sql) : sql.replace("p2p_outbox", known.name()));
            } finally {
                timeout.restore();
            }
        };
        return database.withTransactionConnection(work);
    }

    private int write(String sql, Object... arguments) {
        return inTransaction(sql, text -> transactional.update(text, arguments));
    }

    private Map<String, @Nullable Object> writeReturning(String sql, Object... arguments) {
        return inTransaction(sql, text -> transactional.queryForMap(text, arguments));
    }

    /**
     * Inserts a row in the transaction of the calling thread.
     *
     * @return its id: the timestamp of the entry and a random number, in hexadecimal digits
     */
    public String insert(ReplicaEntry entry) {
        database.admission().require();
        HexFormat hex = HexFormat.of();
        String id = hex.formatHex(entry.version().toByteArray(), 0, Long.BYTES) + hex.toHexDigits(random.nextLong());
        write(
                "insert into p2p_outbox (id, cluster_name, entry_key, entry_version, entry_value) values (?, ?, ?, ?, ?)",
                id,
                database.cluster(),
                entry.key().toByteArray(),
                entry.version().toByteArray(),
                value(entry));
        return id;
    }

    /** Replaces the entry of a row that the calling thread's transaction has inserted; false if the row is gone. */
    public boolean update(String id, ReplicaEntry entry) {
        byte[] version = entry.version().toByteArray();
        if (database.dialect() != Dialect.POSTGRESQL) {
            return write(
                            "update p2p_outbox set entry_version = ?, entry_value = ? where id = ?",
                            version,
                            value(entry),
                            id)
                    > 0;
        }
        // An UPDATE would read, and its predicate lock would cover the rows of other serializable transactions. This
        // upsert takes no such lock.
        String sql = """
                insert into p2p_outbox (id, cluster_name, entry_key, entry_version, entry_value) values (?, '', '', ?, ?)
                on conflict (id) do update set entry_version = excluded.entry_version, entry_value = excluded.entry_value
                returning entry_key <> ''""";
        ResultSetExtractor<Boolean> first = result -> result.next() && result.getBoolean(1);
        boolean existed = inTransaction(sql, text -> transactional.query(text, first, id, version, value(entry)));
        if (!existed) {
            withdraw(id);
        }
        return existed;
    }

    /** Whether this thread's transaction still has a row. In PostgreSQL, any statement fails once it was aborted. */
    public boolean has(String id) {
        String sql = database.dialect() == Dialect.POSTGRESQL ? "select ?" : "select 1 from p2p_outbox where id = ?";
        return inTransaction(sql, text -> !transactional.queryForList(text, id).isEmpty());
    }

    private static byte[] value(ReplicaEntry entry) {
        return Objects.requireNonNull(entry.value(), "the state of a reminder").toByteArray();
    }

    /** Deletes a row that the transaction of the calling thread has inserted. */
    public void withdraw(String id) {
        if (database.dialect() != Dialect.POSTGRESQL) {
            write("delete from p2p_outbox where id = ?", id);
            return;
        }
        // Only a delete by the row's address takes no predicate lock, and the planner would rather scan a small table.
        String find = """
                insert into p2p_outbox (id, cluster_name, entry_key, entry_version, entry_value) values (?, '', '', '', '')
                on conflict (id) do update set entry_key = ''
                returning ctid::text, current_setting('enable_seqscan') as seqscan, set_config('enable_seqscan', 'off', true)""";
        String delete =
                "delete from p2p_outbox where ctid = ?::tid and concat(id) = ? returning set_config('enable_seqscan', ?, true)";
        Map<String, @Nullable Object> row = writeReturning(find, id);
        writeReturning(delete, String.valueOf(row.get("ctid")), id, String.valueOf(row.get("seqscan")));
    }

    /**
     * Reads a page of committed rows, latest first. A node that its cluster refuses gets none: they are not its own.
     *
     * @param before the last id of the previous page; null for the first page
     */
    public List<Row> read(@Nullable String before) {
        String sql = "select id, entry_key, entry_version, entry_value from p2p_outbox"
                + " where cluster_name = ? and id < ? order by id desc limit " + PAGE;
        List<Row> rows = database.autoCommit(jdbc -> {
            locate(jdbc);
            return jdbc.query(database.sql(sql), ROW, database.cluster(), before == null ? END : before);
        });
        return rows.isEmpty() || database.admission().await() ? rows : List.of();
    }

    private void locate(JdbcTemplate jdbc) {
        String url = jdbc.execute(Routing::url);
        Location known = location;
        if (known == null || !Routing.isSameDatabase(known.url(), url)) {
            String sql = switch (database.dialect()) {
                case POSTGRESQL ->
                    "select format('%s.%I', relnamespace::regnamespace, relname) from pg_class where oid = ?::text::regclass";
                case MYSQL -> "select concat('`', replace(database(), '`', '``'), '`.', ?)";
                case H2 -> "select concat(quote_ident(current_schema), '.', ?)";
            };
            String name = name();
            location = new Location(
                    url,
                    known == null ? url : known.url(),
                    name.contains(".") ? name : Objects.requireNonNull(jdbc.queryForObject(sql, String.class, name)));
        }
    }

    /**
     * Deletes those committed rows whose entries the same connection sees in the store: while the database moves, a
     * pool has connections to two servers. Some rows may be gone already.
     *
     * @return how many are kept
     */
    public int delete(List<Row> rows) {
        int kept = rows.size();
        for (int from = 0; from < rows.size(); from += MAX_DELETE) {
            List<Row> some = rows.subList(from, Math.min(rows.size(), from + MAX_DELETE));
            kept -= database.autoCommit(jdbc -> {
                Object[] ids = (hasStore ? stored(jdbc, some) : some)
                        .stream().map(Row::id).toArray();
                if (ids.length > 0) {
                    jdbc.update(database.sql(deleteStatement(ids.length)), ids);
                }
                return ids.length;
            });
        }
        return kept;
    }

    /**
     * The rows whose entry is in the store, in that version or a later one. Unlike a join, the subquery looks up each
     * key.
     */
    private List<Row> stored(JdbcTemplate jdbc, List<Row> rows) {
        int more = rows.size() - 1;
        String keys = switch (database.dialect()) {
            case POSTGRESQL -> "(values (?, ?, ?)" + ", (?, ?, ?)".repeat(more) + ") k (n, bucket, entry_key)";
            case H2 ->
                "(values (?::int, ?::smallint, ?::varbinary)" + ", (?::int, ?::smallint, ?::varbinary)".repeat(more)
                        + ") k (n, bucket, entry_key)";
            case MYSQL ->
                "(select ? as n, ? as bucket, cast(? as binary) as entry_key"
                        + " union all select ?, ?, cast(? as binary)".repeat(more) + ") k";
        };
        String sql = "select k.n, (select entry_version from p2p_entry e where cluster_name = ? and replica = ?"
                + " and e.bucket = k.bucket and e.entry_key = k.entry_key and not set_aside) from " + keys;
        List<Object> arguments = new ArrayList<>(
                List.of(database.cluster(), ScheduleCodec.REPLICA.substring(Gossip.RESERVED_PREFIX.length())));
        for (int i = 0; i < rows.size(); i++) {
            ReplicaEntry entry = rows.get(i).entry();
            arguments.addAll(
                    List.of(i, SharedRow.of(entry, false).bucket(), entry.key().toByteArray()));
        }
        List<Row> stored = new ArrayList<>();
        RowCallbackHandler compare = result -> {
            Row row = rows.get(result.getInt(1));
            byte[] version = result.getBytes(2);
            if (version != null
                    && Arrays.compareUnsigned(version, row.entry().version().toByteArray()) >= 0) {
                stored.add(row);
            }
        };
        jdbc.query(database.sql(sql), compare, arguments.toArray());
        return stored;
    }

    /**
     * The statement that deletes rows by id. For a list of values, MySQL and MariaDB may scan the table in spite of an
     * index hint, and then wait for each row of an open transaction. A join in a fixed order looks up each id.
     */
    private String deleteStatement(int ids) {
        if (database.dialect() == Dialect.MYSQL) {
            return "delete p2p_outbox from (select ? as id" + " union all select ?".repeat(ids - 1) + ") done"
                    + " straight_join p2p_outbox force index (primary) on p2p_outbox.id = convert(done.id using ascii)";
        }
        return "delete from p2p_outbox where id in (?" + ", ?".repeat(ids - 1) + ")";
    }
}
