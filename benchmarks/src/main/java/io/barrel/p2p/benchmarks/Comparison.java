package io.barrel.p2p.benchmarks;

import io.barrel.p2p.benchmarks.Workload.Figure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The results of one figure in two cases, such as QUIC alone and this library.
 *
 * @param figure the figure
 * @param first one value for each round
 * @param second one value for each round
 */
public record Comparison(Figure figure, List<Double> first, List<Double> second) {

    /** One of the cases: measures for about that long, and returns a value for each figure. */
    interface Case {
        double[] run(Duration time) throws InterruptedException;
    }

    /** Compares two sides, such as QUIC alone and this library. */
    static List<Comparison> measure(Workload workload, Side first, Side second, Settings settings)
            throws InterruptedException {
        return measure(
                workload.figures(), time -> workload.run(first, time), time -> workload.run(second, time), settings);
    }

    /** Measures both cases in turn, so that noise affects both. Each round begins with the other one. */
    static List<Comparison> measure(List<Figure> figures, Case first, Case second, Settings settings)
            throws InterruptedException {
        List<Comparison> comparisons = figures.stream()
                .map(figure -> new Comparison(figure, new ArrayList<>(), new ArrayList<>()))
                .toList();
        first.run(settings.warmup());
        second.run(settings.warmup());
        for (int round = 0; round < settings.rounds(); round++) {
            boolean inOrder = round % 2 == 0;
            double[] earlier = (inOrder ? first : second).run(settings.time());
            double[] later = (inOrder ? second : first).run(settings.time());
            for (int i = 0; i < figures.size(); i++) {
                comparisons.get(i).first.add(inOrder ? earlier[i] : later[i]);
                comparisons.get(i).second.add(inOrder ? later[i] : earlier[i]);
            }
        }
        return comparisons;
    }

    /** A Markdown table of QUIC alone and this library. */
    static String table(List<Comparison> comparisons) {
        return table(comparisons, "Raw QUIC", "Barrel P2P");
    }

    /** A Markdown table with the median, minimum and maximum of the rounds, and the second median over the first. */
    static String table(List<Comparison> comparisons, String first, String second) {
        List<String> lines = new ArrayList<>();
        lines.add("| What | Unit | " + first + " | " + second + " | Ratio |");
        lines.add("|---|---|---|---|---|");
        for (Comparison comparison : comparisons) {
            lines.add(
                    "| " + comparison.figure.what() + " | " + comparison.figure.unit() + " | " + cell(comparison.first)
                            + " | " + cell(comparison.second) + " | " + number(comparison.ratio()) + " |");
        }
        return String.join("\n", lines) + "\n";
    }

    /** The ratio of the medians. */
    double ratio() {
        return median(second) / median(first);
    }

    /** By how much the second case exceeds the first, in each round. */
    List<Double> differences() {
        return IntStream.range(0, first.size())
                .mapToObj(round -> second.get(round) - first.get(round))
                .toList();
    }

    /** The median, and the least and the greatest value, as a cell of a table. */
    public static String cell(List<Double> rounds) {
        double least = Collections.min(rounds);
        double greatest = Collections.max(rounds);
        return number(median(rounds)) + " (" + number(least) + " – " + number(greatest) + ")";
    }

    /** The median of at least one value. */
    public static double median(List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        int half = sorted.size() / 2;
        return sorted.size() % 2 == 1 ? sorted.get(half) : (sorted.get(half - 1) + sorted.get(half)) / 2;
    }

    /** A number as tables show it: with three digits, or whole. */
    public static String number(double value) {
        String format = value >= 1_000 ? "%,.0f" : value >= 100 ? "%.0f" : value >= 10 ? "%.1f" : "%.2f";
        return String.format(Locale.ROOT, format, value);
    }
}
