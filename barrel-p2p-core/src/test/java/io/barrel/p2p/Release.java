package io.barrel.p2p;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A release that the build is tested against, with the data directories that it wrote. */
enum Release {
    V_99BA390("99ba390"),
    V_E3651F1("e3651f1"),
    V_1538250("1538250"),
    V_3BBCB1F("3bbcb1f");

    /** The only one whose nodes can be in a cluster with current ones, and whose core is kept. */
    static final Release PREVIOUS = V_3BBCB1F;

    private final String id;

    Release(String id) {
        this.id = id;
    }

    /** Unpacks its core into a directory, unless it is there already, and returns the jar. */
    Path unpackCore(Path directory) throws IOException {
        Path core = Files.createDirectories(directory).resolve("core-" + id + ".jar");
        if (!Files.exists(core)) {
            try (InputStream jar =
                    new GZIPInputStream(Files.newInputStream(Path.of("../src/released", id, "core.jar.gz")))) {
                Files.copy(jar, core);
            }
        }
        return core;
    }

    /** Unpacks {@code n1/data}, {@code n2/data} and {@code n3/data} into a directory, and any backup and exports. */
    void unpackData(Path directory) throws IOException {
        try (InputStream file = Release.class.getResourceAsStream("/released/data-" + id + ".zip");
                ZipInputStream zip = new ZipInputStream(Objects.requireNonNull(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(path);
                    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
                } else {
                    Files.copy(zip, path);
                    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
                }
            }
        }
    }
}
