package io.barrel.p2p.spring.boot.jdbc;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.StaleFenceException;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/** The same, and more, with a PostgreSQL of the test's own. */
class JdbcFencePostgresIT extends JdbcFenceContract {

    private static final int RIVALS = 4;
    private static final int TRANSACTIONS = 400;
    private static final Pattern WRITTEN = Pattern.compile("table public\\.sale: INSERT: term\\[bigint\\]:(\\d+)");

    @Override
    String newDatabase() {
        return TestDatabase.POSTGRESQL.newDatabase();
    }

    @Override
    String countOfWaiting() {
        return "select count(*) from pg_locks where not granted";
    }

    @Override
    List<String> caseInsensitiveTable() throws IOException {
        return List.of(
                "create collation any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false)",
                releasedScript().replace(") not null", ") collate any_case not null"));
    }

    /** A node that takes itself for the leader until the database contradicts, and then takes over again. */
    private final class Rival implements Callable<Integer> {

        private final NodeId node;
        private final AtomicLong terms;
        private final SingleConnectionDataSource connection = new SingleConnectionDataSource(address, true);
        private final TransactionTemplate transaction;
        private final JdbcFence fence;
        private int refusals;

        Rival(int number, AtomicLong terms, int isolation) {
            JdbcTransactionManager transactions = new JdbcTransactionManager(connection);
            this.node = NodeId.of("node" + number + "@test");
            this.terms = terms;
            this.transaction = new TransactionTemplate(transactions);
            this.fence = new JdbcFence(connection, transactions);
            transaction.setIsolationLevel(isolation);
        }

        @Override
        public Integer call() {
            Fence held = takeOver();
            int committed = 0;
            while (committed < TRANSACTIONS) {
                try {
                    sell(held);
                    committed++;
                } catch (StaleFenceException e) {
                    refusals++;
                    held = takeOver();
                } catch (ConcurrencyFailureException e) {
                    // Above READ COMMITTED the database requires a retry.
                }
            }
            connection.destroy();
            return refusals;
        }

        private Fence takeOver() {
            return new Fence(terms.incrementAndGet(), node);
        }

        private void sell(Fence held) {
            JdbcTemplate jdbc = new JdbcTemplate(connection);
            transaction.executeWithoutResult(status ->
                    fence.run(held, "sales", () -> jdbc.update("insert into sale (term) values (?)", held.term())));
        }
    }

    /** The log of the database has the transactions in the order in which they were committed. */
    @ParameterizedTest(name = "isolation {0}")
    @ValueSource(
            ints = {
                TransactionDefinition.ISOLATION_READ_COMMITTED,
                TransactionDefinition.ISOLATION_REPEATABLE_READ,
                TransactionDefinition.ISOLATION_SERIALIZABLE
            })
    void noFormerLeaderCommitsAfterALaterOne(int isolation) throws Exception {
        jdbc.execute("create table sale (term bigint not null)");
        jdbc.queryForList("select pg_create_logical_replication_slot('order" + isolation + "', 'test_decoding')");
        AtomicLong terms = new AtomicLong();
        List<Rival> rivals = IntStream.range(0, RIVALS)
                .mapToObj(number -> new Rival(number, terms, isolation))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(RIVALS);
        int refusals = 0;
        try {
            for (Future<Integer> rival : threads.invokeAll(rivals)) {
                refusals += rival.get();
            }
        } finally {
            threads.shutdownNow();
        }

        List<Long> committed = jdbc
                .queryForList(
                        "select data from pg_logical_slot_get_changes('order" + isolation + "', null, null)",
                        String.class)
                .stream()
                .map(WRITTEN::matcher)
                .filter(Matcher::find)
                .map(line -> Long.valueOf(line.group(1)))
                .toList();

        assertThat(committed).hasSize(RIVALS * TRANSACTIONS).isSorted();
        assertThat(refusals).isGreaterThan(RIVALS);
    }

    @Test
    void databaseEndsTheTransactionOfAPausedLeader() {
        JdbcFence fence = new JdbcFence(dataSource, new JdbcTransactionManager(dataSource));
        NodeId node = NodeId.of("one@test");

        assertThatExceptionOfType(TransactionException.class)
                .isThrownBy(() -> fence.run(new Fence(1, node), "rollup", () -> {
                    // Of this transaction only: the other one may be stalled, too.
                    jdbc.execute("set local idle_in_transaction_session_timeout = '500ms'");
                    assertThat(CompletableFuture.runAsync(() -> fence.run(new Fence(2, node), "rollup", () -> {})))
                            .succeedsWithin(AWAIT_TIMEOUT);
                }));
    }
}
