package io.barrel.p2p.spring.boot.jdbc;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** The two ways in which the manual moves a cluster to a database that PostgreSQL's logical replication fills. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("extended")
class LogicalReplicationIT {

    private static final String MOVED = "barrel.p2p.jdbc.moved=true";
    private static final Reminder DUE = Reminder.at(Instant.parse("2026-01-01T00:00:00Z"));

    @AutoClose
    private PostgresServer secondServer;

    @TempDir
    private Path directory;

    private String oldUrl;
    private String newUrl;
    private JdbcTemplate oldDatabase;
    private JdbcTemplate newDatabase;

    static class Infrastructure {

        @Bean
        DataSource dataSource(@Value("${shop.url}") String url) {
            return new DriverManagerDataSource(url);
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }
    }

    static class Refunds {

        private final JdbcTemplate jdbc;

        Refunds(DataSource dataSource) {
            this.jdbc = new JdbcTemplate(dataSource);
        }

        @ReminderListener(topic = "refunds", exactlyOnce = true)
        void refund(Occurrence occurrence) {
            jdbc.update("insert into refund values (?)", occurrence.job());
        }
    }

    @BeforeEach
    void createDatabases() throws IOException {
        oldUrl = TestDatabase.POSTGRESQL.newDatabase();
        secondServer = PostgresServer.start("fsync=off");
        newUrl = secondServer.newDatabase();
        oldDatabase = withTables(oldUrl);
        newDatabase = withTables(newUrl);
    }

    @Test
    void replicationOfAllTablesEndsBeforeTheFirstNewNodeStarts(CapturedOutput output) {
        try (NodeApplication old = start("old", oldUrl)) {
            replicate("all tables");
            assertThat(flags(old).put("before", "1")).succeedsWithin(LONG_AWAIT_TIMEOUT);
            refund(old, "first");
            awaitRefunds("first");

            oldDatabase.execute(
                    "alter database " + address().getPath().substring(1) + " set default_transaction_read_only = on");
            oldDatabase.queryForList("select pg_terminate_backend(pid) from pg_stat_activity where datname ="
                    + " current_database() and backend_type = 'client backend' and pid <> pg_backend_pid()");
            awaitCatchUp();
            newDatabase.execute("drop subscription move");
            assertThat(flags(old).put("unstored", "1")).failsWithin(LONG_AWAIT_TIMEOUT);

            try (NodeApplication moved = start("new", newUrl, MOVED)) {
                await().atMost(LONG_AWAIT_TIMEOUT)
                        .until(() -> flags(moved).get("unstored").isPresent());
                old.context.close();
                // The record of its run has moved too.
                refund(moved, "first");
                refund(moved, "second");
                await().atMost(LONG_AWAIT_TIMEOUT)
                        .until(() -> output.getAll().contains("refunds/first@2026-01-01T00:00:00Z is skipped"));
                awaitRefunds("first", "second");
            }
        }

        assertStored("before", "unstored");
        assertThat(output).contains("barrel.p2p.jdbc.moved is set", "end the replication");
    }

    @Test
    void replicationOfTheApplicationsTablesGoesOnWhileNodesUseBothDatabases() {
        try (NodeApplication old = start("old", oldUrl)) {
            replicate("table refund");
            assertThat(flags(old).put("before", "1")).succeedsWithin(LONG_AWAIT_TIMEOUT);

            try (NodeApplication moved = start("new", newUrl, MOVED, "barrel.p2p.contact-nodes=" + old.contact())) {
                await().atMost(LONG_AWAIT_TIMEOUT).until(() -> old.sees(moved) && moved.sees(old));
                assertThat(flags(old).put("old", "1")).succeedsWithin(LONG_AWAIT_TIMEOUT);
                assertThat(flags(moved).put("new", "1")).succeedsWithin(LONG_AWAIT_TIMEOUT);
                oldDatabase.update("insert into refund values ('during')");
                awaitRefunds("during");
                old.context.close();
            }
        }
        awaitCatchUp();
        newDatabase.execute("drop subscription move");

        assertStored("before", "old", "new");
    }

    private static JdbcTemplate withTables(String url) throws IOException {
        JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
        jdbc.execute(new ClassPathResource("schema-postgresql.sql", JdbcProperties.class)
                .getContentAsString(StandardCharsets.UTF_8));
        jdbc.execute("create table refund (id varchar(20))");
        return jdbc;
    }

    private URI address() {
        return URI.create(oldUrl.substring("jdbc:".length()));
    }

    private void replicate(String tables) {
        oldDatabase.execute("create publication move for " + tables);
        newDatabase.execute("create subscription move connection '" + address() + "' publication move");
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> newDatabase
                        .queryForList("select 1 from pg_subscription_rel where srsubstate <> 'r'")
                        .isEmpty());
    }

    private void awaitCatchUp() {
        String end = oldDatabase.queryForObject("select pg_current_wal_lsn()::text", String.class);
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> !oldDatabase
                        .queryForList("select 1 from pg_stat_replication where replay_lsn >= ?::pg_lsn", end)
                        .isEmpty());
    }

    private void awaitRefunds(String... ids) {
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(newDatabase.queryForList("select id from refund", String.class))
                        .containsExactlyInAnyOrder(ids));
    }

    /** A node with an empty disk has only what the new database has. */
    private void assertStored(String... keys) {
        try (NodeApplication next = start("next", newUrl)) {
            assertThat(next.node().synchronization().whenSynchronized()).succeedsWithin(LONG_AWAIT_TIMEOUT);
            assertThat(flags(next).snapshot()).containsOnlyKeys(keys);
        }
    }

    private static void refund(NodeApplication node, String id) {
        assertThat(node.node().reminders().schedule("refunds", id, DUE)).succeedsWithin(LONG_AWAIT_TIMEOUT);
    }

    private static ReplicatedMap<String, String> flags(NodeApplication node) {
        return node.node().maps().map("flags", MapFormat.TEXT, MapFormat.TEXT);
    }

    private NodeApplication start(String name, String url, String... properties) {
        Stream<String> common =
                Stream.of("shop.url=" + url, "barrel.p2p.node-name=" + name + "@h", "barrel.p2p.jdbc.enabled=true");
        return NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Infrastructure.class, Refunds.class),
                directory.resolve(name),
                Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }
}
