package io.barrel.p2p.benchmarks.others;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A column of the tables of {@link Paced}: a system, and the jars that it runs with. */
record Variant(String title, Middleware middleware, List<Path> classPath) {

    /** Those of the system properties {@code bench.systems} and {@code bench.baselines}. */
    static List<Variant> chosen() {
        Stream<Variant> systems = Chosen.of("bench.systems", Middleware.class).stream()
                .map(middleware -> new Variant(middleware.title(), middleware, middleware.classPath()));
        Stream<Variant> baselines = Baseline.chosen()
                .map(baseline -> new Variant(
                        baseline.title(), Middleware.BARREL, baseline.replaceIn(Middleware.BARREL.classPath())));
        return Stream.concat(systems, baselines)
                .sorted(Comparator.comparing(Variant::middleware))
                .toList();
    }
}
