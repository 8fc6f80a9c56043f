package io.barrel.p2p.spring.boot.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.spring.boot.jdbc.Login;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The library's connections in a pool and on a server that others have set up. */
@Tag("extended")
class SharedPoolIT {

    private static final AutoCommitConnection.Work<Integer> UPDATE =
            jdbc -> jdbc.update("update work set line = line + ?", 1);

    private final HikariDataSource pool = new HikariDataSource();
    private final Database database = new Database(pool, () -> null, "p2p_", () -> "shop");
    private final SingleConnectionDataSource session = new SingleConnectionDataSource();
    private final JdbcTemplate operator = new JdbcTemplate(session);

    private void open(TestDatabase product, int size) {
        pool.setJdbcUrl(product.newDatabase());
        pool.setMaximumPoolSize(size);
        session.setUrl(pool.getJdbcUrl());
        operator.execute("create table work (line integer)");
        operator.execute("insert into work values (1), (2)");
    }

    @AfterEach
    void close() {
        session.destroy();
        pool.close();
    }

    private List<@Nullable Integer> lines() {
        return database.autoCommit(
                jdbc -> jdbc.queryForList("select line from work where line > ? order by line", Integer.class, 0));
    }

    @ParameterizedTest
    @EnumSource
    void uncommittedRowsAreNotRead(TestDatabase product) throws SQLException {
        open(product, 1);
        pool.setTransactionIsolation("TRANSACTION_READ_UNCOMMITTED");
        session.getConnection().setAutoCommit(false);
        operator.execute("insert into work values (3)");

        assertThat(lines()).containsExactly(1, 2);
        assertThat(new JdbcTemplate(pool).execute(Connection::getTransactionIsolation))
                .isEqualTo(Connection.TRANSACTION_READ_UNCOMMITTED);
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void safeUpdatesAreOffOnlyForOwnStatements(TestDatabase product) {
        open(product, 1);
        pool.setConnectionInitSql(
                "set sql_safe_updates = 1, sql_select_limit = 1, max_join_size = 1, lock_wait_timeout = 77");
        String settings =
                "select @@sql_safe_updates, @@sql_select_limit, @@sql_big_selects, @@max_join_size, @@lock_wait_timeout, @@innodb_lock_wait_timeout";
        var before = new JdbcTemplate(pool).queryForMap(settings);

        database.autoCommit(UPDATE);

        assertThat(lines()).containsExactly(2, 3);
        assertThat(new JdbcTemplate(pool).queryForMap(settings)).isEqualTo(before);
    }

    @Test
    void plainReadIsSentWithoutOverrides() {
        open(TestDatabase.POSTGRESQL, 1);
        pool.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
        AutoCommitConnection.Work<List<@Nullable String>> other =
                jdbc -> jdbc.queryForList("select current_setting(?)", String.class, "transaction_isolation");
        AutoCommitConnection.Work<List<@Nullable String>> read = new AutoCommitConnection.PlainRead<>(other);

        try (AutoCommitConnection own = new AutoCommitConnection(database, 9_500)) {
            assertThat(own.call(other)).containsExactly("read committed");
            assertThat(own.call(read)).containsExactly("serializable");
            assertThat(own.call(other)).containsExactly("read committed");
        }
    }

    @Test
    void driverKnowsWhetherATransactionWasAborted() throws SQLException {
        open(TestDatabase.POSTGRESQL, 1);
        try (Connection pooled = pool.getConnection()) {
            pooled.setAutoCommit(false);
            JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(pooled, true));
            UPDATE.run(jdbc);
            assertThat(PostgresDriver.isTransactionOpen(pooled)).isTrue();

            assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> jdbc.execute("select 1 / 0"));
            assertThat(PostgresDriver.isTransactionOpen(pooled)).isFalse();
        }
    }

    /** PgBouncer may give the session to another client after each statement. The driver prepares from the fifth on. */
    @Test
    void postgresSettingsEndWithEachStatement() throws SQLException {
        open(TestDatabase.POSTGRESQL, 1);
        operator.execute("set default_transaction_isolation = serializable; set synchronous_commit = off");
        String settings =
                "select concat_ws(?, current_setting('transaction_isolation'), current_setting('synchronous_commit'), current_setting('lock_timeout'))";
        Database shared = new Database(
                new SingleConnectionDataSource(session.getConnection(), true), () -> null, "p2p_", () -> "shop");

        try (AutoCommitConnection own = new AutoCommitConnection(shared, 9_500)) {
            for (int i = 0; i < 10; i++) {
                List<@Nullable String> seen = own.call(jdbc -> jdbc.queryForList(settings, String.class, "/"));
                assertThat(seen).containsExactly("read committed/on/9s");
                assertThat(own.call(UPDATE)).isEqualTo(2);
                assertThat(operator.queryForObject(settings, String.class, "/")).isEqualTo("serializable/off/0");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "H2, information_schema.sessions where blocker_id is not null",
        "POSTGRESQL, pg_locks where not granted",
        "MARIADB, information_schema.processlist where info like '%update work%' and id <> connection_id()",
        "MYSQL, information_schema.processlist where info like '%update work%' and id <> connection_id()"
    })
    void blockedWriteEndsOnTheServerAlsoIfItIsNotCancelled(TestDatabase product, String waiting) throws SQLException {
        open(product, 1);
        session.getConnection().setAutoCommit(false);
        UPDATE.run(operator);
        AutoCommitConnection.Work<Integer> notCancelled = jdbc -> {
            jdbc.setQueryTimeout(-1);
            return UPDATE.run(jdbc);
        };

        for (AutoCommitConnection.Work<Integer> work : List.of(UPDATE, notCancelled)) {
            assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> database.autoCommit(2_400, work));
            await().until(() ->
                    operator.queryForList("select 1 from " + waiting).isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL, set default_transaction_read_only = on",
        "MARIADB, set session transaction read only",
        "MYSQL, set session transaction read only"
    })
    void readOnlyConnectionIsReplaced(TestDatabase product, String readOnly) {
        open(product, 1);
        new JdbcTemplate(pool).execute(readOnly);

        await().ignoreExceptionsInstanceOf(DataAccessException.class).until(() -> database.autoCommit(UPDATE) == 2);
    }

    @Test
    void keptConnectionIsExchangedWhileIdleButNotGivenToAnExhaustedPool() throws SQLException {
        open(TestDatabase.POSTGRESQL, 2);
        LazyConnectionDataSourceProxy lazy = new LazyConnectionDataSourceProxy(pool);
        lazy.setReadOnlyDataSource(new DriverManagerDataSource(TestDatabase.POSTGRESQL.newDatabase()));
        KeptConnection kept = new KeptConnection(
                new Database(lazy, () -> null, "p2p_", () -> "shop"), 15_000, 50, () -> !pool.isClosed());
        long backend;

        try (Connection application = pool.getConnection()) {
            application.setAutoCommit(false);
            backend = kept.call(
                    60_000, jdbc -> jdbc.queryForObject("select pg_backend_pid()", (row, number) -> row.getLong(1)));
            await().until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);
            assertThatExceptionOfType(DataAccessException.class)
                    .isThrownBy(() -> kept.call(60_000, jdbc -> jdbc.update("delete from absent")));
            assertThat(kept.call(60_000, UPDATE)).isEqualTo(2);
            pool.getHikariPoolMXBean().softEvictConnections();
        }

        await().until(() -> operator.queryForList("select 1 from pg_stat_activity where pid = ?", backend)
                .isEmpty());
        pool.close();
        kept.close();
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "POSTGRESQL", "MYSQL"})
    void keptConnectionFollowsANewLoginOfThePoolWhenTheOldOneLosesItsPrivileges(TestDatabase product) {
        open(product, 2);
        Login old = Login.create(pool.getJdbcUrl());
        Login next = Login.create(pool.getJdbcUrl());
        List.of(old, next).forEach(login -> login.grant("select, update", "work"));
        DriverManagerDataSource logins = new DriverManagerDataSource(old.url());
        pool.setJdbcUrl(null);
        pool.setDataSource(logins);
        pool.setMinimumIdle(0);
        KeptConnection kept = new KeptConnection(database, 120_000, 600_000, () -> !pool.isClosed());
        kept.call(60_000, UPDATE);

        logins.setUrl(next.url());
        pool.getHikariPoolMXBean().softEvictConnections();
        old.revoke("select, update", "work");

        assertThat(kept.call(60_000, UPDATE)).isEqualTo(2);
        assertThat(lines()).containsExactly(3, 4);

        next.revoke("update", "work");
        assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> kept.call(60_000, UPDATE));
        pool.close();
        kept.close();
    }
}
