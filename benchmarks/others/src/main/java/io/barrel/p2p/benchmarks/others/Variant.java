package io.barrel.p2p.benchmarks.others;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A column of the tables: a system, and the jars that it runs with. */
record Variant<S>(String title, S system, List<Path> classPath) {

    private static final Pattern REPLACED = Pattern.compile("barrel-p2p-(core|spring-boot-starter)-.*\\.jar");

    /** A system that is compared. */
    interface Subject {

        String title();

        default List<Path> classPath() {
            return Children.CLASS_PATH;
        }
    }

    /** Those of the property {@code bench.systems}, such as {@code BARREL,BARREL@/jars/5}; all if it is empty. */
    static <S extends Enum<S> & Subject> List<Variant<S>> chosen(Class<S> type) {
        String names = System.getProperty("bench.systems", "");
        Stream<String> chosen =
                names.isEmpty() ? Stream.of(type.getEnumConstants()).map(Enum::name) : Stream.of(names.split(",", -1));
        List<Variant<S>> variants = chosen.map(name -> parse(name, type)).toList();
        if (variants.stream().map(Variant::title).distinct().count() < variants.size()) {
            throw new IllegalArgumentException("two columns would have the same title: " + names);
        }
        return variants;
    }

    private static <S extends Enum<S> & Subject> Variant<S> parse(String name, Class<S> type) {
        String[] parts = name.split("@", 2);
        S system = Enum.valueOf(type, parts[0]);
        Variant<S> variant = new Variant<>(system.title(), system, system.classPath());
        return parts.length == 1 ? variant : variant.withBuild(new File(parts[1]));
    }

    /** With the jars of that directory, whose core and starter take the place of this build's. */
    private Variant<S> withBuild(File directory) {
        File[] jars = directory.listFiles(file -> file.getName().endsWith(".jar"));
        if (jars == null
                || Stream.of(jars).filter(jar -> isReplaced(jar.toPath())).count() != 2) {
            throw new IllegalArgumentException("not a directory with one core jar and one starter jar: " + directory);
        }
        Stream<Path> others = classPath.stream().filter(entry -> !isReplaced(entry));
        return new Variant<>(
                title + ", " + directory.getName(),
                system,
                Stream.concat(Stream.of(jars).map(File::toPath), others).toList());
    }

    private static boolean isReplaced(Path entry) {
        return REPLACED.matcher(entry.getFileName().toString()).matches();
    }
}
