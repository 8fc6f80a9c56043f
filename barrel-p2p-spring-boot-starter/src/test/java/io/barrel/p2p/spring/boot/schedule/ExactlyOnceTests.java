package io.barrel.p2p.spring.boot.schedule;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/** Methods with exactlyOnce in two applications that share a database and never meet, as in a network partition. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExactlyOnceTests {

    private final String url = TestDatabase.H2.newDatabase();
    private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));

    private NodeApplication left;
    private NodeApplication right;

    @EnableTransactionManagement
    static class Infrastructure {

        @Bean
        DataSource dataSource(@Value("${shop.url}") String url) {
            return new TransactionAwareDataSourceProxy(new DriverManagerDataSource(url));
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }
    }

    static class Work {

        private final JdbcTemplate jdbc;

        Work(DataSource dataSource) {
            this.jdbc = new JdbcTemplate(dataSource);
        }

        @P2pScheduled(name = "tick", fixedRate = "1s", exactlyOnce = true)
        void tick(Occurrence occurrence) {
            write("tick", occurrence.id());
        }

        @P2pScheduled(name = "rare", fixedRate = "3650d", exactlyOnce = true)
        void rare(Occurrence occurrence) {
            write("rare", occurrence.id());
        }

        @ReminderListener(topic = "extra", exactlyOnce = true)
        void extra(Occurrence occurrence) {
            write("extra", occurrence.id());
        }

        @ReminderListener(topic = "plain", exactlyOnce = true)
        void plain(String payload, Occurrence occurrence) {
            write(occurrence.job(), payload);
        }

        @Transactional(
                isolation = Isolation.SERIALIZABLE,
                propagation = Propagation.MANDATORY,
                timeoutString = "${shop.timeout:77}")
        @ReminderListener(topic = "declared", exactlyOnce = true)
        void declared() {
            ConnectionCallback<String> settings = connection -> {
                try (Statement statement = connection.createStatement()) {
                    return (connection.getTransactionIsolation() == Connection.TRANSACTION_SERIALIZABLE) + " "
                            + (statement.getQueryTimeout() > 0);
                }
            };
            write("declared", jdbc.execute(settings));
        }

        /** The first attempt goes wrong in the way that its name says. */
        @Transactional
        @ReminderListener(topic = "failing", exactlyOnce = true, timeout = "1s")
        void failing(Occurrence occurrence) throws IOException {
            write(occurrence.job(), occurrence.attempt() == 1 ? "first" : "retry");
            if (occurrence.attempt() > 1) {
                return;
            }
            switch (occurrence.job()) {
                case "checked" -> throw new IOException("as it should");
                case "own-duplicate" -> jdbc.update("insert into taken values (1)");
                case "rollback-only" ->
                    TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                case "interrupted" -> Thread.currentThread().interrupt();
                default -> {
                    while (!Thread.interrupted()) {
                        LockSupport.park();
                    }
                }
            }
        }

        private void write(String name, String text) {
            jdbc.update("insert into effect (name, text) values (?, ?)", name, text);
        }
    }

    @BeforeAll
    void start(@TempDir Path directory) {
        jdbc.execute("create table effect (id bigint auto_increment, name varchar(99), text varchar(99))");
        jdbc.execute("create table taken (id int primary key)");
        jdbc.execute("insert into taken values (1)");
        left = application(directory.resolve("left"), "barrel.p2p.scope=sales");
        right = application(directory.resolve("right"), "spring.main.lazy-initialization=true");
    }

    private NodeApplication application(Path data, String property) {
        return NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Infrastructure.class, Work.class),
                data,
                property,
                "shop.url=" + url,
                "spring.application.name=shop",
                "barrel.p2p.claim.during-partition=availability",
                "barrel.p2p.jdbc.enabled=true",
                "barrel.p2p.jdbc.store.enabled=false",
                "barrel.p2p.jdbc.outbox.enabled=false",
                "barrel.p2p.jdbc.discovery.enabled=false");
    }

    @AfterAll
    void stop() {
        left.close();
        right.close();
    }

    @Test
    void tickThatRunsOnBothSidesHasOneEffect() {
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> left.node().schedules().jobs().stream()
                        .flatMap(job -> job.lastRuns().stream())
                        .anyMatch(run -> right.node().schedules().jobs().stream()
                                .flatMap(job -> job.lastRuns().stream())
                                .anyMatch(other -> other.scheduledFor().equals(run.scheduledFor()))));

        assertThat(effects("tick")).isNotEmpty().doesNotHaveDuplicates();
        assertThat(duplicates(left) + duplicates(right)).isPositive();
    }

    @Test
    void reminderIsSkippedOnTheOtherSideUnlessItsPayloadIsNew() {
        Reminder reminder = Reminder.at(Instant.now().plusMillis(200));

        fire(left, reminder.payload(new byte[] {'a'}));
        fire(right, reminder.payload(new byte[] {'a'}));
        assertThat(effects("order")).containsExactly("a");

        schedule(left, "plain", "order", reminder.payload(new byte[] {'b'}));
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(effects("order")).containsExactly("a", "b"));
    }

    private static void fire(NodeApplication node, Reminder reminder) {
        schedule(node, "plain", "order", reminder);
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(
                        () -> assertThat(node.node().reminders().status("plain").lastRuns())
                                .singleElement()
                                .satisfies(run -> assertThat(run.error()).isEmpty()));
    }

    @Test
    void eachExtraRunThatAnOperatorAsksForTakesPlace() {
        Schedules schedules = left.node().schedules();
        Reminders reminders = left.node().reminders();
        schedule(left, "extra", "rare", Reminder.every(Duration.ofDays(3_650)));
        for (int runs : List.of(1, 2)) {
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(schedules.runNow("rare")).succeedsWithin(AWAIT_TIMEOUT));
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(reminders.fireNow("extra", "rare"))
                            .succeedsWithin(AWAIT_TIMEOUT)
                            .isEqualTo(true));
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> reminders.status("extra").lastRuns().size() == runs
                            && effects("rare").size() == runs);
        }

        assertThat(effects("extra")).hasSize(2);
    }

    @Test
    void runThatIsNoSuccessIsRolledBackAndRepeated() {
        List<String> ways = List.of("checked", "own-duplicate", "rollback-only", "interrupted", "swallowed-timeout");
        ways.forEach(way -> schedule(left, "failing", way, Reminder.in(Duration.ZERO)));

        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(ways)
                        .allSatisfy(way -> assertThat(effects(way)).as(way).containsExactly("retry")));
    }

    @Test
    void transactionalMethodJoinsWithItsIsolationAndTimeout() {
        schedule(left, "declared", "once", Reminder.in(Duration.ZERO));

        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(effects("declared")).containsExactly("true true"));
    }

    private static void schedule(NodeApplication node, String topic, String name, Reminder reminder) {
        assertThat(node.node().reminders().schedule(topic, name, reminder)).succeedsWithin(AWAIT_TIMEOUT);
    }

    private static double duplicates(NodeApplication node) {
        return node.context
                .getBean(MeterRegistry.class)
                .get("barrel.p2p.jdbc.run.duplicates")
                .functionCounter()
                .count();
    }

    private List<String> effects(String name) {
        return jdbc.query("select text from effect where name = ? order by id", (row, index) -> row.getString(1), name);
    }
}
