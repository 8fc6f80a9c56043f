package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;

/** Measures locks and rate limits by key among three applications, beside Redis with TLS (benchmarks/README.md). */
public final class Keyed {

    private static final List<String> OPERATIONS = List.of("LOCK", "CONSUME");
    private static final int KEYS = 200;
    private static final int CALLERS = 8;

    private final List<Child> applications;
    private final long millis;
    private final Results.Column results;

    private Keyed(List<Child> applications, long millis, Results.Column results) {
        this.applications = applications;
        this.millis = millis;
        this.results = results;
    }

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Settings settings = Settings.ofSystem();
        List<Variant<Middleware>> variants = Variant.chosen(Middleware.class).stream()
                .filter(variant -> variant.system() == Middleware.BARREL || variant.system() == Middleware.REDIS_TLS)
                .toList();
        Rounds.run(
                settings,
                variants,
                Deployment.SERVER + 1,
                List.of("-Xmx256m"),
                (variant, children, network, results) -> {
                    Keyed run = new Keyed(
                            Deployment.start(variant, children, KeyedApplication.class)
                                    .applications(),
                            settings.time().toMillis(),
                            results);
                    network.set(Delay.NONE);
                    if (variant.system() == Middleware.BARREL) {
                        OPERATIONS.forEach(run::measureAMillionKeys);
                    }
                    WarmUp.run("Locks and rate limits", run.applications, results, () -> run.warmUp(network));
                    for (Delay delay : Delay.CHOSEN) {
                        network.set(delay);
                        OPERATIONS.forEach(operation -> run.measure(operation, delay));
                    }
                });
    }

    private void warmUp(Network network) {
        for (String operation : OPERATIONS) {
            network.set(Delay.NONE);
            rate(applications, operation, KEYS, 1);
            network.set(Delay.CHOSEN.getLast());
            rate(applications, operation, KEYS, CALLERS);
        }
    }

    private static String title(String operation) {
        return operation.equals("LOCK") ? "Lock and unlock" : "tryConsume";
    }

    private void measure(String operation, Delay delay) {
        String what = title(operation) + ", " + delay.title();
        List<Child> one = applications.subList(0, 1);
        rate(one, operation, KEYS, CALLERS);
        results.add(new Figure(what + ", one caller", "ms"), 1_000 / rate(one, operation, KEYS, 1));
        results.add(new Figure(what + ", one caller, new keys", "ms"), 1_000 / rate(one, operation, 0, 1));
        results.add(new Figure(what + ", 24 callers on one key", "calls/s"), rate(applications, operation, 1, CALLERS));
    }

    private void measureAMillionKeys(String operation) {
        List<Double> rates = new ArrayList<>();
        for (double keys = 0; keys < 1_000_000; keys += rates.getLast() * millis / 1_000) {
            rates.add(rate(applications, operation, 0, 8 * CALLERS));
        }
        int middle = rates.size() / 2;
        String what = title(operation) + ", a million new keys, ";
        results.add(new Figure(what + "first half", "calls/s"), mean(rates.subList(0, middle)));
        results.add(new Figure(what + "second half", "calls/s"), mean(rates.subList(middle, rates.size())));
    }

    private static double mean(List<Double> rates) {
        return rates.stream().mapToDouble(rate -> rate).average().orElseThrow();
    }

    /** Calls a second, of all those applications together. */
    private double rate(List<Child> callers, String operation, int keys, int threads) {
        callers.forEach(caller -> caller.tell("run " + operation + " " + keys + " " + threads + " " + millis));
        return callers.stream()
                .map(caller -> RunningCluster.numbers(caller.hear()))
                .mapToDouble(answer -> answer[0] * 1e9 / answer[1])
                .sum();
    }
}
