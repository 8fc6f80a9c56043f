package io.barrel.p2p.internal.io.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The empty file {@code node.served}: a node has been ready with this data directory. Blocks on the disk. */
public record ServedMarker(Path path) {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.DataDirectory");

    /** The marker of a data directory. */
    public static ServedMarker in(Path directory) {
        return new ServedMarker(directory.resolve("node.served"));
    }

    public boolean exists() {
        return Files.exists(path);
    }

    /** Deletes the file if it exists. */
    public void delete() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            log.atWarn()
                    .setCause(e)
                    .log("{} cannot be deleted, so after a restart this node counts as one with data", path);
        }
    }

    /** Creates the file if it is missing. */
    public void write() {
        try {
            if (!exists()) {
                new SecureFiles().write(path, new byte[0]);
            }
        } catch (IOException e) {
            log.atWarn()
                    .setCause(e)
                    .log("{} cannot be written, so after a restart this node waits as long as an empty one", path);
        }
    }
}
