package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The outbox in whole applications, without the store in the database. */
@Tag("long")
class CheckoutTests {

    private final String url = TestDatabase.H2.newDatabase();
    private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));

    @TempDir
    private Path directory;

    @EnableTransactionManagement
    static class Shop {

        @Bean
        DataSource dataSource(@Value("${shop.url}") String url) {
            return new DriverManagerDataSource(url);
        }

        @Bean
        JdbcTemplate jdbc(DataSource dataSource) {
            return new JdbcTemplate(dataSource);
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }
    }

    @Test
    void reminderOutlivesANodeThatEndsRightAfterTheCommit() {
        jdbc.execute("create table orders (id varchar(10) primary key, state varchar(10))");
        try (NodeApplication first = start("first")) {
            new TransactionTemplate(first.context.getBean(JdbcTransactionManager.class))
                    .executeWithoutResult(status -> {
                        first.context.getBean(Checkout.class).place("42", Duration.ZERO);
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void afterCommit() {
                                first.node().stop(Duration.ZERO);
                            }
                        });
                    });
        }
        assertThat(jdbc.queryForList("select id from p2p_outbox")).hasSize(1);

        try (NodeApplication second = start("second", "spring.main.lazy-initialization=true")) {
            assertThat(second.context
                            .getBean(MeterRegistry.class)
                            .get("barrel.p2p.jdbc.outbox.recovered")
                            .functionCounter()
                            .count())
                    .isOne();
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> "expired".equals(jdbc.queryForObject("select state from orders", String.class))
                            && jdbc.queryForList("select id from p2p_outbox").isEmpty());
            second.context.getBean(Checkout.class).place("43", Duration.ofDays(1));
        }
        assertThat(jdbc.queryForList("select id from p2p_outbox")).isEmpty();
    }

    private NodeApplication start(String name, String... more) {
        List<String> properties = new ArrayList<>(List.of(
                "shop.url=" + url,
                "barrel.p2p.claim.arrival-timeout=0s",
                "barrel.p2p.jdbc.enabled=true",
                "barrel.p2p.jdbc.store.enabled=false"));
        properties.addAll(List.of(more));
        return NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Shop.class, Checkout.class),
                directory.resolve(name),
                properties.toArray(String[]::new));
    }
}
