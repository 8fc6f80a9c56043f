package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Pair;
import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** Measures clusters of processes, with each system in turn (benchmarks/README.md). Each round starts new ones. */
public final class ManyNodes {

    private static final int MEMBERS = Integer.getInteger("bench.members", 10);
    private static final int KEYS = 100_000;

    /** Many processes on few CPUs: none may take the others' time to compile well. Only a full map grows the heap. */
    private static final List<String> OPTIONS =
            List.of("-Xms128m", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private ManyNodes() {}

    /** What is measured, in an order in which none disturbs the next. */
    private enum Row {
        BROADCAST,
        REST,
        WRITE,
        KILL,
        KEYS
    }

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Settings settings = Settings.ofSystem();
        Set<Row> rows = Chosen.of("bench.rows", Row.class);
        List<Contender> order = new ArrayList<>(Chosen.of("bench.systems", Contender.class));
        Results results = new Results(order.stream().map(Contender::title).toList());
        String where = Namespaces.CHOSEN ? " processes in network namespaces" : " processes on loopback";
        for (int round = 1; round <= settings.rounds(); round++) {
            for (Contender contender : order) {
                try {
                    run(contender, rows, settings, results.of(contender.title()));
                } catch (IOException | RuntimeException e) {
                    results.fail(contender.title(), e);
                }
                results.write(settings.output(), Pair.heading(round + " rounds of " + MEMBERS + where));
            }
            Collections.rotate(order, -1);
        }
        System.out.println(Files.readString(settings.output()));
    }

    private static void run(Contender contender, Set<Row> rows, Settings settings, Results.Column results)
            throws IOException, GeneralSecurityException {
        try (Network network = Network.chosen(MEMBERS + 1);
                Children children = Children.create(settings, OPTIONS)) {
            RunningCluster cluster = new RunningCluster(contender, children, network, MEMBERS);
            long begun = System.nanoTime();
            results.add(new Figure("Started, until each knows all", "s"), Results.seconds(begun, cluster.form()));
            for (Row row : rows) {
                measure(row, cluster, settings, results);
            }
        }
    }

    private static void measure(Row row, RunningCluster cluster, Settings settings, Results.Column results)
            throws IOException {
        switch (row) {
            case BROADCAST -> new Latencies(cluster, settings, results).broadcasts();
            case REST -> Rest.measure(cluster, results);
            case WRITE -> new Latencies(cluster, settings, results).writes();
            case KILL -> new Failover(cluster, results).measure();
            case KEYS -> newMember(cluster, results);
        }
    }

    private static void newMember(RunningCluster cluster, Results.Column results) throws IOException {
        cluster.ask("open");
        cluster.member(0).ask("fill " + KEYS);
        cluster.ask("keys " + KEYS);
        long[] times = RunningCluster.numbers(cluster.start(MEMBERS).ask("fetch " + KEYS));
        results.add(
                new Figure("New member has 100,000 keys, from its start", "s"), Results.seconds(times[0], times[2]));
        results.add(new Figure("New member has 100,000 keys, from its join", "s"), Results.seconds(times[1], times[2]));
    }
}
