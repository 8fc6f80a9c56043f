package io.barrel.p2p.store;

import io.barrel.p2p.disk.SecureFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

/** Writes a database under a temporary name and then renames it, so that a file with its final name is complete. */
final class StagedFile {

    private static final String NAME = "staged.db" + SecureFiles.TEMPORARY;

    private StagedFile() {}

    /** Fills an empty file, and waits until that is on disk. */
    @FunctionalInterface
    interface Content {
        void writeTo(Path staged) throws IOException, SQLException;
    }

    /** Creates or replaces a file, with mode 0600. Durable on return. One at a time in a directory. */
    static void write(SecureFiles files, Path to, Content content) throws IOException, SQLException {
        Path staged = to.resolveSibling(NAME);
        try {
            files.stage(staged, new byte[0]);
            content.writeTo(staged);
            files.rename(staged, to);
        } finally {
            files.delete(staged);
        }
        files.forceDirectory(to);
    }
}
