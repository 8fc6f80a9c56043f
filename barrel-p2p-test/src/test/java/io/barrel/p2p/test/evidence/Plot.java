package io.barrel.p2p.test.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.knowm.xchart.BitmapEncoder;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.XYChartBuilder;
import org.knowm.xchart.style.Styler;

/** Lines over an axis, as a PNG file. */
final class Plot {

    private final XYChart chart;

    Plot(String title, String x, String y) {
        this(title, x, y, 900, 540);
    }

    Plot(String title, String x, String y, int width, int height) {
        chart = new XYChartBuilder()
                .width(width)
                .height(height)
                .title(title)
                .xAxisTitle(x)
                .yAxisTitle(y)
                .build();
        chart.getStyler().setLegendPosition(Styler.LegendPosition.OutsideS);
        chart.getStyler().setLegendLayout(Styler.LegendLayout.Horizontal);
    }

    Plot line(String name, double[] x, double[] y) {
        chart.addSeries(name, x, y);
        return this;
    }

    Plot from(double lowest) {
        chart.getStyler().setYAxisMin(lowest);
        return this;
    }

    Plot withoutMarkers() {
        chart.getStyler().setMarkerSize(0);
        return this;
    }

    void write(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.write(file, ChartEncoder.getBytes(chart, "png"));
    }

    /** Writes plots as the panels of one picture, row by row. */
    static void write(List<Plot> panels, int columns, Path file) throws IOException {
        List<XYChart> charts = panels.stream().map(panel -> panel.chart).toList();
        BitmapEncoder.saveBitmap(
                List.copyOf(charts), panels.size() / columns, columns, file.toString(), BitmapEncoder.BitmapFormat.PNG);
    }
}
