package io.barrel.p2p.spring.boot.jdbc;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.testsupport.Release;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** Nodes start, without a migration, on the PostgreSQL tables that each release wrote. */
class ReleasedTablesIT {

    record Price(int cents, String currency) {}

    record Trial(String customer, String plan) {}

    static class Infrastructure {

        @Bean
        HikariDataSource dataSource(@Value("${shop.url}") String url) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            return pool;
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }

        @Bean
        BarrelP2p node(BarrelP2pConfig config, @Value("${shop.clock-offset}") Duration offset) {
            NodeRuntime real = new QuicRuntime();
            Clock clock = Clock.offset(real.clock(), offset);
            return BarrelP2p.create(config, (NodeRuntime) Proxy.newProxyInstance(
                    NodeRuntime.class.getClassLoader(),
                    new Class<?>[] {NodeRuntime.class},
                    (proxy, method, arguments) -> method.getName().equals("clock")
                            ? clock
                            : AopUtils.invokeJoinpointUsingReflection(real, method, arguments)));
        }
    }

    static class Accounting {

        final List<String> refunds = new CopyOnWriteArrayList<>();

        @ReminderListener(topic = "refunds", exactlyOnce = true)
        void refund(Integer cents, Occurrence occurrence) {
            refunds.add(occurrence.job() + " " + cents);
        }

        @P2pScheduled(name = "invoices", cron = "0 0 2 1 6 *", zone = "Europe/Berlin", exactlyOnce = true)
        void invoices() {}
    }

    @Test
    void dumpFromBeforeRelease4StopsANodeWithALaterDirectoryAndIsNamed(@TempDir Path directory) throws IOException {
        Release.unpackData("3bbcb1f", directory);
        Dump older = new Dump("1538250", LocalDate.parse("2026-12-30"));

        assertThat(catchThrowable(() -> older.start("till@released", directory.resolve("till/data"))
                        .close()))
                .hasStackTraceContaining("before the upgrade to release 4");
    }

    /**
     * The data directory of a node whose database was restored from an earlier dump. The node set a value and a
     * reminder aside, and wrote once more before the tables were dumped.
     */
    @Nested
    @ParameterizedClass(name = "{0}")
    @CsvFileSource(resources = "/released/directories.csv")
    class WithADirectory {

        private final String release;
        private final LocalDate written;
        private final String setAsideFile;

        private Dump dump;
        private Path data;

        WithADirectory(String release, LocalDate written, String setAsideFile) {
            this.release = release;
            this.written = written;
            this.setAsideFile = setAsideFile;
        }

        @BeforeEach
        void restoreAndUnpack(@TempDir Path directory) throws IOException {
            dump = new Dump(release, written);
            Release.unpackData(release, directory);
            data = directory.resolve("till/data");
        }

        @Test
        void incidentIsRememberedAndItsFilesCanBeImported() {
            try (NodeApplication till = dump.start("till@released", data)) {
                ReplicatedMap<String, String> ledger =
                        till.context.getBean(P2pMaps.class).map("ledger", String.class, String.class);
                P2pReminders reminders = till.context.getBean(P2pReminders.class);
                assertThat(ledger.snapshot()).isEqualTo(Map.of("before", "written", "since", "written"));
                assertThat(reminders.list("audits")).isEmpty();
                await().atMost(LONG_AWAIT_TIMEOUT)
                        .untilAsserted(() -> assertThat(
                                        till.json("/p2p/problems").get("problems"))
                                .singleElement()
                                .satisfies(problem -> {
                                    assertThat(problem.get("code").asString()).isEqualTo("database_diverged");
                                    assertThat(problem.toString()).contains(setAsideFile);
                                }));

                Backups backups = till.node().backups();
                assertThat(backups.files())
                        .map(file -> backups.importFile(file.name(), ImportMode.KEEP_VERSIONS))
                        .map(result -> result.imported() + " imported, " + result.refused() + " refused")
                        .containsExactly("1 imported, 0 refused", "1 imported, 0 refused");

                assertThat(ledger.snapshot())
                        .isEqualTo(Map.of("before", "written", "after", "written", "since", "written"));
                assertThat(reminders.list("audits")).singleElement().satisfies(late -> {
                    assertThat(late.name()).isEqualTo("late");
                    assertThat(late.next()).hasValue(Instant.parse("2036-05-01T00:00:00Z"));
                    assertThat(reminders.payload(late, String.class)).isEqualTo("drawer");
                });
            }
        }

        @Test
        void tablesWithAnotherStoreIdStopTheStart() {
            int changed = dump.jdbc.update(
                    "update p2p_entry set entry_value = ? where replica = 'identity' and entry_key like 'STORE/%'",
                    (Object) "other id".getBytes(UTF_8));
            assertThat(changed).isOne();

            Throwable failure =
                    catchThrowable(() -> dump.start("till@released", data).close());

            assertThat(Stream.iterate(failure, Objects::nonNull, Throwable::getCause))
                    .anyMatch(cause -> cause instanceof NodeStartException start
                            && start.kind() == NodeStartException.Kind.DATABASE_MISMATCH);
        }
    }

    /**
     * The tables of a release in a new database. Its clock and that of its nodes show the day after they were written,
     * when no tombstone, job or run record has expired.
     */
    private static final class Dump {

        final JdbcTemplate jdbc;
        private final String url;
        private final Duration offset;

        Dump(String release, LocalDate written) throws IOException {
            offset = Duration.between(Instant.now(), written.plusDays(1).atStartOfDay(ZoneOffset.UTC));
            // With this search path, a function in the public schema hides the built-in one.
            url = TestDatabase.POSTGRESQL.newDatabase() + "&currentSchema=public,pg_catalog";
            jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
            jdbc.execute("create function clock_timestamp() returns timestamptz language sql"
                    + " as $$ select pg_catalog.clock_timestamp() + interval '1 second' * " + offset.toSeconds()
                    + " $$");
            jdbc.execute(new ClassPathResource("released/postgresql-" + release + ".sql").getContentAsString(UTF_8));
        }

        /** Returns when the node is synchronized. */
        NodeApplication start(String node, Path directory) {
            NodeApplication application = NodeApplication.start(
                    WebApplicationType.SERVLET,
                    List.of(Infrastructure.class, Accounting.class),
                    directory,
                    "shop.url=" + url,
                    "shop.clock-offset=" + offset,
                    "spring.application.name=shop",
                    "barrel.p2p.node-name=" + node,
                    "barrel.p2p.cookie=released",
                    "barrel.p2p.discovery.backends=static",
                    "barrel.p2p.jdbc.enabled=true");
            assertThat(application.node().synchronization().whenSynchronized()).succeedsWithin(LONG_AWAIT_TIMEOUT);
            return application;
        }
    }

    /**
     * The application that wrote the tables was killed just after a commit, and left its outbox row, lease and
     * registration behind.
     */
    @Nested
    @ParameterizedClass(name = "{0}")
    @CsvFileSource(resources = "/released/dumps.csv")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @SuppressWarnings("NullAway.Init") // JUnit sets the fields for each dump
    class WithAnEmptyDisk {

        @Parameter(0)
        String release;

        @Parameter(1)
        LocalDate written;

        @Parameter(2)
        long lastTerm;

        private NodeApplication shop;
        private JdbcTemplate jdbc;
        private P2pReminders reminders;

        @BeforeParameterizedClassInvocation(injectArguments = false)
        void restoreAndStart(@TempDir Path directory) throws IOException {
            Dump dump = new Dump(release, written);
            jdbc = dump.jdbc;
            shop = dump.start("shop-2@released", directory);
            reminders = shop.context.getBean(P2pReminders.class);
        }

        @AfterParameterizedClassInvocation
        void stop() {
            shop.close();
        }

        @Test
        void mapsAreReadAndOlderWritesLoseAgainstTheirTombstones() throws IOException {
            String older = """
                    {"map":"flags","key":"gone","value":"back","version":"2026-12-28T07:00:00Z/0/old@released"}
                    {"map":"prices","key":"before","value":"{}","version":"2026-12-28T07:00:00Z/0/old@released"}
                    """;

            ImportResult result = shop.node()
                    .backups()
                    .importLines(new ByteArrayInputStream(older.getBytes(UTF_8)), ImportMode.KEEP_VERSIONS);

            assertThat(result.superseded()).isEqualTo(2);
            P2pMaps maps = shop.context.getBean(P2pMaps.class);
            assertThat(maps.map("flags", String.class, String.class).snapshot())
                    .isEqualTo(Map.of("beta", "true", "größe", "groß ✓", "empty", ""));
            assertThat(maps.map("prices", String.class, Price.class).snapshot())
                    .isEqualTo(Map.of("tea", new Price(120, "EUR"), "offer", new Price(99, "EUR")));
        }

        @Test
        void valueKeepsItsTimeToLive() throws IOException {
            ByteArrayOutputStream export = new ByteArrayOutputStream();

            shop.node().backups().export(ExportOptions.DEFAULT, export);

            assertThat(export.toString(UTF_8).lines())
                    .filteredOn(line -> line.contains("\"key\":\"offer\""))
                    .singleElement()
                    .asString()
                    .contains("\"expiresAt\":\"" + written.plusDays(3_650) + "T");
        }

        @Test
        void remindersComeFromTheStoreAndTheOutbox() {
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> jdbc.queryForList("select id from p2p_outbox").isEmpty());

            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(reminders.list("trial-ends"))
                            .map(trial -> trial.name() + " " + trial.next().orElseThrow() + " "
                                    + reminders.payload(trial, Trial.class).plan())
                            .containsExactly(
                                    "ada 2036-01-01T00:00:00Z gold",
                                    "bob 2036-06-15T12:30:00.250Z free",
                                    "cyd 2036-09-01T08:00:00Z outbox"));
            assertThat(reminders.list("renewals")).singleElement().satisfies(leap -> {
                assertThat(leap.recurrence()).hasValue("cron:0 0 2 29 2 FRI Europe/Berlin");
                assertThat(leap.next()).hasValue(Instant.parse("2036-02-29T01:00:00Z"));
                assertThat(reminders.payload(leap, String.class)).isEqualTo("hall");
            });
        }

        @Test
        void jobStaysPausedAndKeepsItsRun() {
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(shop.node().schedules().jobs())
                            .singleElement()
                            .satisfies(job -> {
                                assertThat(job.pausedSince()).isPresent();
                                assertThat(job.lastRuns())
                                        .map(run -> run.node().value())
                                        .containsExactly("shop-1@released");
                            }));
        }

        @Test
        void recordedRunIsSkipped() {
            Reminder due = Reminder.at(Instant.parse("2026-12-28T00:00:00Z"));

            assertThat(reminders.schedule("refunds", "order-1", due, 500)).succeedsWithin(LONG_AWAIT_TIMEOUT);
            assertThat(reminders.schedule("refunds", "order-2", due, 500)).succeedsWithin(LONG_AWAIT_TIMEOUT);

            await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(() -> {
                assertThat(shop.json("/p2p/database")
                                .at("/exactlyOnce/duplicates")
                                .asInt())
                        .isOne();
                assertThat(shop.context.getBean(Accounting.class).refunds).containsExactly("order-2 500");
            });
        }

        @Test
        void leaseAndFenceAreTakenOver() {
            CandidacyOptions exclusive =
                    CandidacyOptions.builder().guarantee(Guarantee.EXCLUSIVE).build();
            try (Candidacy candidacy = shop.node().leaders().campaign("payouts", exclusive)) {
                Leadership leadership = await().atMost(LONG_AWAIT_TIMEOUT)
                        .until(candidacy::leadership, Optional::isPresent)
                        .orElseThrow();

                shop.context.getBean(JdbcFence.class).run(leadership, "payouts", () -> {});

                long term = leadership.fence().term();
                assertThat(term).isGreaterThan(lastTerm);
                assertThat(jdbc.queryForList("select term from p2p_lease where lease_name <> 'scope'", Long.class))
                        .containsExactly(term);
                assertThat(jdbc.queryForList("select term from p2p_fence", Long.class))
                        .containsExactly(term);
            }
        }

        @Test
        void nothingIsSetAsideOrReported() {
            assertThat(jdbc.queryForList("select entry_key from p2p_entry where set_aside"))
                    .isEmpty();
            assertThat(shop.json("/p2p/problems").get("problems")).isEmpty();
        }
    }
}
