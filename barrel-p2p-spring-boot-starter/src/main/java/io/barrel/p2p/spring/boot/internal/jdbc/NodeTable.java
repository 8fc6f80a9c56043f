package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Row;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The statements of the table {@code p2p_node}. Times are those of the database's clock. Any thread. */
final class NodeTable {

    /** The most rows that are read at once. */
    static final int MAX_ROWS = 1_024;

    /**
     * The timeout is shorter than a look-up of contacts may take, because the interrupt that ends a look-up does not
     * end a statement.
     */
    private static final int NETWORK_TIMEOUT_MILLIS = 5_000;

    private static final Logger log = LoggerFactory.getLogger(JdbcDiscovery.LOGGER);

    private final Database database;

    NodeTable(Database database) {
        this.database = database;
    }

    /** Inserts or renews the row of a node. */
    void write(Peer node, long startedAt) {
        String sql = switch (database.dialect()) {
            case H2 -> """
                    merge into p2p_node t
                    using (values (cast(? as varchar), cast(? as varchar), cast(? as varchar), cast(? as bigint), %1$s))
                        as s (cluster_name, node_name, address, created_at, written_at)
                    on t.cluster_name = s.cluster_name and t.node_name = s.node_name
                    when matched then update set address = s.address, created_at = s.created_at, renewed_at = s.written_at
                    when not matched then insert (cluster_name, node_name, address, created_at, renewed_at)
                        values (s.cluster_name, s.node_name, s.address, s.created_at, s.written_at)""";
            case POSTGRESQL -> """
                    insert into p2p_node (cluster_name, node_name, address, created_at, renewed_at)
                    values (?, ?, ?, ?, %1$s)
                    on conflict (cluster_name, node_name)
                    do update set address = excluded.address, created_at = excluded.created_at, renewed_at = excluded.renewed_at""";
            case MYSQL -> """
                    insert into p2p_node (cluster_name, node_name, address, created_at, renewed_at)
                    values (?, ?, ?, ?, %1$s)
                    on duplicate key update address = values(address), created_at = values(created_at), renewed_at = values(renewed_at)""";
        };
        call(jdbc -> {
            database.requireKeyForUpsert(jdbc, "p2p_node");
            return jdbc.update(
                    database.sql(sql.formatted(database.dialect().now())),
                    database.cluster(),
                    node.node().value(),
                    node.address().toString(),
                    startedAt);
        });
    }

    /** The rows of the cluster, freshest first; at most {@link #MAX_ROWS}. */
    List<Row> read() {
        String sql = "select node_name, address, created_at, renewed_at, "
                + database.dialect().now() + " - renewed_at from p2p_node"
                + " where cluster_name = ? order by renewed_at desc limit " + MAX_ROWS;
        AutoCommitConnection.Work<List<Optional<Row>>> read =
                jdbc -> jdbc.query(database.sql(sql), (row, index) -> parse(row), database.cluster());
        return call(new AutoCommitConnection.PlainRead<>(read)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Row> parse(ResultSet row) throws SQLException {
        try {
            return Optional.of(new Row(
                    NodeId.of(row.getString(1)),
                    PeerAddress.parse(row.getString(2)),
                    row.getLong(3),
                    row.getLong(4),
                    row.getLong(5)));
        } catch (MalformedInputException e) {
            // No node has written this malformed row, so none renews it, and it expires.
            log.atDebug().log("A registration is ignored until it expires: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** Deletes the row of a node, unless a successor of the same name has written it. */
    void delete(Peer node) {
        update(
                "delete from p2p_node where cluster_name = ? and node_name = ? and address = ?",
                database.cluster(),
                node.node().value(),
                node.address().toString());
    }

    /** Deletes the expired rows of the cluster. */
    void deleteExpired() {
        update(
                "delete from p2p_node where cluster_name = ? and renewed_at <= "
                        + database.dialect().now() + " - ?",
                database.cluster(),
                NodeRegistry.EXPIRY.toMillis());
    }

    private int update(String sql, Object... arguments) {
        return call(jdbc -> jdbc.update(database.sql(sql), arguments));
    }

    private <T extends @Nullable Object> T call(AutoCommitConnection.Work<T> work) {
        return database.autoCommit(NETWORK_TIMEOUT_MILLIS, work);
    }
}
