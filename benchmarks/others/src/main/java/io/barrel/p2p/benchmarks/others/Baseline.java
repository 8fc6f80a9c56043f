package io.barrel.p2p.benchmarks.others;

import java.io.File;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Another build of the core and the starter, which is measured beside this one. */
record Baseline(String title, List<Path> jars) {

    private static final Pattern REPLACED = Pattern.compile("barrel-p2p-(core|spring-boot-starter)-.*\\.jar");

    /** Those of the system property {@code bench.baselines}. */
    static Stream<Baseline> chosen() {
        return Stream.of(System.getProperty("bench.baselines", "").split(",", -1))
                .filter(text -> !text.isEmpty())
                .map(Baseline::parse);
    }

    private static Baseline parse(String text) {
        String[] parts = text.split("=", 2);
        File[] jars = parts.length == 2 ? new File(parts[1]).listFiles(file -> isReplaced(file.toPath())) : null;
        if (jars == null || jars.length != 2) {
            throw new IllegalArgumentException("not name=directory with one core jar and one starter jar: " + text);
        }
        return new Baseline(
                Middleware.BARREL.title() + ", " + parts[0],
                Stream.of(jars).sorted().map(File::toPath).toList());
    }

    /** That class path with its jars in place of this build's. */
    List<Path> replaceIn(List<Path> classPath) {
        Iterator<Path> replacements = jars.iterator();
        List<Path> replaced = classPath.stream()
                .map(entry -> isReplaced(entry) ? replacements.next() : entry)
                .toList();
        if (replacements.hasNext()) {
            throw new IllegalStateException("The core and the starter must be on the class path as jars");
        }
        return replaced;
    }

    private static boolean isReplaced(Path entry) {
        return REPLACED.matcher(entry.getFileName().toString()).matches();
    }
}
