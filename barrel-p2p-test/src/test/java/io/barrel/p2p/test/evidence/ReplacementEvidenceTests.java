package io.barrel.p2p.test.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.Rollouts;
import io.barrel.p2p.test.Rollouts.Round;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What pods cost after they were replaced. Each test writes its table, and draws the plot from the tables of both. */
@Tag("evidence")
class ReplacementEvidenceTests {

    private static final Path DIRECTORY = EvidenceDirectory.named("replacements");

    @TempDir
    Path data;

    private enum Column {
        REPLACED("pods replaced"),
        /** Only shown: it depends on the machine's load and on the JIT compiler. */
        CPU_MS("One replacement: processor time, ms"),
        ALLOCATED_MB("One replacement: allocated, MB"),
        SENT_KB("One replacement: sent, kB"),
        REST_KB_PER_MINUTE("Traffic at rest, kB per minute"),
        HEAP_MB("Live heap of the JVM, MB"),
        DISK_KB("Disk of the replica that stays, kB");

        private final String title;

        Column(String title) {
            this.title = title;
        }

        String header() {
            return name().toLowerCase(Locale.ROOT);
        }

        double[] read(String run) throws IOException {
            List<String> lines = Files.readAllLines(file(run));
            int index = List.of(lines.get(0).split(",", -1)).indexOf(header());
            return lines.stream()
                    .skip(1)
                    .mapToDouble(line -> Double.parseDouble(line.split(",", -1)[index]))
                    .toArray();
        }
    }

    /** Code allocates more until it is compiled, which would raise the baseline and hide growth. */
    @BeforeAll
    static void warmUp(@TempDir Path directory) {
        try (Rollouts rollouts = new Rollouts(directory)) {
            for (int i = 0; i < 40; i++) {
                rollouts.round(Rollouts.ROUND);
            }
        }
    }

    @Test
    void costStaysLowWithAThousandReplacementsInADay() throws IOException {
        measure("day", 100, Rollouts.ROUND);
    }

    @Test
    void costStaysLowWithTenReplacementsADayForAYear() throws IOException {
        measure("year", 365, Duration.ofDays(1));
    }

    private void measure(String run, int rounds, Duration period) throws IOException {
        Table table =
                new Table(Arrays.stream(Column.values()).map(Column::header).toArray(String[]::new));
        try (Rollouts rollouts = new Rollouts(data)) {
            for (int i = 1; i <= rounds; i++) {
                Round round = rollouts.round(period);
                table.add(
                        i * Rollouts.PODS,
                        round.cpuNanos() / 1e6,
                        round.allocated() / 1e6,
                        round.sent() / 1e3,
                        round.sentAtRest() / 1e3,
                        rollouts.heap() / 1e6,
                        rollouts.disk() / 1e3);
            }
        }
        table.write(file(run));
        plot();

        for (Column traffic : List.of(Column.SENT_KB, Column.REST_KB_PER_MINUTE)) {
            assertThat(growth(traffic.read(run))).as(traffic.title).isLessThanOrEqualTo(1.2);
        }
        // Each of the first 1,000 pins rewrites their index.
        assertThat(growth(Column.ALLOCATED_MB.read(run))).as("allocation").isLessThanOrEqualTo(1.3);
        assertThat(lateGrowth(Column.HEAP_MB.read(run))).as("heap").isLessThanOrEqualTo(1.01);
        // Pins never expire.
        double[] disk = Column.DISK_KB.read(run);
        assertThat((disk[rounds - 1] - disk[0]) / ((rounds - 1) * Rollouts.PODS))
                .as("kB of disk for each pod")
                .isLessThanOrEqualTo(0.2);
    }

    /** The last tenth of a run against its second round. */
    private static double growth(double[] values) {
        return mean(values, 0.9, 1) / values[1];
    }

    /** The last quarter of a run against the third. */
    private static double lateGrowth(double[] values) {
        return mean(values, 0.75, 1) / mean(values, 0.5, 0.75);
    }

    private static double mean(double[] values, double from, double to) {
        return Arrays.stream(values, (int) (from * values.length), (int) (to * values.length))
                .average()
                .orElseThrow();
    }

    private static Path file(String run) {
        return DIRECTORY.resolve(run + ".csv");
    }

    private static void plot() throws IOException {
        List<Plot> panels = new ArrayList<>();
        for (Column column : EnumSet.range(Column.CPU_MS, Column.DISK_KB)) {
            Plot panel = new Plot(column.title, Column.REPLACED.title, "", 600, 320);
            for (String run : List.of("year", "day")) {
                if (Files.exists(file(run))) {
                    panel.line("in one " + run, Column.REPLACED.read(run), column.read(run));
                }
            }
            panels.add(panel.withoutMarkers().from(0));
        }
        Plot.write(panels, 2, DIRECTORY.resolve("replacements.png"));
    }
}
