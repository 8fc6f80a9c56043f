package io.barrel.p2p.spring.boot.jdbc.comparison;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.jdbc.process.ApplicationProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Three processes of one {@link Contender} and their database. Times are in milliseconds since 1970. */
final class Cluster implements AutoCloseable {

    static final int NODES = 3;

    final List<ApplicationProcess> nodes = new ArrayList<>();
    final JdbcTemplate jdbc;

    private final String url;
    private final SingleConnectionDataSource connection;

    Cluster(String url) {
        this.url = url;
        this.connection = new SingleConnectionDataSource(url, true);
        this.jdbc = new JdbcTemplate(connection);
        jdbc.execute(Contender.TABLE);
    }

    /** Starts the processes and returns at once. */
    void start(String mainClass, Path directory, String name, String... properties) throws IOException {
        for (int i = 0; i < NODES; i++) {
            List<String> all = new ArrayList<>(List.of(properties));
            all.add("spring.datasource.url=" + url);
            nodes.add(new ApplicationProcess(mainClass, directory, name + i, all));
        }
    }

    /** Has one node schedule reminders. The result is the time of its last commit, and completes when all is done. */
    CompletableFuture<Long> schedule(int node, String topic, String batch, int count, long due) {
        return nodes.get(node % NODES)
                .send("schedule " + topic + " " + batch + "-" + node + " " + count + " " + due)
                .thenApply(Long::valueOf)
                .orTimeout(PROCESS_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Has each node schedule its share, waits until all is done, and returns the time of the last commit. */
    long scheduleOnAll(String topic, String batch, int count, long due) {
        List<CompletableFuture<Long>> commits = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            commits.add(schedule(node, topic, batch, count / NODES, due));
        }
        return commits.stream().map(CompletableFuture::join).reduce(0L, Math::max);
    }

    /** Waits until each reminder of a batch has fired, once, and returns their lateness in milliseconds, ascending. */
    List<Double> awaitLateness(String batch, int count) {
        String rows = " from effect where name like '" + batch + "-%'";
        await(batch)
                .atMost(PROCESS_TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> jdbc.queryForObject("select count(*)" + rows, Integer.class), fired -> fired >= count);
        assertThat(jdbc.queryForList("select name" + rows + " group by name having count(*) > 1", String.class))
                .as("reminders that fired twice")
                .isEmpty();
        return jdbc.queryForList("select fired_micros / 1000.0 - due_millis" + rows + " order by 1", Double.class);
    }

    /** How often the server has executed each statement in this database since its statistics were reset. */
    Map<String, Long> statements() {
        Map<String, Long> calls = new TreeMap<>();
        jdbc.query(
                "select query, calls from pg_stat_statements join pg_database on oid = dbid"
                        + " where datname = current_database() and query not like '%pg_stat_statements%'",
                row -> {
                    calls.merge(row.getString(1).replaceAll("\\s+", " "), row.getLong(2), Long::sum);
                });
        return calls;
    }

    @Override
    public void close() {
        nodes.forEach(ApplicationProcess::close);
        connection.destroy();
    }
}
