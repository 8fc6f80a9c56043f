package io.barrel.p2p.test.evidence;

import java.nio.file.Path;

/** Where evidence is kept: {@code benchmarks/evidence} of the repository, or {@code -Devidence.dir}. */
public final class EvidenceDirectory {

    private EvidenceDirectory() {}

    public static Path named(String name) {
        String module = System.getProperty("basedir", ".");
        return Path.of(System.getProperty("evidence.dir", module + "/../benchmarks/evidence"))
                .resolve(name)
                .normalize();
    }
}
