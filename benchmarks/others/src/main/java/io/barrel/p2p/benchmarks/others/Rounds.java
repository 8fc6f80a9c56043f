package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Pair;
import io.barrel.p2p.benchmarks.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Measures systems in turn, each time in new processes on a new {@link Network}, and saves each measurement. */
final class Rounds {

    /** Earlier rounds are read from the files of an earlier command. */
    private static final int FROM = Integer.getInteger("bench.from", 1);

    private Rounds() {}

    /** One round of one system. */
    interface Measurement<S> {

        void run(Variant<S> variant, Children children, Network network, Results.Column results) throws IOException;
    }

    /** Runs the rounds with those options for Java, and prints the results. */
    static <S> void run(
            Settings settings, List<Variant<S>> variants, int hosts, List<String> options, Measurement<S> measurement)
            throws IOException, GeneralSecurityException {
        Results results = new Results(variants.stream().map(Variant::title).toList());
        Path saved = Files.createDirectories(Path.of(settings.output() + ".rounds"));
        List<Variant<S>> order = new ArrayList<>(variants);
        for (int round = 1; round <= settings.rounds(); round++) {
            for (Variant<S> variant : order) {
                Path file = saved.resolve(round + "-" + variant.title().replaceAll("\\W+", "-") + ".tsv");
                if (round >= FROM) {
                    Results own = new Results(List.of(variant.title()));
                    Results.Column column = own.of(variant.title());
                    try (Children children = Children.create(settings, options);
                            Network network = new Network(hosts, children)) {
                        RoundTrips.measure(network, children, column.in("Round trip of the idle network"));
                        measurement.run(variant, children, network, column);
                    } catch (IOException | RuntimeException e) {
                        LoggerFactory.getLogger(Rounds.class).error("{} has failed", variant.title(), e);
                        column.note("round " + round + " failed: " + e.getMessage());
                    }
                    own.save(file);
                }
                results.load(file);
                boolean complete = variant.equals(order.get(order.size() - 1));
                results.write(
                        settings.output(), Pair.heading(round + (complete ? " rounds" : " rounds, one incomplete")));
            }
            Collections.rotate(order, -1);
        }
        System.out.println(Files.readString(settings.output()));
    }
}
