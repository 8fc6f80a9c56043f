package io.barrel.p2p.spring.boot.jdbc;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application that uses every table, as a user who has exactly the privileges that the manual lists. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("extended")
class PrivilegesIT {

    private static final Path MANUAL = Path.of("../docs/how-to/with-a-database.md");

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

    static class Work {

        private final JdbcTemplate jdbc;

        Work(DataSource dataSource) {
            this.jdbc = new JdbcTemplate(dataSource);
        }

        @P2pScheduled(name = "tick", fixedRate = "1s", exactlyOnce = true)
        void tick() {
            write("tick");
        }

        @ReminderListener(topic = "refunds", exactlyOnce = true)
        void write(String name) {
            jdbc.update("insert into effect values (?)", name);
        }
    }

    private static Login withTablesAndGrants(String url) throws IOException {
        DataSource owner = new DriverManagerDataSource(url);
        String schema =
                new Database(owner, () -> null, "p2p_", () -> "").dialect().script();
        new ResourceDatabasePopulator(new ClassPathResource(schema)).execute(owner);
        Login login = Login.create(url);
        JdbcTemplate jdbc = login.administrator();
        jdbc.execute("create table effect (name varchar(20))");
        login.grant("insert", "effect");
        jdbc.execute("create table p2p_fence (name varchar(200) primary key, term bigint, holder varchar(255))");
        login.grant("select, insert, update", "p2p_fence");
        Files.readAllLines(MANUAL).stream()
                .filter(line -> line.startsWith("grant "))
                .forEach(grant -> jdbc.execute(grant.replace("shop;", login.name())));
        jdbc.update("insert into p2p_run values ('shop', ?, 'expired', '', 0, 0)", (Object) new byte[32]);
        return login;
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "POSTGRESQL", "MYSQL"})
    void privilegesOfTheManualSuffice(TestDatabase server, @TempDir Path data, CapturedOutput output)
            throws IOException {
        Login login = withTablesAndGrants(server.newDatabase());
        JdbcTemplate jdbc = login.administrator();
        try (NodeApplication shop = NodeApplication.start(
                data,
                "spring.main.sources=" + Infrastructure.class.getName() + "," + Work.class.getName(),
                "shop.url=" + login.url(),
                "barrel.p2p.cluster-name=shop",
                "barrel.p2p.jdbc.enabled=true",
                "barrel.p2p.jdbc.initialize-schema=never",
                "barrel.p2p.jdbc-fence.initialize-schema=never")) {
            var prices = shop.context.getBean(P2pMaps.class).map("prices", String.class, String.class);
            assertThat(prices.put("tea", "3")).succeedsWithin(LONG_AWAIT_TIMEOUT);
            assertThat(prices.put("tea", "4")).succeedsWithin(LONG_AWAIT_TIMEOUT);

            P2pReminders reminders = shop.context.getBean(P2pReminders.class);
            new TransactionTemplate(shop.context.getBean(JdbcTransactionManager.class)).executeWithoutResult(status -> {
                reminders.scheduleAfterCommit("refunds", "order", Reminder.in(Duration.ZERO), "replaced");
                reminders.scheduleAfterCommit("refunds", "order", Reminder.in(Duration.ZERO), "refund");
            });

            Candidacy candidacy = shop.node()
                    .leaders()
                    .campaign(
                            "payouts",
                            CandidacyOptions.builder()
                                    .guarantee(Guarantee.EXCLUSIVE)
                                    .build());
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .until(() -> candidacy.leadership().isPresent());
            JdbcFence fence = shop.context.getBean(JdbcFence.class);
            List.of("first", "second")
                    .forEach(write -> fence.run(candidacy.leadership().orElseThrow(), "payouts", () -> {}));

            await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(() -> {
                assertThat(jdbc.queryForList("select name from effect", String.class))
                        .contains("tick")
                        .containsOnlyOnce("refund");
                assertThat(jdbc.queryForList("select id from p2p_outbox")).isEmpty();
                assertThat(jdbc.queryForList("select 1 from p2p_run where occurrence = 'expired'"))
                        .isEmpty();
            });
            assertThat(shop.node().problems().current()).isEmpty();
        }

        assertThat(jdbc.queryForList("select 1 from p2p_node")).isEmpty();
        assertThat(output).doesNotContain("denied", "Not enough rights");
    }
}
