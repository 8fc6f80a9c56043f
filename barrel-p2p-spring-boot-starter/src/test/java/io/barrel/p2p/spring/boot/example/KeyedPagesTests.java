package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.lock.P2pLocks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** The examples of the pages on locks, rate limits and Redis, on real nodes. */
@Tag("long")
class KeyedPagesTests {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement
    @Import({Payments.class, TenantLimits.class})
    static class Shop {

        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource("jdbc:h2:mem:keyed-pages;DB_CLOSE_DELAY=-1");
        }

        @Bean
        JdbcTemplate jdbcTemplate(DataSource dataSource) {
            return new JdbcTemplate(dataSource);
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }
    }

    private NodeApplication start(String name, String... properties) {
        return NodeApplication.start(
                WebApplicationType.SERVLET, List.of(Shop.class), directory.resolve(name), properties);
    }

    private static long countTrue(int callers, int calls, IntPredicate call)
            throws InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newFixedThreadPool(callers);
        try {
            long count = 0;
            for (Future<Boolean> result : pool.invokeAll(IntStream.range(0, calls)
                    .<Callable<Boolean>>mapToObj(i -> () -> call.test(i))
                    .toList())) {
                count += result.get() ? 1 : 0;
            }
            return count;
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void noPaymentIsLostAndExactlyTheLimitPassesAlsoAfterAStop() throws Exception {
        try (NodeApplication first = start("first", "management.endpoint.p2p.access=unrestricted")) {
            JdbcTemplate jdbc = first.context.getBean(JdbcTemplate.class);
            jdbc.execute("create table invoice (id bigint primary key, paid int); insert into invoice values (1, 0)");
            try (NodeApplication second = start("second", "barrel.p2p.contact-nodes=" + first.contact())) {
                List<NodeApplication> both = List.of(first, second);
                await().atMost(AWAIT_TIMEOUT)
                        .until(() -> second.json("/p2p")
                                        .at("/rateLimits/seats/served")
                                        .asInt()
                                > 0);

                countTrue(8, 200, i -> {
                    both.get(i % 2).context.getBean(Payments.class).pay(1, 5);
                    return true;
                });

                assertThat(jdbc.queryForObject("select paid from invoice", Integer.class))
                        .isEqualTo(1_000);
                assertThat(countTrue(
                                64,
                                4_000,
                                i -> both.get(i % 2)
                                        .context
                                        .getBean(TenantLimits.class)
                                        .allows("t" + i / 2 % 10)))
                        .isEqualTo(1_000);
                try (DistributedLock lock =
                        second.context.getBean(P2pLocks.class).acquire("secret", Duration.ZERO)) {
                    assertThat(second.json("/p2p/keyLocks").toString())
                            .contains("\"held\":1")
                            .doesNotContain(lock.key());
                }
            }
            assertThat(countTrue(
                            1,
                            10,
                            i -> first.context.getBean(TenantLimits.class).allows("t" + i)))
                    .isZero();
            try (DistributedLock lock = first.context.getBean(P2pLocks.class).acquire("shown", Duration.ZERO)) {
                assertThat(first.json("/p2p/keyLocks").at("/locks/0/token").asString())
                        .isEqualTo("" + lock.fence().term());
            }
        }
    }

    @Test
    void applicationThatUsesNeitherTakesNoPart() {
        try (NodeApplication plain = NodeApplication.start(directory)) {
            assertThat(plain.json("/p2p").propertyNames()).contains("shards").doesNotContain("keyLocks", "rateLimits");
        }
    }

    @Test
    void sqlInPlaceOfRedisRuns() throws IOException {
        JdbcTemplate jdbc = new JdbcTemplate(
                new DriverManagerDataSource("jdbc:h2:mem:redis-page;DB_CLOSE_DELAY=-1;MODE=PostgreSQL"));

        Page.of("how-to/coming-from-redis.md").blocks("sql").forEach(jdbc::execute);

        assertThat(jdbc.queryForObject("select hits from counter", Long.class)).isOne();
        assertThat(jdbc.queryForObject("select count(*) from idempotency_key", Long.class))
                .isOne();
        assertThat(jdbc.queryForObject("select count(*) from one_time_code", Long.class))
                .isZero();
    }
}
