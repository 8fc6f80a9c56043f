package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.node.EntryChange;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Iterator;

/** Writes a database under a temporary name and then renames it, so that a file with its final name is complete. */
final class StagedFile {

    private static final String NAME = "staged.db" + SecureFiles.TEMPORARY;

    private StagedFile() {}

    /** Fills an empty file, and waits until that is on disk. */
    @FunctionalInterface
    interface Content {
        void writeTo(Path staged) throws IOException, SQLException;
    }

    /** A store with these entries. */
    static Content store(String software, Iterator<EntryChange> entries) {
        return staged -> {
            try (SqliteDatabase database = SqliteDatabase.openStaged(staged)) {
                database.create(software);
                database.write(entries);
            }
        };
    }

    /** Deletes what a crash has left in a directory. */
    static void clean(SecureFiles files, Path directory) throws IOException {
        files.delete(directory.resolve(NAME));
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
