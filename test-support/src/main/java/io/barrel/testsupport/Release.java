package io.barrel.testsupport;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** The jars of the last release, which {@code src/released/keep} has kept, and the data that each release wrote. */
public final class Release {

    private Release() {}

    /**
     * Unpacks the last release's {@code core} or {@code starter} into a directory, unless it is there already, and
     * returns the jar.
     */
    public static Path unpackJar(String module, Path directory) throws IOException {
        Path unpacked = Files.createDirectories(directory).resolve("released-" + module + ".jar");
        if (!Files.exists(unpacked)) {
            try (InputStream jar =
                    new GZIPInputStream(Files.newInputStream(Path.of("../src/released", module + ".jar.gz")))) {
                Files.copy(jar, unpacked);
            }
        }
        return unpacked;
    }

    /**
     * The class path of this process, with modules of the last release in the place of today's.
     *
     * @param directory where their jars are unpacked
     * @param modules any class of today for each module's name
     */
    public static String classPath(Path directory, Map<String, Class<?>> modules) throws IOException {
        List<Path> entries =
                new ArrayList<>(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(Path::of)
                        .toList());
        for (Map.Entry<String, Class<?>> module : modules.entrySet()) {
            Path today = location(module.getValue());
            int times = Collections.frequency(entries, today);
            if (times != 1) {
                throw new IllegalStateException(today + " is " + times + " times on the class path");
            }
            entries.set(entries.indexOf(today), unpackJar(module.getKey(), directory));
        }
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static Path location(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Unpacks the data directories, backups and exports that the module under test keeps of a release. */
    public static void unpackData(String commit, Path directory) throws IOException {
        try (InputStream file = Release.class.getResourceAsStream("/released/data-" + commit + ".zip");
                ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                    FileModes.setMode(path, "rwx------");
                } else {
                    Files.copy(zip, path);
                    FileModes.setMode(path, "rw-------");
                }
            }
        }
    }
}
