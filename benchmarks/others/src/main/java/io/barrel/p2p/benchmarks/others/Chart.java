package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Comparison;
import io.barrel.p2p.benchmarks.Workload.Figure;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** An SVG image with a group of bars per figure: medians, and a line from minimum to maximum, as far as it fits. */
final class Chart {

    private static final int COLUMNS = 2;
    private static final int WIDTH = 440;
    private static final int LABELS = 155;
    private static final int BARS = 200;
    private static final int LINE = 20;
    private static final int BASELINE = 14;
    /** How far lines reach beyond the longest bar at most: one slow round must not make all bars short. */
    private static final double REACH = 1.5;

    private static final String HEAD = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d">
            <style>
            text { font: 12px sans-serif; fill: #1f2328 }
            .figure { font-weight: bold }
            .system { text-anchor: end }
            rect { fill: #8c959f }
            .own { fill: #388bfd }
            path { stroke: #1f2328 }
            @media (prefers-color-scheme: dark) { text { fill: #e6edf3 } path { stroke: #e6edf3 } }
            </style>
            """;

    private final StringBuilder svg = new StringBuilder();

    private Chart() {}

    /** Draws the values of all rounds, by figure and system. */
    static String of(Map<Figure, Map<String, List<Double>>> values) {
        Chart chart = new Chart();
        int systems = values.values().stream().mapToInt(Map::size).max().orElse(0);
        int height = (systems + 2) * LINE;
        int rows = (values.size() + COLUMNS - 1) / COLUMNS;
        chart.svg.append(HEAD.formatted(COLUMNS * WIDTH, rows * height));
        int place = 0;
        for (Map.Entry<Figure, Map<String, List<Double>>> group : values.entrySet()) {
            chart.group(place % COLUMNS * WIDTH, place / COLUMNS * height, group.getKey(), group.getValue());
            place++;
        }
        return chart.svg.append("</svg>\n").toString();
    }

    private void group(int x, int y, Figure figure, Map<String, List<Double>> systems) {
        String better = figure.unit().endsWith("/s") ? "more" : "less";
        text("figure", x, y, figure.what() + ": " + figure.unit() + ", " + better + " is better");
        double greatest =
                systems.values().stream().mapToDouble(Collections::max).max().orElseThrow();
        double longest =
                systems.values().stream().mapToDouble(Comparison::median).max().orElseThrow();
        double scale = BARS / Math.min(greatest, REACH * longest);
        int top = y;
        for (Map.Entry<String, List<Double>> system : systems.entrySet()) {
            top += LINE;
            bar(x + LABELS, top, system.getKey(), system.getValue(), scale);
        }
    }

    private void bar(int x, int y, String title, List<Double> rounds, double scale) {
        double median = Comparison.median(rounds);
        long least = x + Math.round(scale * Collections.min(rounds));
        long most = x + Math.round(Math.min(BARS, scale * Collections.max(rounds)));
        text("system", x - 5, y, title);
        svg.append("<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"/>\n"
                .formatted(
                        title.startsWith(Contender.BARREL.title()) ? "own" : "other",
                        x,
                        y + 2,
                        Math.round(scale * median),
                        LINE - 4));
        svg.append("<path d=\"M%d %dH%d\"/>\n".formatted(least, y + LINE / 2, most));
        text("value", most + 5, y, Comparison.number(median));
    }

    private void text(String kind, long x, int y, String text) {
        svg.append("<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>\n".formatted(kind, x, y + BASELINE, text));
    }
}
