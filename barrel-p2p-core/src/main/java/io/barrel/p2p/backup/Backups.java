package io.barrel.p2p.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/**
 * Backups of the store of a node, and export and import of maps and reminders as JSON Lines. The same instance across
 * restarts. Any thread may call it; methods block until they are done, and use little heap whatever the size of the
 * data. One backup, one export and one import can run at a time.
 *
 * <p>Files are in the directory {@code store} of the data directory, and are given by name, never by path. Methods
 * throw {@link BackupException} if they refuse, {@link io.barrel.p2p.store.StoreException} if the disk cannot be
 * written, and {@link IllegalStateException} if they need the node and it is not running or stops meanwhile.
 */
public interface Backups {

    /** How many backups, and how many exports, the directory holds at most. None is ever deleted to make room. */
    int MAX_FILES = 10;

    /**
     * Writes a consistent copy of the store to a new file {@code backup-<time>.db}. It has every change that this node
     * had made or received before the call. Writes on this node wait for their acknowledgement while the copy is made.
     * The node must be synchronized. One that has reached no seed node, is isolated or has left refuses if it is
     * empty, and otherwise calls the file {@code backup-<time>-partial.db}.
     */
    BackupFile backup();

    /**
     * As {@link #backup}, but also on a node that is not synchronized, to rescue what it has. Such a copy may lack
     * entries of the cluster, and is called {@code backup-<time>-partial.db}.
     */
    BackupFile forceBackup();

    /**
     * The files that can be exported, imported and deleted, sorted by name: those whose names end in {@code .db} or
     * {@code .jsonl}, except the store itself. The node need not run.
     *
     * @throws java.io.UncheckedIOException if the directory cannot be read
     */
    List<BackupFile> files();

    /**
     * Deletes one of the {@link #files}. The node need not run.
     *
     * @throws java.io.UncheckedIOException if it cannot be deleted
     */
    void delete(String file);

    /**
     * Writes maps and reminders as JSON Lines in ASCII, as they are at one moment. The node must be synchronized,
     * unless the options name a file; then it need not run.
     *
     * @param to is flushed, and not closed
     * @throws IOException if the stream cannot be written
     */
    ExportResult export(ExportOptions options, OutputStream to) throws IOException;

    /** As {@link #export}, to a new file {@code export-<time>.jsonl} with mode 0600, which is on disk on return. */
    ExportResult exportToFile(ExportOptions options);

    /**
     * Imports JSON Lines, and returns when the entries are on the disk of this node; they are broadcast to the others.
     * The node must be synchronized. A line that is skipped or refused does not stop the others, so check
     * {@link ImportResult#outdated} and {@link ImportResult#refused}. An import is not atomic:
     * after a failure the lines before it stay imported, and it can be repeated.
     *
     * <p>The lines are first copied to a temporary file beside the store. If they begin with a {@linkplain
     * ExportOptions#marks mark} and are not whole, nothing is imported, and {@link BackupException} is thrown.
     *
     * @param lines UTF-8, with or without a byte order mark; not closed
     * @throws IOException if the stream cannot be read
     */
    ImportResult importLines(InputStream lines, ImportMode mode) throws IOException;

    /**
     * As {@link #importLines}, for one of the {@link #files}. A {@code .db} file gives the lines of its export with
     * {@link ExportOptions#DEFAULT}.
     */
    ImportResult importFile(String file, ImportMode mode);
}
