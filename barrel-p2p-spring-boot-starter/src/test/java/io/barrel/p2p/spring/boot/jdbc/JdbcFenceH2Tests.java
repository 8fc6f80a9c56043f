package io.barrel.p2p.spring.boot.jdbc;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.claim.StaleFenceException;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("long")
@Tag("extended")
class JdbcFenceH2Tests extends JdbcFenceContract {

    @Override
    String newDatabase() {
        return TestDatabase.H2.newDatabase();
    }

    /** Who waits to insert a key that another one has inserted tries again and again, and names no blocker. */
    @Override
    String countOfWaiting() {
        return "select count(*) from information_schema.sessions"
                + " where blocker_id is not null or executing_statement like 'insert into p2p_fence%'";
    }

    @Override
    List<String> caseInsensitiveTable() throws IOException {
        return List.of(releasedScript().replace("varchar", "varchar_ignorecase"));
    }

    @AfterEach
    void shutDown() {
        jdbc.execute("shutdown");
    }

    /** A pool may hand out connections that commit nothing by themselves. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void transactionsOfAnotherDataSourceAreRefused(boolean autoCommit) {
        DataSource other = new DelegatingDataSource(new DriverManagerDataSource(newDatabase())) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                connection.setAutoCommit(autoCommit);
                return connection;
            }
        };
        JdbcTransactionManager transactions = new JdbcTransactionManager(dataSource);
        JdbcFence fence = new JdbcFence(other, transactions);
        Fence holder = new Fence(1, NodeId.of("one@test"));

        new TransactionTemplate(transactions).executeWithoutResult(status -> {
            new JdbcTemplate(other).queryForList("select 1");
            status.setRollbackOnly();
            assertThatExceptionOfType(IllegalTransactionStateException.class)
                    .isThrownBy(() -> fence.run(holder, "rollup", () -> {}))
                    .withMessageContaining("transaction manager");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two words", "fence;", "a.b.c.d", "\"fence\""})
    void tableHasAPlainName(String table) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new JdbcFence(dataSource, new JdbcTransactionManager(dataSource), table))
                .withMessageContaining("'" + table + "'");
    }

    @Test
    void tableMayBeInASchema() {
        jdbc.execute("create schema coordination");
        JdbcFence fence = new JdbcFence(dataSource, new JdbcTransactionManager(dataSource), "coordination.p2p_fence");
        fence.createTable();

        fence.run(new Fence(3, NodeId.of("one@test")), "rollup", () -> {});

        assertThat(jdbc.queryForList("select term from coordination.p2p_fence", Long.class))
                .containsExactly(3L);
    }

    /** As after a leader that wrote and died before any node knew of it. */
    @Test
    void leaderThatIsRefusedLeadsAgainWithAnAcceptedFence(@TempDir Path directory) {
        JdbcFence fence = new JdbcFence(dataSource, new JdbcTransactionManager(dataSource));
        try (BarrelP2p node = BarrelP2p.create(BarrelP2pConfig.builder()
                .bindAddress("127.0.0.1")
                .dataDir(directory)
                .build())) {
            node.start();
            Candidacy candidacy = node.leaders().campaign("rollup");
            Leadership first = next(candidacy);
            Fence unknown = new Fence(first.fence().term() + 1, NodeId.of("unheard@test"));
            fence.run(unknown, "rollup", () -> {});

            assertThatExceptionOfType(StaleFenceException.class).isThrownBy(() -> fence.run(first, "rollup", () -> {}));

            assertThat(first.lost()).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(LossReason.OUTBID);
            assertThat(fence.<String>call(next(candidacy), "rollup", () -> "done"))
                    .isEqualTo("done");
        }
    }

    private static Leadership next(Candidacy candidacy) {
        return await().atMost(AWAIT_TIMEOUT)
                .until(candidacy::leadership, Optional::isPresent)
                .orElseThrow();
    }
}
