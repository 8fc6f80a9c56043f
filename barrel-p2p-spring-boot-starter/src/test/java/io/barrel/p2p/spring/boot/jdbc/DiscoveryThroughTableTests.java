package io.barrel.p2p.spring.boot.jdbc;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.autoconfigure.BarrelP2pCustomizer;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcDiscovery;
import io.barrel.p2p.spring.boot.internal.jdbc.JdbcSharedStore;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Applications that know nothing of each other but their database. */
@Tag("long")
@Tag("extended")
class DiscoveryThroughTableTests {

    private final String url = TestDatabase.H2.newDatabase();
    private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));

    @TempDir
    private Path directory;

    static class Shop {

        final AtomicInteger runs = new AtomicInteger();

        @Bean
        DataSource dataSource(@Value("${shop.url}") String url) {
            return new DriverManagerDataSource(url);
        }

        @Bean
        BarrelP2pCustomizer noBackends() {
            return builder -> builder.discovery(List.of());
        }

        @P2pScheduled(name = "count", fixedRate = "1s")
        void count() {
            runs.incrementAndGet();
        }
    }

    @Test
    void nodesMeetAndTheLastOneStartsAgainWithoutWaitingForItsFormerPeers() {
        try (NodeApplication a = start("a");
                NodeApplication b = start("b")) {
            await().atMost(AWAIT_TIMEOUT).until(() -> a.sees(b) && b.sees(a));
            assertThat(rows()).containsExactly("a@h", "b@h");
        }
        assertThat(rows()).isEmpty();

        try (NodeApplication a = start("a")) {
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> a.context.getBean(Shop.class).runs.get() > 0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void copyOfTheDatabaseIsAnotherEnvironmentUnlessAMoveIsDeclared(boolean withStore) {
        String store = "barrel.p2p.jdbc.store.enabled=" + withStore;
        try (NodeApplication production = start("a", url, store)) {
            assertThat(flags(production).put("payments", "live")).succeedsWithin(AWAIT_TIMEOUT);
            try (NodeApplication staging = start("s", copy(), store)) {
                assertThat(flags(staging).put("payments", "sandbox")).succeedsWithin(AWAIT_TIMEOUT);
                awaitProblem(staging, "barrel.p2p.jdbc.moved");
            }
            assertThat(flags(production).get("payments")).hasValue("live");

            try (NodeApplication moved = start("m", copy(), store, "barrel.p2p.jdbc.moved=true")) {
                await().atMost(AWAIT_TIMEOUT).until(() -> production.sees(moved));
            }
        }
    }

    @Test
    void nodeWithAnotherCookieWritesNothingAndWithdraws() {
        try (NodeApplication a = start("a");
                BarrelP2p laptop = laptop()) {
            laptop.start();

            assertThat(laptop.maps()
                            .map("flags", MapFormat.TEXT, MapFormat.TEXT)
                            .put("payments", "sandbox"))
                    .failsWithin(AWAIT_TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("barrel.p2p.cluster-name");
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> rows().equals(List.of(a.name().value())));
        }
        try (NodeApplication b = start("b")) {
            assertThat(flags(b).get("payments")).isEmpty();
        }
    }

    @Test
    void instancesWithTheSameAddressReportEachOther() {
        String address = "barrel.p2p.advertise-address=127.0.0.1:1";
        try (NodeApplication a = start("a", url, address);
                NodeApplication b = start("b", url, address)) {
            awaitProblem(a, "b@h at 127.0.0.1:1");
            awaitProblem(b, "barrel.p2p.jdbc.lease.always");
        }
    }

    /** Without Spring Boot, whose start would wait for the node's synchronization. */
    private BarrelP2p laptop() {
        BarrelP2pConfig.Builder config = BarrelP2pConfig.builder()
                .dataDir(directory.resolve("laptop"))
                .bindAddress("127.0.0.1")
                .listenPort(0);
        Database database = new Database(
                new DriverManagerDataSource(url),
                () -> null,
                "p2p_",
                () -> config.build().clusterName());
        SharedStoreConfig store = new SharedStoreConfig(
                () -> new JdbcSharedStore(database),
                Duration.ofMinutes(2),
                () -> new SharedStoreConfig.Policy(null, true),
                new SharedStoreView());
        AuthConfig auth = AuthConfig.builder().cookie(Cookie.of("laptop")).build();
        JdbcDiscovery discovery =
                new JdbcDiscovery(database, new JdbcDiscovery.Settings(store.view(), false, false, () -> false));
        return BarrelP2p.create(
                config.auth(auth).with(store).discovery(List.of(discovery)).build());
    }

    private String copy() {
        String copy = TestDatabase.H2.newDatabase();
        jdbc.execute("script to '" + directory.resolve("dump.sql") + "'");
        new JdbcTemplate(new DriverManagerDataSource(copy))
                .execute("runscript from '" + directory.resolve("dump.sql") + "'");
        return copy;
    }

    private static ReplicatedMap<String, String> flags(NodeApplication application) {
        return application.node().maps().map("flags", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void awaitProblem(NodeApplication application, String text) {
        await().atMost(AWAIT_TIMEOUT.multipliedBy(2))
                .untilAsserted(() -> assertThat(
                                application.context.getBean(JdbcDiscovery.class).problems())
                        .singleElement()
                        .asString()
                        .contains(text));
    }

    private NodeApplication start(String name) {
        return start(name, url);
    }

    private NodeApplication start(String name, String database, String... properties) {
        Stream<String> common = Stream.of(
                "shop.url=" + database,
                "barrel.p2p.node-name=" + name + "@h",
                "barrel.p2p.claim.arrival-timeout=5m",
                "barrel.p2p.jdbc.enabled=true");
        return NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Shop.class),
                directory.resolve(name),
                Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }

    private List<String> rows() {
        return jdbc.query("select node_name from p2p_node order by node_name", (row, index) -> row.getString(1));
    }
}
