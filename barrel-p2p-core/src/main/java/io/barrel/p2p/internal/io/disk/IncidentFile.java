package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code database.incidents}: what a node has lost or set aside because of its database, one line each. An operator
 * acknowledges them by deleting the file. Its methods block on the disk. Any thread may call them; the monitor of the
 * class lets one thread add a line at a time.
 */
public record IncidentFile(Path path) {

    private static final int MAX_LINES = 16;
    private static final int MAX_BYTES = 256 << 10;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.store.SharedStore");

    /** The incident file of a data directory. */
    public static IncidentFile in(Path directory) {
        return new IncidentFile(directory.resolve("database.incidents").toAbsolutePath());
    }

    /** The lines, the latest first. */
    public List<String> read() {
        try {
            return Files.notExists(path)
                    ? List.of()
                    : new String(SecureFiles.readBounded(path, MAX_BYTES), StandardCharsets.UTF_8)
                            .lines()
                            .filter(line -> !line.isBlank())
                            .toList();
        } catch (IOException | MalformedInputException e) {
            return List.of(path + " cannot be read: " + e);
        }
    }

    /** Keeps an incident among the last {@value #MAX_LINES}. */
    public void add(String incident) {
        synchronized (IncidentFile.class) {
            String text = Stream.concat(Stream.of(incident), read().stream())
                    .limit(MAX_LINES)
                    .collect(Collectors.joining("\n", "", "\n"));
            try {
                new SecureFiles().write(path, text.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                log.atError().setCause(e).log("{} cannot be written, so only the log shows this: {}", path, incident);
            }
        }
    }
}
