package io.barrel.p2p.benchmarks.others;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A column of the tables of {@link Paced}: a system, and the jars that it runs with. */
record Variant(String title, Middleware middleware, List<Path> classPath) {

    private static final Pattern REPLACED = Pattern.compile("barrel-p2p-(core|spring-boot-starter)-.*\\.jar");

    /** Those of the system properties {@code bench.systems} and {@code bench.baselines}. */
    static List<Variant> chosen() {
        Stream<Variant> systems = Chosen.of("bench.systems", Middleware.class).stream()
                .map(middleware -> new Variant(middleware.title(), middleware, middleware.classPath()));
        Stream<Variant> baselines = Stream.of(
                        System.getProperty("bench.baselines", "").split(",", -1))
                .filter(baseline -> !baseline.isEmpty())
                .map(Variant::baseline);
        return Stream.concat(systems, baselines)
                .sorted(Comparator.comparing(Variant::middleware))
                .toList();
    }

    private static Variant baseline(String text) {
        String[] parts = text.split("=", 2);
        File[] jars = parts.length == 2 ? new File(parts[1]).listFiles(file -> isReplaced(file.toPath())) : null;
        if (jars == null || jars.length != 2) {
            throw new IllegalArgumentException("not name=directory with one core jar and one starter jar: " + text);
        }
        Iterator<File> replacements = Stream.of(jars).sorted().iterator();
        List<Path> classPath = new ArrayList<>(Middleware.BARREL.classPath());
        classPath.replaceAll(entry -> isReplaced(entry) ? replacements.next().toPath() : entry);
        if (replacements.hasNext()) {
            throw new IllegalStateException("The core and the starter must be on the class path as jars");
        }
        return new Variant(Middleware.BARREL.title() + ", " + parts[0], Middleware.BARREL, classPath);
    }

    private static boolean isReplaced(Path entry) {
        return REPLACED.matcher(entry.getFileName().toString()).matches();
    }
}
