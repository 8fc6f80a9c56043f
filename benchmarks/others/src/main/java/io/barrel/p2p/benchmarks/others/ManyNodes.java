package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.security.GeneralSecurityException;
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
        Rounds.run(
                settings,
                Variant.chosen(Contender.class),
                MEMBERS + 1,
                OPTIONS,
                (variant, children, network, results) -> {
                    RunningCluster cluster = new RunningCluster(variant, children, MEMBERS);
                    Results.Column table = results.in(MEMBERS + " members");
                    cluster.form();
                    Latencies latencies = new Latencies(cluster, network, settings.time(), table);
                    for (Row row : rows) {
                        network.set(Delay.NONE);
                        switch (row) {
                            case BROADCAST -> latencies.broadcasts();
                            case REST -> Rest.measure(cluster, table);
                            case WRITE -> latencies.writes();
                            case KILL -> new Failover(cluster, results.in("Failover after a kill")).measure();
                            case KEYS -> newMembers(cluster, network, results.in("A new member has 100,000 keys"));
                        }
                    }
                });
    }

    /** Only the members that serve the keys are warm: a new member is a new JVM. */
    private static void newMembers(RunningCluster cluster, Network network, Results.Column results) throws IOException {
        cluster.ask("open");
        cluster.member(0).ask("fill " + KEYS);
        cluster.ask("keys " + KEYS);
        WarmUp.run("New members", cluster.members(), results, () -> fetch(cluster));
        for (Delay delay : Delay.CHOSEN) {
            network.set(delay);
            long[] times = fetch(cluster);
            results.add(new Figure(delay.title() + ", from its start", "s"), Results.seconds(times[0], times[2]));
            results.add(new Figure(delay.title() + ", from its join", "s"), Results.seconds(times[1], times[2]));
        }
    }

    /** Lets a new member fetch the keys, kills it, and waits until the others have removed it. */
    private static long[] fetch(RunningCluster cluster) throws IOException {
        long[] times;
        try (Child newcomer = cluster.startNewcomer()) {
            times = RunningCluster.numbers(newcomer.ask("fetch " + KEYS));
        }
        cluster.ask("settled " + MEMBERS);
        return times;
    }
}
