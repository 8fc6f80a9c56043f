package io.barrel.p2p.spring.boot.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.spring.boot.jdbc.Login;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What the schema, the dialect and the connections do in any database. */
abstract class DatabaseContract {

    private static final List<String> TABLES = List.of("p2p_node", "p2p_entry", "p2p_outbox", "p2p_run", "p2p_lease");

    static final LeaseRequest LEASE = new LeaseRequest("job:invoices", Scope.NONE, "a", Duration.ofMinutes(10));

    final TestDatabase product;
    private final String setTimeZone;

    String url;
    private DataSource dataSource;
    private JdbcTemplate jdbc;

    /** The statement has a {@code %s} for an offset. */
    DatabaseContract(TestDatabase product, String setTimeZone) {
        this.product = product;
        this.setTimeZone = setTimeZone;
    }

    @BeforeEach
    void create() {
        url = product.newDatabase();
        dataSource = new DriverManagerDataSource(url);
        jdbc = new JdbcTemplate(dataSource);
    }

    static Database database(DataSource dataSource) {
        return new Database(dataSource, () -> null, "p2p_", () -> "shop");
    }

    private void assertTablesAreThere() {
        assertThat(TABLES)
                .allSatisfy(table -> assertThat(jdbc.queryForList("select cluster_name from " + table))
                        .isEmpty());
    }

    @Test
    void scriptRunsAsItIsShipped() {
        new ResourceDatabasePopulator(
                        new ClassPathResource(database(dataSource).dialect().script()))
                .execute(dataSource);

        assertTablesAreThere();
    }

    @Test
    void nodesCreateTheTablesAtTheSameTime() throws Exception {
        int nodes = 4;
        CyclicBarrier together = new CyclicBarrier(nodes);
        Callable<Boolean> node = () -> {
            Schema schema = new Schema(database(dataSource));
            for (String table : TABLES) {
                together.await(30, TimeUnit.SECONDS);
                schema.create(table);
                schema.require(table, "part");
            }
            return true;
        };
        ExecutorService threads = Executors.newFixedThreadPool(nodes);
        try {
            for (Future<Boolean> started : threads.invokeAll(Collections.nCopies(nodes, node))) {
                started.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertTablesAreThere();
    }

    @Test
    void tablesOfSeveralPrefixesShareADatabase() {
        String schema = "ops" + Integer.toHexString(url.hashCode());
        jdbc.execute("create schema " + schema);
        for (String prefix : List.of("p2p_", "my_p2p_", schema + ".shop_")) {
            Database database = new Database(dataSource, () -> null, prefix, () -> "shop");
            for (String table : TABLES) {
                new Schema(database).create(table);
                new Schema(database).require(table, "part");
            }
            JdbcSharedStore store = new JdbcSharedStore(database);
            write(store);
            store.close();
            try (JdbcLeaseArbiter arbiter = new JdbcLeaseArbiter(database, LEASE.duration())) {
                assertThat(arbiter.acquire(LEASE, 1)).isCompletedWithValue(OptionalLong.of(1));
            }

            assertThat(jdbc.queryForList("select 1 from " + prefix + "entry, " + prefix + "lease"))
                    .hasSize(1);
        }
    }

    /** Writes the same row each time. */
    static void write(SharedStore store) {
        ByteString bytes = ByteString.copyFrom(new byte[8]);
        store.write(
                MapsReplica.NAME,
                List.of(SharedRow.of(new ReplicaEntry(bytes, bytes, bytes), false)),
                new SharedStore.SkewLimit(0, 60_000));
    }

    @Test
    void missingTableIsNamedWithTheScriptAndTheSwitch() {
        Database database = database(dataSource);

        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(() -> new Schema(database).require("p2p_lease", "jdbc.lease.enabled"))
                .withMessageContainingAll(
                        "needs the table p2p_lease",
                        database.dialect().script(),
                        "barrel.p2p.jdbc.lease.enabled=false");
    }

    @Test
    void forbiddenTableAdvisesAGrant() {
        assumeTrue(product != TestDatabase.MARIADB, "The server runs without accounts");
        TABLES.forEach(new Schema(database(dataSource))::create);
        jdbc.execute("create table work (line integer)");
        Login login = Login.create(url);
        // MySQL refuses the login of a user without any privilege in the database.
        login.grant("select", "work");
        Schema schema = new Schema(database(new DriverManagerDataSource(login.url())));

        TABLES.forEach(table -> assertStartAdvises(schema, table, "Grant the database user"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert", "update"})
    void leasesThatCannotBeWrittenAdviseAGrant(String missing) {
        assumeTrue(product != TestDatabase.MARIADB, "The server runs without accounts");
        new Schema(database(dataSource)).create("p2p_lease");
        Login login = Login.create(url);
        login.grant("select, insert, update", "p2p_lease");
        Schema schema = new Schema(database(new DriverManagerDataSource(login.url())));
        schema.requireLeasePrivileges();

        login.revoke(missing, "p2p_lease");

        assertThatExceptionOfType(InvalidConfigurationException.class)
                .isThrownBy(schema::requireLeasePrivileges)
                .withMessageContaining("Grant the database user INSERT, UPDATE and DELETE");
    }

    /** Checks the failure of a start with and without {@code initialize-schema}. */
    static void assertStartAdvises(Schema schema, String table, String advice) {
        assertThat(List.<ThrowingCallable>of(() -> schema.require(table, "part"), () -> schema.create(table)))
                .allSatisfy(start -> assertThatExceptionOfType(InvalidConfigurationException.class)
                        .isThrownBy(start)
                        .withMessageContainingAll("cannot read the table " + table, advice)
                        .withMessageNotContaining("initialize-schema"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+09:30", "-08:00"})
    void timeIsThatOfTheEpochInAnyTimeZone(String offset) {
        Database database = database(dataSource);
        String now = database.dialect().now();

        long before = System.currentTimeMillis();
        Long time = database.autoCommit(session -> {
            session.execute(setTimeZone.formatted(offset));
            return session.queryForObject("select " + now, (row, number) -> row.getLong(1));
        });

        // The database may round.
        assertThat(time).isBetween(before - 1, System.currentTimeMillis() + 1);
    }

    @Test
    void statementsCommitInAPoolWithoutAutoCommit() {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setAutoCommit(false);
            pool.setMaximumPoolSize(1);
            Database database = database(pool);

            Schema schema = new Schema(database);
            TABLES.forEach(schema::create);
            database.autoCommit(own -> own.update("create table work (line integer)"));
            database.autoCommit(own -> own.update("insert into work values (1)"));
        }

        assertTablesAreThere();
        assertThat(jdbc.queryForList("select line from work", Integer.class)).containsExactly(1);
    }

    @Test
    void connectionGoesBackWithItsSettingsAlsoAfterAFailure() throws SQLException {
        try (Connection connection = dataSource.getConnection()) {
            connection.setAutoCommit(false);
            Database database = database(new SingleConnectionDataSource(connection, true));

            assertThatExceptionOfType(DataAccessException.class)
                    .isThrownBy(() -> database.autoCommit(own -> own.update("delete from absent")));

            assertThat(connection.getAutoCommit()).isFalse();
            assertThat(connection.getNetworkTimeout()).isZero();
        }
    }

    @ParameterizedTest(name = "behind a transaction-aware proxy: {0}")
    @ValueSource(booleans = {true, false})
    void ownStatementsTakeNoPartInTheTransactionOfTheThread(boolean proxied) {
        jdbc.execute("create table work (line integer)");
        Database database = database(proxied ? new TransactionAwareDataSourceProxy(dataSource) : dataSource);

        new TransactionTemplate(new JdbcTransactionManager(database.dataSource())).executeWithoutResult(status -> {
            database.transactional().update("insert into work values (1)");
            database.autoCommit(own -> own.update("insert into work values (2)"));
            status.setRollbackOnly();
        });

        assertThat(jdbc.queryForList("select line from work", Integer.class)).containsExactly(2);
    }
}
