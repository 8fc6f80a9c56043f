package io.barrel.p2p.spring.boot.internal.jdbc;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.StaleFenceException;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapsReplica;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.spring.boot.jdbc.JdbcFence;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tables that lack their keys, as a restore leaves them for a while. */
abstract class TableKeysContract {

    private static final List<String> TABLES = List.of("p2p_node", "p2p_entry", "p2p_outbox", "p2p_run", "p2p_lease");
    private static final String ROLLUP = "election:rollup";
    private static final long FAR_FUTURE = Long.MAX_VALUE / 2;
    private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");

    final HikariDataSource pool = new HikariDataSource();
    final Database database = new Database(pool, () -> null, "p2p_", () -> "shop");
    final JdbcTemplate jdbc = new JdbcTemplate(pool);

    private final JdbcTransactionManager transactions = new JdbcTransactionManager(pool);
    private final LeaseTable leases = new LeaseTable(database);

    abstract String newDatabase();

    @BeforeEach
    void createTables() {
        pool.setJdbcUrl(newDatabase());
        pool.setMaximumPoolSize(3);
        TABLES.forEach(new Schema(database)::create);
    }

    @AfterEach
    void close() {
        database.keys().close();
        pool.close();
    }

    final void dropKey(String table) {
        jdbc.execute("alter table " + table + " drop "
                + (database.dialect() == Dialect.POSTGRESQL ? "constraint " + table + "_pkey" : "primary key"));
    }

    /** Runs the statements at the end of a problem's fix or an exception's message. */
    private void runStatementsOf(String text) {
        Stream.of(text.substring(text.indexOf("the key: ") + "the key: ".length())
                        .split(";"))
                .forEach(jdbc::execute);
    }

    private void repair(String table) {
        runStatementsOf(database.key(table).fix(database.dialect()));
    }

    static List<Problem> check(Database target) {
        TABLES.forEach(table -> target.keys().watch(target.key(table)));
        return target.keys().problems().toList();
    }

    private List<Long> numbers(String query) {
        return jdbc.query(query, (row, index) -> row.getLong(1));
    }

    private static LeaseRequest request(String holder) {
        return new LeaseRequest(ROLLUP, Scope.NONE, holder, Duration.ofMinutes(10));
    }

    private OptionalLong acquire(String holder) {
        return database.autoCommit(session -> leases.acquire(session, request(holder), 1));
    }

    private boolean renew(String holder) {
        return database.autoCommit(session -> leases.renew(session, request(holder)));
    }

    private void addLease(String holder, long term, long expiresAt) {
        jdbc.update("insert into p2p_lease values ('shop', ?, '', '', ?, ?, 0, ?)", ROLLUP, holder, term, expiresAt);
    }

    @Test
    void eachMissingKeyIsAProblemWhoseStatementsKeepTheNewestRows() {
        assertThat(check(database)).isEmpty();
        TABLES.forEach(this::dropKey);
        byte[] key = new byte[32];
        for (int age : new int[] {1, 3, 2, 3}) {
            byte[] version = {(byte) age};
            jdbc.update("insert into p2p_node values ('shop', 'a@h', 'h:1', 0, ?)", age);
            jdbc.update(
                    "insert into p2p_entry values ('shop', 'maps', 0, ?, ?, null, ?, 0, 0, false)", key, version, age);
            jdbc.update("insert into p2p_outbox values ('ff', ?, ?, ?, ?)", "" + age, key, version, version);
            jdbc.update("insert into p2p_run values ('shop', ?, ?, '', ?, 0)", key, age == 3 ? "a" : "unfinished", age);
            addLease("a", age, 0);
        }
        jdbc.update("insert into p2p_node values ('other', 'a@h', 'h:1', 0, 1)");

        List<Problem> problems = check(database);
        assertThat(problems).map(Problem::subject).containsExactlyInAnyOrderElementsOf(TABLES);
        problems.forEach(problem -> runStatementsOf(problem.fix()));

        assertThat(check(database)).isEmpty();
        assertThat(numbers("select renewed_at from p2p_node")).containsExactlyInAnyOrder(3L, 1L);
        Map.of("p2p_entry", "written_at", "p2p_outbox", "cluster_name", "p2p_run", "writer", "p2p_lease", "term")
                .forEach((table, column) -> assertThat(numbers("select " + column + " from " + table))
                        .as(table)
                        .containsExactly(3L));
    }

    @Test
    void onlyAUniqueIndexOnTheSameColumnsReplacesTheKey() {
        dropKey("p2p_lease");
        jdbc.execute("create index plain on p2p_lease (cluster_name, lease_name, scope_name)");
        jdbc.execute("create unique index wider on p2p_lease (cluster_name, lease_name, scope_name, term)");
        jdbc.execute("create unique index other on p2p_lease (cluster_name, lease_name, term)");
        assertThat(check(database)).map(Problem::subject).containsExactly("p2p_lease");

        jdbc.execute("create unique index same on p2p_lease (scope_name, lease_name, cluster_name)");

        assertThat(check(database)).isEmpty();
        assertThat(acquire("a")).isPresent();
    }

    @Test
    void keyIsThatOfTheTableWithThePrefixAndSchema() {
        String schema = "s" + Long.toHexString(System.nanoTime());
        jdbc.execute("create schema " + schema);
        Database prefixed = new Database(pool, () -> null, schema + ".App_p2p_", () -> "shop");
        try {
            assertThat(check(prefixed)).as("tables that do not exist").isEmpty();
            TABLES.forEach(new Schema(prefixed)::create);
            dropKey("p2p_lease");
            assertThat(check(prefixed)).isEmpty();
            assertThat(prefixed.<OptionalLong>autoCommit(
                            session -> new LeaseTable(prefixed).acquire(session, request("a"), 1)))
                    .isPresent();

            jdbc.execute(prefixed.sql("drop table p2p_node"));
            jdbc.execute(prefixed.sql("create table p2p_node") + " as select * from p2p_node");
            assertThat(check(prefixed)).map(Problem::subject).containsExactly(schema + ".App_p2p_node");
        } finally {
            prefixed.keys().close();
        }
    }

    @Test
    void viewOfATableIsNoProblem() {
        jdbc.execute("alter table p2p_lease rename to leases");
        jdbc.execute("create view p2p_lease as select * from leases");

        assertThat(check(database)).isEmpty();
    }

    @Test
    void leaseIsNotInsertedUntilTheKeyExists() {
        dropKey("p2p_lease");

        assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> acquire("a"));
        assertThat(numbers("select term from p2p_lease")).isEmpty();

        repair("p2p_lease");
        assertThat(acquire("a")).isPresent();
    }

    @Test
    void leaseWithDuplicateRowsPassesOn() {
        dropKey("p2p_lease");
        addLease("a", 4, 0);
        addLease("b", 7, 0);

        assertThat(acquire("c")).hasValue(8);
        assertThat(renew("c")).isTrue();
        assertThat(acquire("d")).isEmpty();
    }

    @Test
    void nodeBacksOutIfAnotherHasTakenADuplicateRowMeanwhile() {
        dropKey("p2p_lease");
        addLease("a", 4, 0);
        JdbcTemplate overtaken = new JdbcTemplate(pool) {
            @Override
            public int update(String sql, @Nullable Object @Nullable ... arguments) {
                if (sql.contains("set application")) {
                    addLease("b", 5, FAR_FUTURE);
                }
                return super.update(sql, arguments);
            }
        };

        assertThat(leases.acquire(overtaken, request("c"), 1)).isEmpty();
        assertThat(renew("c")).isFalse();
        assertThat(renew("b")).isTrue();
    }

    @Test
    void twoHoldersOfDuplicateRowsCannotBothRenew() {
        dropKey("p2p_lease");
        addLease("a", 4, FAR_FUTURE);
        addLease("b", 7, FAR_FUTURE);
        check(database);

        assertThat(renew("a")).isFalse();
        assertThat(renew("b")).isFalse();

        jdbc.update("update p2p_lease set expires_at = 0 where holder = 'a'");
        assertThat(renew("b")).isTrue();
    }

    @Test
    void runIsNotRecordedUntilTheKeyExists() {
        RunRecords records = new RunRecords(database, Scope.NONE, Duration.ofDays(1));
        List<Occurrence> occurrences =
                List.of(Occurrence.of("report", NOON), new Occurrence("unpaid", "1", NOON, 1, 0, ByteString.EMPTY));
        dropKey("p2p_run");

        assertThat(occurrences)
                .allSatisfy(occurrence -> assertThatExceptionOfType(DataAccessException.class)
                        .isThrownBy(() -> record(records, occurrence)));
        assertThatExceptionOfType(DataAccessException.class).isThrownBy(records::probe);
        assertThat(numbers("select writer from p2p_run")).isEmpty();

        repair("p2p_run");
        records.probe();
        assertThat(occurrences).allMatch(occurrence -> record(records, occurrence));
    }

    private boolean record(RunRecords records, Occurrence occurrence) {
        RunRecords.Entry entry = records.prepare(occurrence);
        return new TransactionTemplate(transactions).execute(status -> entry.insert());
    }

    @Test
    void registrationsAndEntriesAreNotWrittenUntilTheKeysExist() {
        assumeThat(database.dialect()).as("H2 finds the rows without a key").isNotEqualTo(Dialect.H2);
        NodeTable nodes = new NodeTable(database);
        ByteString bytes = ByteString.copyFromUtf8("12345678");
        List<SharedRow> rows = List.of(SharedRow.of(new ReplicaEntry(bytes, bytes, bytes), false));
        dropKey("p2p_node");
        dropKey("p2p_entry");
        JdbcSharedStore store = new JdbcSharedStore(database);
        try {
            List<Runnable> writes = List.of(
                    () -> nodes.write(new Peer(NodeId.of("a@h"), PeerAddress.parse("127.0.0.1:1")), 0),
                    () -> store.setCookieTags(7),
                    () -> store.write(MapsReplica.NAME, rows, new SharedStore.SkewLimit(0, 60_000)));

            assertThat(writes)
                    .allSatisfy(write ->
                            assertThatExceptionOfType(DataAccessException.class).isThrownBy(write::run));

            repair("p2p_node");
            repair("p2p_entry");
            writes.forEach(Runnable::run);
        } finally {
            store.close();
        }
        assertThat(numbers("select count(*) from p2p_node union all select count(*) from p2p_entry"))
                .containsExactlyInAnyOrder(1L, 2L);
    }

    @Test
    @Tag("long")
    void failedStatementPromptsACheck() {
        assertThat(check(database)).isEmpty();
        dropKey("p2p_node");
        dropKey("p2p_lease");

        assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> acquire("a"));

        await().atMost(AWAIT_TIMEOUT).until(() -> database.keys().problems().count() == 2);
    }

    @Test
    void fenceWithoutItsKeyGetsNoSecondRowAndNamesTheRepair() {
        JdbcFence fence = new JdbcFence(pool, transactions);
        fence.createTable();
        dropKey("p2p_fence");
        Fence former = new Fence(7, NodeId.of("a@h"));

        // MySQL accepts the first row of a name.
        assertThatThrownBy(() -> {
                    fence.run(former, "report", () -> {});
                    fence.run(former, "report", () -> {});
                })
                .hasMessageContaining("p2p_fence has no primary key");
        assertThat(numbers("select term from p2p_fence")).hasSizeLessThan(2);

        jdbc.update("insert into p2p_fence values ('rollup', 7, 'a@h'), ('rollup', 8, 'b@h')");
        assertThatThrownBy(() -> fence.run(former, "rollup", () -> {}))
                .satisfies(failure -> runStatementsOf(String.valueOf(failure.getMessage())));
        assertThatExceptionOfType(StaleFenceException.class).isThrownBy(() -> fence.run(former, "rollup", () -> {}));
    }
}
