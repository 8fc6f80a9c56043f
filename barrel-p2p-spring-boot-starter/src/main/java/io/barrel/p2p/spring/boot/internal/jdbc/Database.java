package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.error.InvalidConfigurationException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * The application's database. Creating it needs no connection, so the node can be created before Flyway or Liquibase
 * have run. Any thread may call it; its monitor guards the time of the last eviction.
 */
public final class Database {

    /**
     * A valid table prefix. It is so short that the longest name, that of an index, fits PostgreSQL's 63 characters.
     */
    private static final Pattern PREFIX = Pattern.compile("(\\w+\\.)?[A-Za-z_]\\w{0,49}");

    private static final long EVICTION_NANOS = TimeUnit.SECONDS.toNanos(3);

    final SessionDefaults sessionDefaults = new SessionDefaults();

    /** The connection that the store keeps; null while the node has no store. */
    final AtomicReference<@Nullable KeptConnection> storeConnection = new AtomicReference<>();

    private long evictedAt = System.nanoTime() - EVICTION_NANOS;
    private final ClusterAdmission admission = new ClusterAdmission();
    private final TableKeys keys = new TableKeys(this);
    private final DataSource dataSource;
    private final Supplier<? extends @Nullable Object> transactionManager;
    private final String tablePrefix;
    private final SingletonSupplier<String> cluster;
    private final SingletonSupplier<Dialect> dialect = SingletonSupplier.of(this::detect);

    /** Creates an instance with the qualified transaction manager, looked up at each use, and a table prefix. */
    public Database(
            DataSource dataSource,
            Supplier<? extends @Nullable Object> transactionManager,
            String tablePrefix,
            Supplier<String> cluster) {
        if (!PREFIX.matcher(tablePrefix).matches()) {
            throw new InvalidConfigurationException(
                    "jdbc.table-prefix",
                    tablePrefix,
                    "must be an unquoted SQL name of at most 50 characters, optionally after a schema and a dot");
        }
        this.dataSource = dataSource;
        this.transactionManager = transactionManager;
        this.tablePrefix = tablePrefix;
        this.cluster = SingletonSupplier.of(cluster);
    }

    /** The application's data source. */
    public DataSource dataSource() {
        return dataSource;
    }

    /**
     * The data source without a transaction-aware proxy, which would return the connection of the caller's transaction.
     */
    DataSource targetDataSource() {
        return dataSource instanceof TransactionAwareDataSourceProxy proxy
                ? Objects.requireNonNull(proxy.getTargetDataSource())
                : dataSource;
    }

    /** Whether this node may write to the tables. */
    public ClusterAdmission admission() {
        return admission;
    }

    /** Knows which tables lack their keys. */
    public TableKeys keys() {
        return keys;
    }

    /** The key of a table, which is named with the default prefix. */
    public TableKey key(String table) {
        String name = sql(table);
        return switch (table) {
            case "p2p_node" -> new TableKey(name, "cluster_name, node_name", "renewed_at");
            case "p2p_entry" -> new TableKey(name, "cluster_name, replica, bucket, entry_key", "entry_version");
            case "p2p_outbox" -> new TableKey(name, "id", "entry_version");
            case "p2p_run" -> new TableKey(name, "cluster_name, run_key", "occurrence <> 'unfinished'");
            case "p2p_lease" -> new TableKey(name, "cluster_name, lease_name, scope_name", "term");
            default -> throw new IllegalArgumentException("Unknown table " + table);
        };
    }

    /**
     * In PostgreSQL, makes an insert fail while its table lacks the key. Unlike {@code on conflict} in the insert
     * itself, this leaves a duplicate a duplicate at each isolation level, and not a serialization failure.
     */
    String guarded(String table, String insert) {
        return dialect() == Dialect.POSTGRESQL ? "with guard as (" + key(table).emptyInsert() + ") " + insert : insert;
    }

    /**
     * In MySQL, throws if the table lacks its key. PostgreSQL's upsert names the key, and H2's finds the row without
     * it.
     */
    void requireKeyForUpsert(JdbcTemplate jdbc, String table) {
        if (dialect() == Dialect.MYSQL) {
            key(table).require(jdbc, Dialect.MYSQL);
        }
    }

    /** The bean with the qualifier {@code P2pTransactionManager}; null if there is none. */
    public @Nullable PlatformTransactionManager transactionManager() {
        return (PlatformTransactionManager) transactionManager.get();
    }

    /** The name of the cluster, which each row carries. */
    public String cluster() {
        return cluster.obtain();
    }

    /** A statement or a message with the configured prefix in place of {@code p2p_}. */
    public String sql(String text) {
        return tablePrefix.equals("p2p_") ? text : text.replace("p2p_", tablePrefix);
    }

    /** The dialect. The first call needs a connection, and is made before the node starts. */
    public Dialect dialect() {
        return dialect.obtain();
    }

    private Dialect detect() {
        return Dialect.of(describe(connection -> connection.getMetaData().getDatabaseProductName()));
    }

    /** The hosts in the URL of the database; none if it is embedded. Needs a connection. */
    public List<String> hosts() {
        return JdbcUrls.hosts(describe(connection -> connection.getMetaData().getURL()));
    }

    private String describe(ConnectionCallback<String> reader) {
        try (Connection connection = dataSource.getConnection()) {
            return String.valueOf(reader.doInConnection(connection));
        } catch (SQLException e) {
            throw new CannotGetJdbcConnectionException("barrel.p2p.jdbc.enabled needs the database at the start", e);
        }
    }

    /**
     * Whether a read-only connection may be closed now. That is limited in rate, because a new connection is no better
     * while the server itself is read-only.
     */
    synchronized boolean mayEvict() {
        boolean due = System.nanoTime() - evictedAt >= EVICTION_NANOS;
        evictedAt = due ? System.nanoTime() : evictedAt;
        return due;
    }

    /** A template whose statements join the transaction of the calling thread. */
    public JdbcTemplate transactional() {
        return new JdbcTemplate(dataSource);
    }

    /** Reads or changes settings of the calling thread's connection, without the proxy that a template would make. */
    <T> T withTransactionConnection(ConnectionCallback<T> work) {
        Connection connection = DataSourceUtils.getConnection(dataSource);
        try {
            return work.doInConnection(connection);
        } catch (SQLException e) {
            throw new DataAccessResourceFailureException("The connection of the transaction has failed", e);
        } finally {
            DataSourceUtils.releaseConnection(connection, dataSource);
        }
    }

    /** Runs statements on a connection from the pool, as an {@link AutoCommitConnection} does. */
    public <T extends @Nullable Object> T autoCommit(AutoCommitConnection.Work<T> work) {
        return autoCommit(AutoCommitConnection.NETWORK_TIMEOUT_MILLIS, work);
    }

    /** Runs statements on a connection from the pool, with the given network timeout in milliseconds. */
    public <T extends @Nullable Object> T autoCommit(int timeoutMillis, AutoCommitConnection.Work<T> work) {
        try (AutoCommitConnection connection = new AutoCommitConnection(this, timeoutMillis)) {
            return connection.call(work);
        }
    }
}
