package io.barrel.p2p.spring.boot.jdbc.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.FormatMethod;
import io.barrel.p2p.spring.boot.jdbc.PostgresServer;
import io.barrel.p2p.spring.boot.jdbc.process.ApplicationProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

/**
 * Measures the starter and db-scheduler on one PostgreSQL, and prints the tables of benchmarks/evidence/database.md. A
 * measurement of some nine minutes, which the build does not run; {@code -Dcomparison.short=true} only shows that it
 * works.
 */
class DbSchedulerComparison {

    private static final Path DIRECTORY = Path.of("target", "db-scheduler").toAbsolutePath();
    private static final boolean SHORT = Boolean.getBoolean("comparison.short");
    private static final int WARM_UP = SHORT ? 300 : 3_000;
    private static final int BURST = SHORT ? 600 : 9_000;
    private static final int LIGHT_LOAD = SHORT ? 50 : 400;
    private static final Duration REST = SHORT ? Duration.ofSeconds(30) : Duration.ofMinutes(4);

    /** The default of db-scheduler. */
    private static final Duration POLLING = Duration.ofSeconds(10);

    /** By name, because only the Maven profile of the comparison has that class. */
    private static final String DB_SCHEDULER = Contender.class.getPackageName() + ".DbSchedulerApplication";

    /** The columns and indexes that db-scheduler needs when it runs without priorities. */
    private static final String DB_SCHEDULER_TABLE = """
            create table scheduled_tasks (
                task_name text, task_instance text, primary key (task_name, task_instance),
                task_data bytea, priority smallint, version bigint not null, execution_time timestamptz not null,
                picked boolean not null, picked_by text, last_heartbeat timestamptz,
                consecutive_failures int, last_failure timestamptz, last_success timestamptz);
            create index on scheduled_tasks (execution_time);
            create index on scheduled_tasks (last_heartbeat)
            """;

    /** @param polls whether it is db-scheduler, whose topic is only a name here */
    private record Variant(String title, Cluster cluster, String topic, boolean polls) {}

    /** Reminders a second. */
    private record Rates(double committed, double scheduled, double fired) {}

    private final StringBuilder figures = new StringBuilder();

    @Test
    void compare() throws IOException, InterruptedException {
        FileSystemUtils.deleteRecursively(DIRECTORY);
        Files.createDirectories(DIRECTORY);
        try (PostgresServer postgres = PostgresServer.start("fsync=on", "shared_preload_libraries=pg_stat_statements");
                Cluster ours = new Cluster(postgres.newDatabase());
                Cluster theirs = new Cluster(postgres.newDatabase())) {
            start(ours, theirs);
            Variant plain = new Variant("starter", ours, StarterApplication.AT_LEAST_ONCE, false);
            Variant once = new Variant("starter, `exactlyOnce`", ours, StarterApplication.EXACTLY_ONCE, false);
            Variant defaults = new Variant("db-scheduler", theirs, "defaults", true);
            Variant locking = new Variant("db-scheduler, lock-and-fetch", theirs, "locking", true);

            print("| Reminders a second | Committed | Scheduled | Fired |%n|---|---|---|---|");
            measureRates(plain);
            measureRates(once);
            measureRates(defaults);
            theirs.nodes.forEach(node -> node.ask("restart true"));
            measureRates(locking);

            // Evenly spaced polls are the best case for db-scheduler's lateness.
            for (ApplicationProcess node : theirs.nodes) {
                long next = System.currentTimeMillis() + POLLING.toMillis() / Cluster.NODES;
                node.ask("restart false");
                sleepUntil(next);
            }
            measureLateness(List.of(plain, once, defaults));
            measureRest(List.of(plain, defaults));
        }
    }

    private static void start(Cluster ours, Cluster theirs) throws IOException {
        theirs.jdbc.execute(DB_SCHEDULER_TABLE);
        for (Cluster cluster : List.of(ours, theirs)) {
            cluster.jdbc.execute("create extension pg_stat_statements");
        }
        ours.start(
                StarterApplication.class.getName(),
                DIRECTORY,
                "starter",
                "barrel.p2p.jdbc.enabled=true",
                "barrel.p2p.jdbc.initialize-schema=always",
                "barrel.p2p.cookie=cookie-of-the-comparison",
                "barrel.p2p.bind-address=127.0.0.1",
                "barrel.p2p.data-dir=data/${process}",
                "barrel.p2p.schedule.threads=" + Contender.THREADS);
        theirs.start(DB_SCHEDULER, DIRECTORY, "db-scheduler");
        ours.nodes.forEach(ApplicationProcess::awaitStart);
        theirs.nodes.forEach(ApplicationProcess::awaitStart);
    }

    /** A burst counts only if all was scheduled before it was due. The one before tells how far ahead that must be. */
    private void measureRates(Variant variant) throws IOException, InterruptedException {
        Rates rates = burst(variant, "warmup", WARM_UP, 8_000);
        long lead;
        int attempt = 0;
        do {
            assertThat(++attempt).as("bursts of %s", variant.title()).isLessThanOrEqualTo(3);
            lead = 3_000 + Math.round(1_200 * BURST / rates.scheduled());
            rates = burst(variant, "burst" + attempt, BURST, lead);
        } while (1_000 * BURST / rates.scheduled() >= lead);
        print("| %s | %,.0f | %,.0f | %,.0f |", variant.title(), rates.committed(), rates.scheduled(), rates.fired());
    }

    private static Rates burst(Variant variant, String phase, int count, long lead) throws InterruptedException {
        Cluster cluster = variant.cluster();
        String batch = phase + "-" + variant.topic();
        long begin = System.currentTimeMillis();
        long committed = cluster.scheduleOnAll(variant.topic(), batch, count, begin + lead);
        long scheduled = System.currentTimeMillis();
        sleepUntil(begin + lead);
        if (variant.polls()) {
            // The wait for the next poll counts as lateness, not against the rate.
            cluster.nodes.forEach(node -> node.ask("poll"));
        }
        double last = cluster.awaitLateness(batch, count).get(count - 1);
        return new Rates(count * 1e3 / (committed - begin), count * 1e3 / (scheduled - begin), count * 1e3 / last);
    }

    /** Each variant gets a reminder every 100 ms, in turn on each node, which is due 5 s later. */
    private void measureLateness(List<Variant> variants) throws IOException, InterruptedException {
        List<CompletableFuture<Long>> requests = new ArrayList<>();
        long begin = System.currentTimeMillis();
        for (int i = 0; i < LIGHT_LOAD * variants.size(); i++) {
            Variant variant = variants.get(i % variants.size());
            long now = begin + 100L * i / variants.size();
            sleepUntil(now);
            requests.add(variant.cluster()
                    .schedule(i / variants.size(), variant.topic(), "light-" + variant.topic(), 1, now + 5_000));
        }
        requests.forEach(CompletableFuture::join);
        print("%n| Lateness, ms | p50 | p99 |%n|---|---|---|");
        for (Variant variant : variants) {
            List<Double> lateness = variant.cluster().awaitLateness("light-" + variant.topic(), LIGHT_LOAD);
            print("| %s | %,.1f | %,.1f |", variant.title(), percentile(lateness, 50), percentile(lateness, 99));
        }
    }

    private static double percentile(List<Double> ascending, int percent) {
        return ascending.get((ascending.size() * percent + 99) / 100 - 1);
    }

    /** At rest, each cluster has reminders that are due tomorrow. */
    private void measureRest(List<Variant> variants) throws IOException, InterruptedException {
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        variants.forEach(variant -> variant.cluster().scheduleOnAll(variant.topic(), "tomorrow", 300, tomorrow));
        sleepUntil(System.currentTimeMillis() + POLLING.toMillis());
        variants.get(0).cluster().jdbc.execute("select pg_stat_statements_reset()");
        sleepUntil(System.currentTimeMillis() + REST.toMillis());
        double minutes = REST.toSeconds() / 60.0;
        print("%n| At rest | Statements a minute | Statement |%n|---|---|---|");
        for (Variant variant : variants) {
            Map<String, Long> statements = variant.cluster().statements();
            print(
                    "| %s | **%.2f** | all |",
                    variant.title(), statements.values().stream().reduce(0L, Long::sum) / minutes);
            for (Map.Entry<String, Long> statement : statements.entrySet()) {
                print("| | %.2f | `%.110s` |", statement.getValue() / minutes, statement.getKey());
            }
        }
    }

    private static void sleepUntil(long millis) throws InterruptedException {
        Thread.sleep(Math.max(0, millis - System.currentTimeMillis()));
    }

    @FormatMethod
    private void print(String format, Object... values) throws IOException {
        String line = String.format(Locale.ROOT, format, values);
        System.out.println(line);
        Files.writeString(DIRECTORY.resolve("figures.md"), figures.append(line).append('\n'));
    }
}
