package io.barrel.p2p.test.evidence;

import io.barrel.p2p.test.Rollouts;
import io.barrel.p2p.test.Rollouts.Round;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What pods cost after they were replaced. {@code evidence.replacements.day} and {@code .year} set the rounds of ten pods. */
@Tag("evidence")
class ReplacementEvidenceTests {

    private static final int DAY = Integer.getInteger("evidence.replacements.day", 100);
    private static final int YEAR = Integer.getInteger("evidence.replacements.year", 365);

    /** Only shown: it depends on the machine's load and on the JIT compiler. */
    private static final Measure TIME = new Measure(
            "One replacement: processor time", "ms", of -> of.round().cpuNanos() / 1e6);

    private static final List<Measure> WORK = List.of(
            new Measure("One replacement: allocated", "MB", of -> of.round().allocated() / 1e6),
            new Measure("One replacement: sent", "kB", of -> of.round().sent() / 1e3),
            new Measure("Traffic at rest", "kB per minute", of -> of.round().sentAtRest() / 1e3));

    private static final Measure HEAP = new Measure("Live heap of the JVM", "MB", of -> of.heap() / 1e6);
    private static final Measure DISK = new Measure("Disk of the replica that stays", "kB", of -> of.disk() / 1e3);

    private final Table table = new Table(
            "run",
            "replaced",
            "cpu_ms",
            "allocated_bytes",
            "sent_bytes",
            "rest_bytes_per_minute",
            "heap_bytes",
            "disk_bytes");
    private final SoftAssertions softly = new SoftAssertions();

    private record Sample(Round round, long heap, long disk) {}

    private record Measure(String title, String unit, ToDoubleFunction<Sample> value) {

        double[] of(List<Sample> samples) {
            return samples.stream().mapToDouble(value).toArray();
        }

        /** The last quarter of a run against the third. */
        double lateGrowth(List<Sample> samples) {
            return mean(samples, 0.75, 1) / mean(samples, 0.5, 0.75);
        }

        /** The mean between two shares of a run. */
        double mean(List<Sample> samples, double from, double to) {
            return Arrays.stream(of(samples), (int) (from * samples.size()), (int) Math.ceil(to * samples.size()))
                    .average()
                    .orElseThrow();
        }
    }

    @Test
    void lastReplacementsCostAsMuchAsThoseAfterTheFirstTen(@TempDir Path data) throws IOException {
        // The longer run comes first: it also warms up the JVM, and fills the JDK's cache of certificates.
        List<Sample> year = run("year", data, YEAR, Duration.ofDays(1));
        List<Sample> day = run("day", data, DAY, Rollouts.ROUND);

        List<Plot> panels = new ArrayList<>(List.of(panel(TIME, day, year)));
        WORK.forEach(measure -> panels.add(panel(measure, day, year)));
        panels.add(panel(HEAP, day, year));
        panels.add(panel(DISK, day, year));
        Path directory = EvidenceDirectory.named("replacements");
        table.write(directory.resolve("replacements.csv"));
        Plot.write(panels, 2, directory.resolve("replacements.png"));
        softly.assertAll();
    }

    private List<Sample> run(String name, Path data, int rounds, Duration period) throws IOException {
        List<Sample> samples = new ArrayList<>();
        try (Rollouts rollouts = new Rollouts(data.resolve(name))) {
            for (int i = 1; i <= rounds; i++) {
                Round round = rollouts.round(period);
                Sample sample = new Sample(round, rollouts.heap(), rollouts.disk());
                samples.add(sample);
                table.add(
                        name,
                        i * Rollouts.PODS,
                        round.cpuNanos() / 1e6,
                        round.allocated(),
                        round.sent(),
                        round.sentAtRest(),
                        sample.heap(),
                        sample.disk());
            }
        }
        for (Measure measure : WORK) {
            softly.assertThat(measure.mean(samples, 0.9, 1) / measure.of(samples)[1])
                    .as("%s, %s: the last tenth against the second round", name, measure.title())
                    .isLessThanOrEqualTo(1.2);
        }
        softly.assertThat(HEAP.lateGrowth(samples)).as("%s, heap", name).isLessThanOrEqualTo(1.01);
        // The pins of crashed pods stay for a day.
        softly.assertThat(DISK.lateGrowth(samples)).as("%s, disk", name).isLessThanOrEqualTo(1.1);
        return samples;
    }

    private static Plot panel(Measure measure, List<Sample> day, List<Sample> year) {
        return new Plot(measure.title(), "pods replaced", measure.unit(), 600, 320)
                .line("ten a day for a year", replaced(year), measure.of(year))
                .line("all in one day", replaced(day), measure.of(day))
                .withoutMarkers()
                .from(0);
    }

    private static double[] replaced(List<Sample> samples) {
        return IntStream.rangeClosed(1, samples.size())
                .mapToDouble(round -> round * Rollouts.PODS)
                .toArray();
    }
}
