package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Set;

/** Times reads of a map, meters and pages of many entries, and files, beside Hazelcast and HTTPS. */
public final class Features {

    private static final int ENTRIES = 99_000;

    private final Child application;
    private final long millis;
    private final Results.Column results;

    private Features(Child application, long millis, Results.Column results) {
        this.application = application;
        this.millis = millis;
        this.results = results;
    }

    /** Runs with the properties that the README of the benchmarks lists. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        Settings settings = Settings.ofSystem();
        List<Variant<Middleware>> variants = Variant.chosen(Middleware.class).stream()
                .filter(variant -> Set.of(Middleware.BARREL, Middleware.HAZELCAST, Middleware.HTTPS)
                        .contains(variant.system()))
                .toList();
        Rounds.run(
                settings, variants, Deployment.SERVER + 1, List.of("-Xmx1g"), (variant, children, network, results) -> {
                    Features run = new Features(
                            Deployment.start(variant, children, FeaturesApplication.class)
                                    .sender(),
                            settings.time().toMillis(),
                            results);
                    network.set(Delay.NONE);
                    if (variant.system() != Middleware.HAZELCAST) {
                        run.measure("A file of 10 MB", "ms", "file 10000000");
                        run.measure("A file of 100 MB", "ms", "file 100000000");
                    }
                    if (variant.system() != Middleware.HTTPS) {
                        run.application.ask("put 5000");
                        run.measure("A get of a record, among 100 keys", "ns", "get 100");
                        run.measure("A get of a record, among 5,000 keys", "ns", "get 5000");
                    }
                    if (variant.system() == Middleware.BARREL) {
                        run.measure("Reading all meters, without reminders", "ms", "meters 0");
                        run.application.ask("put " + ENTRIES);
                        run.application.ask("schedule " + ENTRIES);
                        run.measure("Reading all meters, with 99,000 reminders", "ms", "meters 0");
                        run.measure("A page of 99,000 reminders", "ms", "reminders 0");
                        run.measure("A page of 99,000 map entries", "ms", "maps 0");
                    }
                });
    }

    /** Warms up for three times as long as it measures. */
    private void measure(String what, String unit, String operation) {
        application.ask("time " + operation + " " + 3 * millis);
        double nanos = Double.parseDouble(application.ask("time " + operation + " " + millis));
        results.add(new Figure(what, unit), unit.equals("ms") ? nanos / 1e6 : nanos);
    }
}
