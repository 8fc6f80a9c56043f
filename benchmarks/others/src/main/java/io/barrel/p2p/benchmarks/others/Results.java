package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Comparison;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The measured values, by figure and system. Each is also printed to standard error when it comes. */
final class Results {

    private static final double SECOND = 1e9;

    private final List<String> titles;
    private final Map<Figure, Map<String, List<Double>>> values = new LinkedHashMap<>();
    private final Set<Figure> events = new HashSet<>();
    private final List<String> failures = new ArrayList<>();

    Results(List<String> titles) {
        this.titles = titles;
    }

    /** The values of one system. */
    final class Column {

        private final String title;

        private Column(String title) {
            this.title = title;
        }

        /** Adds the value of a round. */
        void add(Figure figure, double value) {
            values.computeIfAbsent(figure, first -> new TreeMap<>(Comparator.comparingInt(titles::indexOf)))
                    .computeIfAbsent(title, first -> new ArrayList<>())
                    .add(value);
            System.err.println(title + ": " + figure.what() + ": " + Comparison.number(value) + " " + figure.unit());
        }

        /** Adds a value of which a round has too few for percentiles: they are taken of all rounds together. */
        void addEvent(Figure figure, double value) {
            events.add(figure);
            add(figure, value);
        }
    }

    Column of(String title) {
        return new Column(title);
    }

    /** Between two values of {@link System#nanoTime}. */
    static double seconds(long from, long to) {
        return (to - from) / SECOND;
    }

    /** Notes that a run failed. It has no further values, and the others go on. */
    void fail(String title, Exception failure) {
        failures.add("\nFailed: " + title + ": " + failure.getMessage() + "\n");
    }

    /**
     * Writes what there is so far: a Markdown table with the median, the least and the greatest value, below it what
     * failed, and beside it a {@link Chart}.
     *
     * @param output file of the table; the chart's ends in {@code .svg}
     * @param heading stands above the table
     */
    void write(Path output, String heading) throws IOException {
        Files.createDirectories(output.toAbsolutePath().getParent());
        Files.writeString(output, heading + markdown());
        String chart = output.getFileName().toString().replaceFirst("(\\.md)?$", ".svg");
        Files.writeString(output.resolveSibling(chart), Chart.of(values));
    }

    /** The table, and below it what failed. */
    String markdown() {
        return table() + String.join("", failures);
    }

    private String table() {
        List<String> lines = new ArrayList<>();
        lines.add(row("What", "Unit", titles));
        lines.add("|---".repeat(2 + titles.size()) + "|");
        values.forEach((figure, systems) -> {
            if (events.contains(figure)) {
                lines.add(row(figure.what() + ", p50", figure.unit(), cells(systems, Comparison::cell)));
                lines.add(row(figure.what() + ", p99", figure.unit(), cells(systems, Results::p99)));
            } else {
                lines.add(row(figure.what(), figure.unit(), cells(systems, Comparison::cell)));
            }
        });
        return String.join("\n", lines) + "\n";
    }

    private List<String> cells(Map<String, List<Double>> systems, Function<List<Double>, String> cell) {
        return titles.stream()
                .map(title -> systems.containsKey(title) ? cell.apply(systems.get(title)) : "")
                .toList();
    }

    /** With the number of values, because it is the greatest of fewer than 100. */
    private static String p99(List<Double> all) {
        double value = all.stream().sorted().toList().get((int) Math.ceil(0.99 * all.size()) - 1);
        return Comparison.number(value) + " (of " + all.size() + ")";
    }

    private static String row(String what, String unit, List<String> cells) {
        return "| " + what + " | " + unit + " |"
                + cells.stream().map(cell -> " " + cell + " |").collect(Collectors.joining());
    }
}
