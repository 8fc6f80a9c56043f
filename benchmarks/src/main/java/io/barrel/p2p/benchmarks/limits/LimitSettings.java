package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.benchmarks.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * What to measure.
 *
 * @param kinds the kinds, in order
 * @param shares the sizes, as shares of each limit
 * @param timeout how long each wait may take
 * @param options the JVM options of the nodes
 * @param output the file of the tables; the logs of the nodes are in the directory {@code limits} beside it
 */
record LimitSettings(List<Kind> kinds, List<Double> shares, Duration timeout, List<String> options, Path output) {

    static LimitSettings ofSystem() {
        List<Kind> kinds = words("bench.kinds", "", ",").map(Kind::valueOf).toList();
        return new LimitSettings(
                kinds.isEmpty() ? List.of(Kind.values()) : kinds,
                words("bench.sizes", "0.1,1", ",")
                        .map(size -> Double.parseDouble(size) * Settings.share())
                        .toList(),
                Duration.ofSeconds(Integer.getInteger("bench.timeout", 300)),
                Stream.concat(Stream.of("-Xmx1g"), words("bench.options", "", " "))
                        .toList(),
                Settings.ofSystem().output().resolveSibling("limits.md"));
    }

    private static Stream<String> words(String property, String otherwise, String separator) {
        return Stream.of(System.getProperty(property, otherwise).split(separator))
                .filter(word -> !word.isEmpty());
    }
}
