package io.barrel.p2p.internal.io.address;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads the text files in which the Linux kernel describes this host's network. Other systems have none, and the result
 * is empty there.
 */
final class KernelFiles {

    /** Several thousand lines: a router may have a million routes, but a host has a few. */
    private static final int MAX_BYTES = 1 << 20;

    private KernelFiles() {}

    /** The lines of such a file, as far as {@link #MAX_BYTES}; none if it is not there or may not be read. */
    static List<String> lines(String file) {
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            return new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII)
                    .lines()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
