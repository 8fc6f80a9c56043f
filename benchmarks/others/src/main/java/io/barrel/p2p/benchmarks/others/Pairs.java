package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Pair;
import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Measures messages between two processes over loopback, with each system in turn (benchmarks/README.md). For the warm
 * figures, each has two processes of its own, which rest while the others are measured. For those of the first seconds,
 * each measurement has two new ones.
 */
public final class Pairs {

    /** Enough for what is in transit, and the same for all. */
    private static final List<String> OPTIONS = List.of("-Xmx512m");

    private static final int FRESH_ROUNDS = Integer.getInteger("bench.fresh", 5);
    private static final Duration FIRST = Duration.ofSeconds(2);

    private final Settings settings = Settings.ofSystem();

    /** Each round begins with the next one. One that fails is left out from then on. */
    private final List<Variant<Contender>> order = new ArrayList<>(Variant.chosen(Contender.class));

    private final Results results =
            new Results(order.stream().map(Variant::title).toList());
    private final Map<Variant<Contender>, Ends> warmEnds = new HashMap<>();

    private Pairs() {}

    private record Ends(Child caller, Child called) {}

    /** The names of the {@link Pair#MESSAGES}. */
    private enum Row {
        ONE_CALLER(0),
        MANY_CALLERS(1),
        ONE_WAY_64B(2),
        ONE_WAY_1K(3),
        ONE_WAY_64K(4);

        private final int workload;

        Row(int workload) {
            this.workload = workload;
        }
    }

    /** Something that is done with each system. */
    private interface Step {
        void take(Variant<Contender> variant) throws IOException, GeneralSecurityException;
    }

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        new Pairs().run();
    }

    private void run() throws IOException, GeneralSecurityException {
        try (Children children = Children.create(settings, OPTIONS)) {
            if (settings.rounds() > 0) {
                inTurn(1, variant -> warmEnds.put(variant, start(variant, children)));
            }
            for (Row row : Chosen.of("bench.rows", Row.class)) {
                if (settings.rounds() > 0) {
                    warm(row);
                }
                inTurn(FRESH_ROUNDS, variant -> fresh(row, variant));
            }
        }
        System.out.println(Files.readString(settings.output()));
    }

    private void warm(Row row) throws IOException, GeneralSecurityException {
        String what = Pair.MESSAGES.get(row.workload).figures().get(0).what().replace(", p50", "");
        inTurn(1, variant -> {
            Ends ends = warmEnds(variant);
            WarmUp.run(
                    what,
                    List.of(ends.caller(), ends.called()),
                    results.of(variant.title()),
                    () -> ends.caller().ask(CallerRole.request(row.workload, settings.time())));
        });
        inTurn(settings.rounds(), variant -> measure(row, variant, warmEnds(variant), settings.time(), ""));
    }

    private Ends warmEnds(Variant<Contender> variant) {
        return Objects.requireNonNull(warmEnds.get(variant));
    }

    private void fresh(Row row, Variant<Contender> variant) throws IOException, GeneralSecurityException {
        try (Children children = Children.create(settings, OPTIONS)) {
            measure(row, variant, start(variant, children), FIRST, ", first " + FIRST.toSeconds() + " s");
        }
    }

    /** Starts both processes, and returns when the caller is connected. */
    private static Ends start(Variant<Contender> variant, Children children) throws IOException {
        Child called = children.start(children.worker(variant, CalledRole.KIND, List.of()));
        Child caller = children.start(children.worker(variant, CallerRole.KIND, List.of(called.ask("contact"))));
        caller.ask(CallerRole.READY);
        return new Ends(caller, called);
    }

    private void measure(Row row, Variant<Contender> variant, Ends ends, Duration time, String when) {
        String[] values =
                ends.caller().ask(CallerRole.request(row.workload, time)).split(" ", -1);
        List<Figure> figures = Pair.MESSAGES.get(row.workload).figures();
        for (int i = 0; i < values.length; i++) {
            Figure figure =
                    new Figure(figures.get(i).what() + when, figures.get(i).unit());
            results.of(variant.title()).add(figure, Double.parseDouble(values[i]));
        }
    }

    /** In turn, so that a disturbance of the machine affects all. */
    private void inTurn(int rounds, Step step) throws IOException, GeneralSecurityException {
        for (int round = 0; round < rounds; round++) {
            for (Variant<Contender> variant : List.copyOf(order)) {
                try {
                    step.take(variant);
                } catch (IllegalStateException e) {
                    order.remove(variant);
                    results.of(variant.title()).note("failed: " + e.getMessage());
                }
            }
            Collections.rotate(order, -1);
            results.write(settings.output(), Pair.heading(settings.rounds() + " rounds"));
        }
    }
}
