package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.internal.client.schedule.RunNotStartedException;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.RunAdmission;
import io.barrel.p2p.spring.boot.internal.jdbc.RunRecords;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.spring.boot.jdbc.Login;
import io.barrel.p2p.spring.boot.jdbc.PostgresServer;
import io.barrel.p2p.spring.boot.jdbc.TcpProxy;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Attempts of one occurrence on the database servers, judged by the application's table. */
class ExactlyOnceJobIT {

    private static final Occurrence DUE = new Occurrence("t", "n", Instant.EPOCH, 1, 0, ByteString.EMPTY);

    private final List<AutoCloseable> open = new ArrayList<>();
    private String selected = "public";

    private final class App {
        final JdbcTemplate jdbc;
        final RunRecords records;
        final RunAdmission admission;
        final RunTransaction transaction;
        final List<Integer> limits = new CopyOnWriteArrayList<>();

        App(DataSource source) {
            Database database = new Database(source, () -> null, "p2p_", () -> "shop");
            new Schema(database).create("p2p_run");
            jdbc = new JdbcTemplate(source);
            jdbc.execute("create table effect (name varchar(20))");
            records = new RunRecords(database, Scope.NONE, Duration.ofDays(1));
            admission = new RunAdmission(records, null, limit -> limits.add(limit.max()));
            admission.limitTopic("t");
            admission.publishAdded();
            open.add(0, admission);
            transaction = new RunTransaction(new JdbcTransactionManager(source), TransactionDefinition.withDefaults());
        }

        Job job(Job method) {
            return new ExactlyOnceJob(method, records, admission, transaction);
        }

        void run(Runnable method) throws Exception {
            job(due -> method.run()).run(DUE);
        }

        void write(String name) {
            jdbc.update("insert into effect values (?)", name);
        }

        void assertRetryHasTheOnlyEffect() throws Exception {
            run(() -> write("retry"));
            run(() -> write("duplicate"));
            assertThat(jdbc.queryForList("select name from effect", String.class))
                    .containsExactly("retry");
        }
    }

    private HikariDataSource pool(String url) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMinimumIdle(0);
        open.add(pool);
        return pool;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }

    private static void aroundCommit(Runnable before, Runnable after) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                before.run();
            }

            @Override
            public void afterCommit() {
                after.run();
            }
        });
    }

    private static FutureTask<Boolean> inBackground(Job job) {
        FutureTask<Boolean> run = new FutureTask<>(() -> {
            job.run(DUE);
            return true;
        });
        new Thread(run).start();
        return run;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("extended")
    void methodThatCommitsAndThrowsLeavesNoRecord(TestDatabase server) throws Exception {
        App app = new App(pool(server.newDatabase()));

        assertThatThrownBy(() -> app.run(() -> {
                    app.jdbc.execute(server == TestDatabase.POSTGRESQL ? "commit" : "truncate table effect");
                    throw new IllegalStateException("declined");
                }))
                .hasMessage("declined");

        assertThat(app.jdbc.queryForList("select writer from p2p_run")).isEmpty();
        app.assertRetryHasTheOnlyEffect();
    }

    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    @Tag("extended")
    void runThatIsKilledAfterATruncateIsRepeated(TestDatabase server) throws Exception {
        App app = new App(pool(server.newDatabase() + "&sessionVariables=sql_safe_updates=1"));

        assertThatThrownBy(() -> app.run(() -> {
                    app.jdbc.execute("truncate table effect");
                    app.write("lost");
                    assertThatThrownBy(() -> app.jdbc.execute("kill connection_id()"))
                            .isInstanceOf(DataAccessException.class);
                }))
                .isInstanceOf(RuntimeException.class);

        assertThat(app.jdbc.queryForList("select writer from p2p_run")).hasSize(1);
        app.assertRetryHasTheOnlyEffect();
    }

    @Test
    void transactionThatACallbackAbortsIsNoSuccess() throws Exception {
        App app = new App(pool(TestDatabase.POSTGRESQL.newDatabase()));
        Runnable swallow = () ->
                assertThatThrownBy(() -> app.jdbc.execute("select 1 / 0")).isInstanceOf(DataAccessException.class);

        assertThatThrownBy(() -> app.run(() -> aroundCommit(swallow, () -> {}))).hasMessageContaining("was aborted");

        app.assertRetryHasTheOnlyEffect();
    }

    @Test
    void commitThatNoStandbyHasIsNoSuccessAndNeitherIsItsDuplicate() throws Exception {
        try (PostgresServer server =
                PostgresServer.start("fsync=off", "synchronous_standby_names=gone", "synchronous_commit=local")) {
            HikariDataSource pool = pool(server.newDatabase());
            App app = new App(pool);
            app.jdbc.execute("alter role current_user set synchronous_commit = on");
            pool.getHikariPoolMXBean().softEvictConnections();

            for (String name : List.of("first", "duplicate")) {
                FutureTask<Boolean> run = inBackground(app.job(due -> app.write(name)));
                await().atMost(LONG_AWAIT_TIMEOUT).until(() -> {
                    app.jdbc.execute(
                            "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'");
                    return run.isDone();
                });
                assertThat(run).as(name).failsWithin(Duration.ZERO);
            }
            assertThat(app.jdbc.queryForList("select name from effect", String.class))
                    .containsExactly("first");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "MYSQL"})
    @Tag("extended")
    void applicationKeepsItsNetworkTimeout(TestDatabase server) throws Exception {
        App app = new App(pool(server.newDatabase()));
        List<Integer> timeouts = new ArrayList<>();
        Runnable note = () -> timeouts.add(app.jdbc.execute(Connection::getNetworkTimeout));

        app.run(() -> {
            note.run();
            aroundCommit(note, note);
        });

        assertThat(timeouts).containsExactly(0, 0, 0);
    }

    @Test
    void commitAndRollbackEndWhenTheirConnectionGoesSilent() {
        List<FutureTask<Boolean>> runs = new ArrayList<>();
        for (boolean returns : List.of(true, false)) {
            String url = TestDatabase.POSTGRESQL.newDatabase();
            TcpProxy proxy = TcpProxy.to(url);
            open.add(proxy);
            DriverManagerDataSource source = new DriverManagerDataSource(proxy.url());
            runs.add(inBackground(new App(source).job(due -> {
                proxy.blackhole();
                source.setUrl(url);
                if (!returns) {
                    throw new IllegalStateException("declined");
                }
            })));
        }

        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> runs.stream().allMatch(FutureTask::isDone));
        runs.forEach(run -> assertThat(run).failsWithin(Duration.ZERO));
    }

    @Test
    void readOnlyDatabaseStopsRunsUntilItTakesWrites() throws Exception {
        String url = TestDatabase.POSTGRESQL.newDatabase();
        DriverManagerDataSource source = new DriverManagerDataSource(url);
        App app = new App(source);
        source.setUrl(url + "&readOnly=true&readOnlyMode=always");

        assertThatThrownBy(() -> app.run(() -> app.write("early"))).isInstanceOf(RunNotStartedException.class);
        assertThat(app.admission.failure()).contains("read-only");
        source.setUrl(url);

        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(app.limits).containsExactly(Integer.MAX_VALUE, 0, Integer.MAX_VALUE));
        app.assertRetryHasTheOnlyEffect();
    }

    @Test
    void runsTakeHalfOfThePoolAndTwoMayStartFromFiveConnections() {
        Map.of(2, 1, 4, 1, 5, 2, 6, 2, 7, 3, 10, 5).forEach((size, runs) -> {
            HikariDataSource pool = pool(TestDatabase.H2.newDatabase());
            pool.setMaximumPoolSize(size);
            assertThat(new App(new LazyConnectionDataSourceProxy(pool)).limits).containsExactly(runs);
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void poolThatAWrapperHidesAdmitsTwoRunsAndSaysSo(CapturedOutput output) {
        App app = new App(new DelegatingDataSource(pool(TestDatabase.H2.newDatabase())) {
            @Override
            public <T> T unwrap(Class<T> type) throws SQLException {
                throw new SQLException("not a wrapper");
            }
        });
        app.admission.limitJob("report");
        app.admission.publishAdded();

        assertThat(app.limits).containsOnly(2);
        assertThat(output).containsOnlyOnce("barrel.p2p.jdbc.exactly-once.max-concurrent-runs");
    }

    /** H2's data source is left out, because it writes a trace file into the working directory. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.springframework.jdbc.datasource.SimpleDriverDataSource",
                "org.springframework.jdbc.datasource.DriverManagerDataSource",
                "org.postgresql.ds.PGSimpleDataSource",
                "com.mysql.cj.jdbc.MysqlDataSource",
                "org.mariadb.jdbc.MariaDbDataSource"
            })
    void sourceWithoutAPoolHasOnlyAConfiguredLimit(Class<? extends DataSource> type) throws Exception {
        DataSource source = type.getConstructor().newInstance();

        assertThat(limit(source, null)).isEqualTo(Integer.MAX_VALUE);
        assertThat(limit(new LazyConnectionDataSourceProxy(source), null)).isEqualTo(Integer.MAX_VALUE);
        assertThat(limit(source, 3)).isEqualTo(3);
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setDataSource(source);
            assertThat(limit(pool, null)).isEqualTo(5);
        }
    }

    private static int limit(DataSource source, @Nullable Integer configured) {
        Database database = new Database(source, () -> null, "p2p_", () -> "shop");
        RunRecords records = new RunRecords(database, Scope.NONE, Duration.ofDays(1));
        List<Integer> limits = new ArrayList<>();
        try (RunAdmission admission = new RunAdmission(records, configured, limit -> limits.add(limit.max()))) {
            admission.limitTopic("t");
            admission.publishAdded();
        }
        return limits.get(0);
    }

    @Test
    void stopEndsTheWaitForThePool() throws SQLException {
        HikariDataSource pool = pool(TestDatabase.H2.newDatabase());
        pool.setMaximumPoolSize(1);
        pool.setConnectionTimeout(0);
        App app = new App(pool);
        Job job = app.job(due -> app.write("never"));
        open.add(0, pool.getConnection());
        FutureTask<Boolean> run = inBackground(job);
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);

        app.admission.onStopping();

        assertThat(run)
                .failsWithin(LONG_AWAIT_TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(RunNotStartedException.class);
        assertThat(app.admission.failure()).isNull();
    }

    private DataSource routingTo(String home, String other) {
        AbstractRoutingDataSource router = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return selected;
            }
        };
        router.setTargetDataSources(Map.of("public", pool(home), "other", pool(other)));
        router.afterPropertiesSet();
        return new LazyConnectionDataSourceProxy(router);
    }

    private void withOther(Runnable work) {
        selected = "other";
        try {
            work.run();
        } finally {
            selected = "public";
        }
    }

    private void assertTenantIsRefused(App app) throws Exception {
        assertThatThrownBy(() -> app.run(() -> withOther(() -> app.write("misrouted"))))
                .hasMessageContainingAll("default tenant", "read-only=true");
        assertThat(app.records.misrouted()).hasSize(1);
        app.assertRetryHasTheOnlyEffect();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("extended")
    void methodThatSelectsATenantsDatabaseFails(TestDatabase server) throws Exception {
        App app = new App(routingTo(server.newDatabase(), server.newDatabase()));

        assertTenantIsRefused(app);
    }

    @Test
    void methodThatSelectsATenantsSchemaFails() throws Exception {
        App app = new App(new DelegatingDataSource(pool(TestDatabase.POSTGRESQL.newDatabase())) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                connection.setSchema(selected);
                return connection;
            }
        });
        app.jdbc.execute("create schema other");

        assertTenantIsRefused(app);
    }

    @Test
    void methodMaySelectAReadReplica() throws Exception {
        App app = new App(routingTo(
                TestDatabase.POSTGRESQL.newDatabase(),
                TestDatabase.POSTGRESQL.newDatabase() + "&options=-cdefault_transaction_read_only%3Don"));

        app.run(() -> withOther(() -> app.jdbc.execute("select * from effect")));

        assertThat(app.records.misrouted()).isEmpty();
    }

    @Test
    void targetThatCannotBeExaminedMayBeATenant() throws Exception {
        App app = new App(routingTo(TestDatabase.H2.newDatabase(), TestDatabase.H2.newDatabase() + ";IFEXISTS=TRUE"));

        assertThatThrownBy(() -> app.run(() -> withOther(() -> app.write("of the tenant"))))
                .hasMessageContaining("Cannot tell");

        app.assertRetryHasTheOnlyEffect();
    }

    @Test
    void errorOfOneTransactionManagerFailsTheAttemptAndStopsNoOtherRun() {
        App app = new App(pool(TestDatabase.H2.newDatabase()));
        @SuppressWarnings("serial")
        JdbcTransactionManager manager = new JdbcTransactionManager(app.records.dataSource()) {
            @Override
            protected void prepareTransactionalConnection(Connection connection, TransactionDefinition definition) {
                throw new IllegalStateException("no tenant");
            }
        };
        Job job = new ExactlyOnceJob(
                due -> {},
                app.records,
                app.admission,
                new RunTransaction(manager, TransactionDefinition.withDefaults()));

        assertThatThrownBy(() -> job.run(DUE))
                .isNotInstanceOf(RunNotStartedException.class)
                .hasRootCauseMessage("no tenant");
        assertThat(app.limits).doesNotContain(0);
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "POSTGRESQL", "MYSQL"})
    @Tag("extended")
    void runsNeedOnlyThePrivilegesToSelectAndInsert(TestDatabase server) throws Exception {
        String url = server.newDatabase();
        DriverManagerDataSource source = new DriverManagerDataSource(url);
        App app = new App(source);
        Login login = Login.create(url);
        login.grant("select, insert", "effect");
        login.grant("select", "p2p_run");
        source.setUrl(login.url());

        assertThatThrownBy(() -> app.run(() -> app.write("early"))).isInstanceOf(RunNotStartedException.class);
        assertThat(app.admission.failure()).contains("p2p_run");
        login.grant("insert", "p2p_run");

        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> app.admission.failure() == null);
        app.assertRetryHasTheOnlyEffect();
    }
}
