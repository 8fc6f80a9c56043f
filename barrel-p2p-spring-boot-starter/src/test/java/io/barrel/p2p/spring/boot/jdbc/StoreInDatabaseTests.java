package io.barrel.p2p.spring.boot.jdbc;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.Schema;
import io.barrel.p2p.store.StoreException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;

/** Applications that keep their maps in a database, behind a small pool. */
@Tag("long")
class StoreInDatabaseTests {

    private static final int POOL_SIZE = 4;

    private final String url = TestDatabase.H2.newDatabase();

    @TempDir
    private Path directory;

    static class Shop {

        final AtomicReference<Map<String, String>> inRunner = new AtomicReference<>();

        @Bean
        HikariDataSource dataSource(@Value("${shop.url}") String url, @Value("${shop.pool}") int size) {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(size);
            pool.setAutoCommit(false);
            pool.setConnectionTimeout(size == 1 ? 250 : 60_000);
            return pool;
        }

        @Bean
        ReplicatedMap<String, String> prices(ReplicatedMaps maps) {
            return maps.map("prices", MapFormat.TEXT, MapFormat.TEXT);
        }

        @Bean
        ApplicationRunner runner(ReplicatedMap<String, String> prices) {
            return arguments -> inRunner.set(prices.snapshot());
        }
    }

    private NodeApplication start(WebApplicationType type, String name, String... properties) {
        List<String> all = new ArrayList<>(List.of("shop.url=" + url, "barrel.p2p.jdbc.enabled=true"));
        all.addAll(properties.length == 0 ? List.of("shop.pool=" + POOL_SIZE) : List.of(properties));
        return NodeApplication.start(type, List.of(Shop.class), directory.resolve(name), all.toArray(String[]::new));
    }

    private static ReplicatedMap<String, String> prices(NodeApplication node) {
        return node.context.getBean(ReplicatedMaps.class).map("prices", MapFormat.TEXT, MapFormat.TEXT);
    }

    @Test
    void runnerOfANodeWithAnEmptyDiskHasTheMapsAndTheEndpointShowsThem() throws Exception {
        try (NodeApplication first = start(WebApplicationType.NONE, "first")) {
            assertThat(prices(first).putAll(Map.of("tea", "3", "milk", "1"))).succeedsWithin(AWAIT_TIMEOUT);
            assertThat(prices(first).remove("milk")).succeedsWithin(AWAIT_TIMEOUT);
        }

        try (NodeApplication next = start(WebApplicationType.SERVLET, "next")) {
            assertThat(next.context.getBean(Shop.class).inRunner).hasValue(Map.of("tea", "3"));
            JsonNode store = next.json("/p2p/database").get("store");
            assertThat(store.at("/maps/entries").asInt()).isOne();
            assertThat(store.at("/maps/tombstones").asInt()).isOne();
            assertThat(store.at("/maps/reconciledBy").asString())
                    .isEqualTo(next.name().value());

            JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
            jdbc.execute("alter table p2p_entry rename to away");
            assertThat(prices(next).put("tea", "4"))
                    .failsWithin(AWAIT_TIMEOUT)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOf(StoreException.class)
                    .withMessageContaining("P2P_ENTRY");
            JsonNode failing = next.json("/p2p").at("/database/store");
            assertThat(failing.get("pending").asInt()).isOne();
            assertThat(failing.get("problem").asString()).contains("database is not available");
            assertThat(next.json("/p2p/problems").get("problems"))
                    .extracting(problem -> problem.path("code").asString() + " "
                            + problem.path("name").asString())
                    .contains("database_failing store");

            jdbc.execute("alter table away rename to p2p_entry");
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> next.json("/p2p/database").at("/store/pending").asInt(-1) == 0);
        }
    }

    @Test
    void writesCompleteWhileTransactionsThatWaitForThemHoldAllOtherConnections() throws SQLException {
        try (NodeApplication node = start(WebApplicationType.NONE, "node")) {
            HikariDataSource pool = node.context.getBean(HikariDataSource.class);
            try (Connection first = pool.getConnection();
                    Connection second = pool.getConnection();
                    Connection third = pool.getConnection()) {
                assertThat(Set.of(first, second, third)).hasSize(POOL_SIZE - 1);
                assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isEqualTo(POOL_SIZE);

                assertThat(prices(node).put("tea", "3")).succeedsWithin(AWAIT_TIMEOUT);
            }
        }
    }

    @Test
    void withResetANewDatabaseInMemoryIsAFreshStartWithoutAProblem() {
        String[] laptop = {"shop.pool=" + POOL_SIZE, "barrel.p2p.jdbc.store.on-conflict=reset"};
        try (NodeApplication node = start(WebApplicationType.NONE, "node", laptop)) {
            assertThat(prices(node).put("tea", "3")).succeedsWithin(AWAIT_TIMEOUT);
        }
        new JdbcTemplate(new DriverManagerDataSource(url)).execute("drop all objects");

        try (NodeApplication node = start(WebApplicationType.SERVLET, "node", laptop)) {
            assertThat(prices(node).snapshot()).isEmpty();
            assertThat(node.json("/p2p/problems").get("problems")).isEmpty();

            Backups backups = node.node().backups();
            assertThat(backups.files()).hasSize(1);
            backups.importFile(backups.files().get(0).name(), ImportMode.KEEP_VERSIONS);
            assertThat(prices(node).snapshot()).isEqualTo(Map.of("tea", "3"));
        }
    }

    static class OwnConfig {

        @Bean
        BarrelP2pConfig ownConfig() {
            return BarrelP2pConfig.builder().build();
        }
    }

    @Test
    void configurationThatTheApplicationBuildsItselfStopsTheStart() {
        assertThatThrownBy(() -> NodeApplication.start(
                        WebApplicationType.NONE,
                        List.of(Shop.class, OwnConfig.class),
                        directory,
                        "shop.url=" + url,
                        "shop.pool=" + POOL_SIZE,
                        "barrel.p2p.jdbc.enabled=true"))
                .hasMessageContaining("does not reach the BarrelP2pConfig bean");
    }

    @ParameterizedTest(name = "behind another call: {0}")
    @ValueSource(booleans = {false, true})
    void waitingWritesFailAndFreeThePoolIfTheKeptConnectionBreaks(boolean behindAnotherCall) throws SQLException {
        try (NodeApplication node = start(WebApplicationType.NONE, "node")) {
            HikariDataSource pool = node.context.getBean(HikariDataSource.class);
            assertThat(prices(node).put("tea", "2")).succeedsWithin(AWAIT_TIMEOUT);
            JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
            // The pool shrinks, so it does not replace the connection that the store gives back.
            pool.setMaximumPoolSize(1);
            try (Connection transaction = pool.getConnection()) {
                assertThat(transaction.isValid(0)).isTrue();
                pool.getHikariPoolMXBean().softEvictConnections();
                jdbc.execute(
                        "select abort_session(session_id) from information_schema.sessions where session_id <> session_id()");
                if (behindAnotherCall) {
                    // The periodic check for lost commits notices the broken connection first.
                    await().atMost(AWAIT_TIMEOUT)
                            .until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() > 0);
                }

                assertThat(prices(node).put("tea", "3"))
                        .failsWithin(AWAIT_TIMEOUT)
                        .withThrowableThat()
                        .withMessageContaining("the pool has given no other");
            }

            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(prices(node).put("tea", "4")).succeedsWithin(AWAIT_TIMEOUT));
        }
    }

    @Test
    void missingColumnStopsTheStart() {
        DataSource database = new DriverManagerDataSource(url);
        new Schema(new Database(database, () -> null, "p2p_", () -> "shop")).create("p2p_entry");
        new JdbcTemplate(database).execute("alter table p2p_entry drop column set_aside");

        assertThatThrownBy(() -> start(WebApplicationType.NONE, "node"))
                .hasMessageContainingAll("p2p_entry", "SET_ASIDE");
    }

    @Test
    void poolOfOneStopsTheStart() {
        assertThatThrownBy(() -> start(WebApplicationType.NONE, "node", "shop.pool=1"))
                .hasMessageContaining("holds one connection of the pool");
    }

    /** A pool of the default size, whose server has one connection left. */
    static class CrowdedServer {

        @Bean
        HikariDataSource dataSource(@Value("${shop.url}") String url, @Value("${shop.answer}") String answer) {
            AtomicBoolean taken = new AtomicBoolean();
            HikariDataSource pool = new HikariDataSource();
            pool.setConnectionTimeout(250);
            pool.setDataSource(new DriverManagerDataSource(url) {
                @Override
                public Connection getConnection() throws SQLException {
                    if (taken.getAndSet(true)) {
                        throw answer.isEmpty() ? new SQLException() : new SQLException(answer, "53300");
                    }
                    return super.getConnection();
                }
            });
            return pool;
        }
    }

    @ParameterizedTest
    @CsvSource({"too many connections, too many connections", "'', 'total=1, active=1'"})
    void serverWithOneConnectionLeftIsNotBlamedOnThePoolSize(String answer, String named) {
        assertThatThrownBy(() -> NodeApplication.start(
                        WebApplicationType.NONE,
                        List.of(CrowdedServer.class),
                        directory,
                        "shop.url=" + url,
                        "shop.answer=" + answer,
                        "barrel.p2p.jdbc.enabled=true"))
                .hasMessageContaining(named)
                .hasMessageNotContaining("increase the pool size");
    }
}
