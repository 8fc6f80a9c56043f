package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowMapper;

/**
 * The table {@code p2p_outbox}: entries of reminders that transactions have written, until a node has stored them. No
 * statement waits for a row of another transaction that is open. Any thread.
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
    private final JdbcTemplate transactional;
    private final SecureRandom random = new SecureRandom();

    /** A row. Its entry is not checked. */
    public record Row(String id, ReplicaEntry entry) {}

    /** Creates it without a connection. */
    public OutboxTable(Database database) {
        this.database = database;
        this.transactional = database.transactional();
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
        transactional.update(
                "insert into p2p_outbox (id, cluster_name, entry_key, entry_version, entry_value) values (?, ?, ?, ?, ?)",
                id,
                database.cluster(),
                entry.key().toByteArray(),
                entry.version().toByteArray(),
                value(entry));
        return id;
    }

    /** Replaces the entry of a row that the transaction of the calling thread has inserted; false if the row is gone. */
    public boolean update(String id, ReplicaEntry entry) {
        return transactional.update(
                        "update p2p_outbox set entry_version = ?, entry_value = ? where id = ?",
                        entry.version().toByteArray(),
                        value(entry),
                        id)
                > 0;
    }

    private static byte[] value(ReplicaEntry entry) {
        return Objects.requireNonNull(entry.value(), "the state of a reminder").toByteArray();
    }

    /** Deletes a row that the transaction of the calling thread has inserted. */
    public void withdraw(String id) {
        transactional.update("delete from p2p_outbox where id = ?", id);
    }

    /**
     * Reads a page of committed rows, the latest first.
     *
     * @param before the last id of the previous page; null for the first page
     */
    public List<Row> read(@Nullable String before) {
        String sql = "select id, entry_key, entry_version, entry_value from p2p_outbox"
                + " where cluster_name = ? and id < ? order by id desc limit " + PAGE;
        return database.autoCommit(jdbc -> jdbc.query(sql, ROW, database.cluster(), before == null ? END : before));
    }

    /** Deletes committed rows, of which some may be gone already. */
    public void delete(List<String> ids) {
        for (int from = 0; from < ids.size(); from += MAX_DELETE) {
            List<String> some = ids.subList(from, Math.min(ids.size(), from + MAX_DELETE));
            database.autoCommit(jdbc -> jdbc.update(deleteStatement(some.size()), some.toArray()));
        }
    }

    /**
     * For a list of values, MySQL and MariaDB may scan the table in spite of an index hint, and then wait for each row
     * of an open transaction. A join in a fixed order looks up each id.
     */
    private String deleteStatement(int ids) {
        if (database.dialect() == Dialect.MYSQL) {
            return "delete p2p_outbox from (select ? as id" + " union all select ?".repeat(ids - 1) + ") done"
                    + " straight_join p2p_outbox force index (primary) on p2p_outbox.id = convert(done.id using ascii)";
        }
        return "delete from p2p_outbox where id in (?" + ", ?".repeat(ids - 1) + ")";
    }
}
