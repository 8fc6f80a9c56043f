package io.barrel.p2p.benchmarks;

import java.nio.file.Path;
import java.time.Duration;

/**
 * How much to measure.
 *
 * @param rounds how often each side is measured; medians over the rounds are reported
 * @param time how long one measurement takes
 * @param warmup how long each side runs before its first measurement, for each workload
 * @param output the file the results are written to; the log of the other process is written next to it
 */
public record Settings(int rounds, Duration time, Duration warmup, Path output) {

    /** Reads the properties {@code bench.rounds}, {@code bench.seconds}, {@code bench.warmup}, {@code bench.output}. */
    public static Settings ofSystem() {
        return new Settings(
                Integer.getInteger("bench.rounds", 5),
                seconds("bench.seconds", "3"),
                seconds("bench.warmup", "8"),
                Path.of(System.getProperty("bench.output", "target/bench/pair.md")));
    }

    /** The system property {@code bench.share}: how much there is to be of what takes long. */
    public static double share() {
        return Double.parseDouble(System.getProperty("bench.share", "1"));
    }

    private static Duration seconds(String property, String otherwise) {
        return Duration.ofMillis(Math.round(1_000 * Double.parseDouble(System.getProperty(property, otherwise))));
    }
}
