package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Pair;
import io.barrel.p2p.benchmarks.Settings;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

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
    private final List<Column> order = new ArrayList<>(Column.chosen());

    private final Results results =
            new Results(order.stream().map(Column::title).toList());
    private final Map<Column, Child> warmCallers = new HashMap<>();

    private Pairs() {}

    /** A system, and the jars that it runs with. */
    private record Column(String title, Contender contender, List<Path> classPath) {

        static List<Column> chosen() {
            Stream<Column> systems = Chosen.of("bench.systems", Contender.class).stream()
                    .map(contender -> new Column(contender.title(), contender, Children.CLASS_PATH));
            Stream<Column> baselines = Baseline.chosen()
                    .map(baseline ->
                            new Column(baseline.title(), Contender.BARREL, baseline.replaceIn(Children.CLASS_PATH)));
            return Stream.concat(systems, baselines).toList();
        }

        Child start(Children children, String role, List<String> arguments) throws IOException {
            return children.start(children.worker(contender, role, arguments), classPath);
        }
    }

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
        void take(Column column) throws IOException, GeneralSecurityException;
    }

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        new Pairs().run();
    }

    private void run() throws IOException, GeneralSecurityException {
        try (Children children = Children.create(settings, OPTIONS)) {
            if (settings.rounds() > 0) {
                inTurn(1, column -> warmCallers.put(column, caller(column, children)));
            }
            for (Row row : Chosen.of("bench.rows", Row.class)) {
                if (settings.rounds() > 0) {
                    warm(row);
                }
                inTurn(FRESH_ROUNDS, column -> fresh(row, column));
            }
        }
        System.out.println(Files.readString(settings.output()));
    }

    private void warm(Row row) throws IOException, GeneralSecurityException {
        inTurn(1, column -> warmCaller(column).ask(CallerRole.request(row.workload, settings.warmup())));
        inTurn(settings.rounds(), column -> measure(row, column, warmCaller(column), settings.time(), ""));
    }

    private Child warmCaller(Column column) {
        return Objects.requireNonNull(warmCallers.get(column));
    }

    private void fresh(Row row, Column column) throws IOException, GeneralSecurityException {
        try (Children children = Children.create(settings, OPTIONS)) {
            measure(row, column, caller(column, children), FIRST, ", first " + FIRST.toSeconds() + " s");
        }
    }

    /** Starts both processes, and returns when the caller is connected. */
    private static Child caller(Column column, Children children) throws IOException {
        Child called = column.start(children, CalledRole.KIND, List.of());
        Child caller = column.start(children, CallerRole.KIND, List.of(called.ask("contact")));
        caller.ask(CallerRole.READY);
        return caller;
    }

    private void measure(Row row, Column column, Child caller, Duration time, String when) {
        String[] values = caller.ask(CallerRole.request(row.workload, time)).split(" ", -1);
        List<Figure> figures = Pair.MESSAGES.get(row.workload).figures();
        for (int i = 0; i < values.length; i++) {
            Figure figure =
                    new Figure(figures.get(i).what() + when, figures.get(i).unit());
            results.of(column.title()).add(figure, Double.parseDouble(values[i]));
        }
    }

    /** In turn, so that a disturbance of the machine affects all. */
    private void inTurn(int rounds, Step step) throws IOException, GeneralSecurityException {
        for (int round = 0; round < rounds; round++) {
            for (Column column : List.copyOf(order)) {
                try {
                    step.take(column);
                } catch (IllegalStateException e) {
                    order.remove(column);
                    results.fail(column.title(), e);
                }
            }
            Collections.rotate(order, -1);
            results.write(settings.output(), Pair.heading(settings));
        }
    }
}
