package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Comparison;
import io.barrel.p2p.benchmarks.Samples;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The measured values, by table, figure and system. Each is also printed to standard error when it comes. */
final class Results {

    private final List<String> titles;
    private final List<Value> values = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private record Value(String title, String table, Figure figure, double number) {

        String line() {
            return String.join("\t", title, table, figure.what(), Double.toString(number), figure.unit());
        }
    }

    Results(List<String> titles) {
        this.titles = titles;
    }

    /** The values of one system in one table. */
    final class Column {

        private final String title;
        private final String table;

        private Column(String title, String table) {
            this.title = title;
            this.table = table;
        }

        /** The same system in another table. */
        Column in(String other) {
            return new Column(title, other);
        }

        void add(Figure figure, double number) {
            Value value = new Value(title, table, figure, number);
            values.add(value);
            System.err.println(value.line());
        }

        /** Adds the latencies of operations, and the CPU time of each. */
        void add(String what, Samples samples, long cpuNanos) {
            add(new Figure(what + ", p50", "ms"), millis(samples.percentile(0.5)));
            add(new Figure(what + ", p99", "ms"), millis(samples.percentile(0.99)));
            add(new Figure(what + ", CPU", "ms each"), millis(cpuNanos));
        }

        /** Adds a reason to doubt the figures, such as a failure. */
        void note(String text) {
            notes.add(title + ": " + text.replaceAll("\\s+", " "));
        }
    }

    Column of(String title) {
        return new Column(title, "Results");
    }

    /** Between two values of {@link System#nanoTime}. */
    static double seconds(long from, long to) {
        return (to - from) / 1e9;
    }

    static double millis(long nanos) {
        return nanos / 1e6;
    }

    void save(Path file) throws IOException {
        Files.write(
                file,
                Stream.concat(values.stream().map(Value::line), notes.stream()).toList());
    }

    /** Adds what was {@linkplain #save saved} to that file. */
    void load(Path file) throws IOException {
        for (String line : Files.readAllLines(file)) {
            String[] cells = line.split("\t", -1);
            if (cells.length == 1) {
                notes.add(line);
            } else {
                values.add(new Value(cells[0], cells[1], new Figure(cells[2], cells[4]), Double.parseDouble(cells[3])));
            }
        }
    }

    /**
     * Writes what there is so far: the notes, and Markdown tables with the median, the least and the greatest value.
     *
     * @param output file of the tables
     * @param heading stands above the tables
     */
    void write(Path output, String heading) throws IOException {
        StringBuilder text = new StringBuilder(heading);
        notes.forEach(note -> text.append("**").append(note).append("**\n\n"));
        values.stream()
                .collect(Collectors.groupingBy(Value::table, LinkedHashMap::new, Collectors.toList()))
                .forEach((name, table) -> text.append(markdown(name, table)));
        Files.createDirectories(output.toAbsolutePath().getParent());
        Files.writeString(output, text);
    }

    private Map<Figure, Map<String, List<Double>>> rows(List<Value> table) {
        Map<Figure, Map<String, List<Double>>> rows = new LinkedHashMap<>();
        for (Value value : table) {
            rows.computeIfAbsent(value.figure(), first -> new TreeMap<>(Comparator.comparingInt(titles::indexOf)))
                    .computeIfAbsent(value.title(), first -> new ArrayList<>())
                    .add(value.number());
        }
        return rows;
    }

    private String markdown(String name, List<Value> table) {
        List<String> columns = new ArrayList<>(titles);
        columns.retainAll(table.stream().map(Value::title).toList());
        StringBuilder text = new StringBuilder("### " + name + "\n\n");
        text.append(row(new Figure("What", "Unit"), columns.stream()));
        text.append("|---".repeat(2 + columns.size())).append("|\n");
        rows(table)
                .forEach((figure, systems) -> text.append(row(
                        figure,
                        columns.stream()
                                .map(title -> systems.containsKey(title) ? Comparison.cell(systems.get(title)) : ""))));
        return text + "\n";
    }

    private static String row(Figure figure, Stream<String> cells) {
        return Stream.concat(Stream.of(figure.what(), figure.unit()), cells)
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
