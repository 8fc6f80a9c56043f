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

/** A release that the build is tested against, with the data that it wrote. */
public enum Release {
    V_99BA390("99ba390"),
    V_E3651F1("e3651f1"),
    V_1538250("1538250"),
    V_3BBCB1F("3bbcb1f"),
    V_673E330("673e330"),
    V_43D6D32("43d6d32"),
    V_A748A56("a748a56"),
    V_D4555CD("d4555cd");

    /** The only one whose nodes can be in a cluster with current ones, and whose core and starter are kept. */
    public static final Release PREVIOUS = V_D4555CD;

    /** What the previous release needs beside today's libraries. The core's build puts it there. */
    public static final Path BOUNCY_CASTLE =
            Path.of("../barrel-p2p-core/target/shaded/bcprov.jar").toAbsolutePath();

    private final String id;

    Release(String id) {
        this.id = id;
    }

    /** The name that its files have. */
    public String id() {
        return id;
    }

    /**
     * Unpacks its {@code core} or {@code starter} into a directory, unless it is there already, and returns the jar.
     */
    public Path unpackJar(String module, Path directory) throws IOException {
        Path unpacked = Files.createDirectories(directory).resolve(module + "-" + id + ".jar");
        if (!Files.exists(unpacked)) {
            try (InputStream jar =
                    new GZIPInputStream(Files.newInputStream(Path.of("../src/released", id, module + ".jar.gz")))) {
                Files.copy(jar, unpacked);
            }
        }
        return unpacked;
    }

    /**
     * The class path of this process, with modules of the release in the place of today's, and with its libraries.
     *
     * @param directory where their jars are unpacked
     * @param modules any class of today for each module's name
     */
    public String classPath(Path directory, Map<String, Class<?>> modules) throws IOException {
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
        entries.add(BOUNCY_CASTLE);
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

    /** Unpacks the data directories, backups and exports that the module under test keeps of it. */
    public void unpackData(Path directory) throws IOException {
        try (InputStream file = Release.class.getResourceAsStream("/released/data-" + id + ".zip");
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
