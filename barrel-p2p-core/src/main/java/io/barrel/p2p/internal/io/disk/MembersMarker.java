package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.internal.base.error.FileProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The empty file {@code node.joined}: the node has other members, or had them when it ended. It names none, so that a
 * copy of the directory dials nobody. Blocks on the disk, and never fails.
 */
public record MembersMarker(Path path) {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.DataDirectory");

    /** The marker of a data directory. */
    public static MembersMarker in(Path directory) {
        return new MembersMarker(directory.resolve("node.joined"));
    }

    /** False if that cannot be determined. */
    public boolean exists() {
        return Files.isRegularFile(path);
    }

    /** Creates or deletes the file. */
    public void set(boolean hasMembers) {
        try {
            if (hasMembers && !exists()) {
                new SecureFiles().write(path, new byte[0]);
            } else if (!hasMembers && exists()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            log.atWarn()
                    .log(
                            hasMembers
                                    ? "{} cannot be written ({}), so after a restart this node may not wait for its members"
                                    : "{} cannot be deleted ({}), so after a restart this node may wait for members that are gone",
                            path,
                            FileProblem.of(e));
        }
    }
}
