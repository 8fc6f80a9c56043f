package io.barrel.p2p.internal.client.backup;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.backup.BackupException.Reason;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ExportResult;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.client.map.MapLines;
import io.barrel.p2p.internal.client.map.MapsClient;
import io.barrel.p2p.internal.client.schedule.ReminderLines;
import io.barrel.p2p.internal.client.schedule.RemindersClient;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.io.storage.StoreFiles;
import io.barrel.p2p.internal.protocol.replica.EntryFormat;
import io.barrel.p2p.store.Synchronization;
import java.io.BufferedWriter;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Implements {@link Backups}, across restarts of the node.
 *
 * <p>Any thread may call it, and the work is done on that thread. Backups, exports and imports each have a lock, and a
 * call fails if another thread holds it.
 */
public final class BackupsClient implements Backups {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.backup.BackupsClient");

    private final Supplier<Optional<? extends BackupPort>> running;
    private final Supplier<List<EntryFormat>> formats;
    private final Synchronization synchronization;
    private final NotRunning notRunning;
    private final Clock clock;
    private final BackupDirectory directory;
    private final SecureFiles files = new SecureFiles();
    private final ReentrantLock backingUp = new ReentrantLock();
    private final ReentrantLock exporting = new ReentrantLock();
    private final ReentrantLock importing = new ReentrantLock();

    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException;
    }

    @FunctionalInterface
    private interface Source {
        void addTo(Importer importer) throws IOException;
    }

    /** Creates a client without touching a file. */
    public BackupsClient(
            Supplier<Optional<? extends BackupPort>> running,
            MapsClient maps,
            RemindersClient reminders,
            Synchronization synchronization,
            NotRunning notRunning,
            Path dataDirectory,
            Clock clock) {
        this.running = running;
        this.formats = () -> List.of(new MapLines(maps), new ReminderLines(reminders));
        this.synchronization = synchronization;
        this.notRunning = notRunning;
        this.clock = clock;
        this.directory = new BackupDirectory(dataDirectory.resolve(SqliteStore.DIRECTORY), clock);
    }

    private BackupPort node(String what) {
        return running.get().orElseThrow(() -> new IllegalStateException(notRunning.message(what)));
    }

    private BackupPort synchronizedNode(String what) {
        BackupPort node = node(what);
        if (!synchronization.status().isSynchronized()) {
            throw notSynchronized(what, "is not synchronized");
        }
        return node;
    }

    /** A node that is cut off from its cluster counts as synchronized. If it has entries, it may be the last one. */
    private BackupPort sourceNode(String what) {
        BackupPort node = node(what).isDisplaced() ? node(what) : synchronizedNode(what);
        if (node.isPartitioned()) {
            Exporter counter = new Exporter(formats.get(), false, clock.millis(), line -> {});
            counter.export(node);
            if (counter.result().lines() == 0) {
                throw notSynchronized(what, "is cut off from its seed nodes and peers, and is empty");
            }
            log.atWarn().log("Asked to {}, but this node is cut off: the file lacks what only others have", what);
        }
        return node;
    }

    private static BackupException notSynchronized(String what, String why) {
        return new BackupException(
                Reason.NOT_SYNCHRONIZED,
                "Cannot " + what + ": this node " + why + ", so it may lack entries of the cluster. Wait until it has"
                        + " them, or use another node. To rescue what it has, write a backup with force.");
    }

    private static <T> T exclusively(ReentrantLock lock, String what, Work<T> work) throws IOException {
        if (!lock.tryLock()) {
            throw new BackupException(Reason.BUSY, "Another " + what + " is running on this node. Wait until it ends.");
        }
        try {
            return work.run();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public BackupFile backup() {
        return backup(sourceNode("write a backup"));
    }

    @Override
    public BackupFile forceBackup() {
        return backup(node("write a backup"));
    }

    private BackupFile backup(BackupPort node) {
        String suffix = synchronization.status().isSynchronized() && !node.isPartitioned() ? "" : "-partial";
        try {
            return exclusively(backingUp, "backup", () -> {
                Path to = directory.next("backup-", suffix + BackupDirectory.STORE);
                BackupCalls.awaitDisk(node);
                node.backup(to);
                BackupFile file = BackupDirectory.describe(to);
                log.atInfo().addKeyValue("filePath", to).log("Wrote the backup {}", file);
                return file;
            });
        } catch (IOException e) {
            throw BackupDirectory.failure("The backup cannot be read", e);
        }
    }

    @Override
    public List<BackupFile> files() {
        return List.copyOf(directory.list());
    }

    @Override
    public void delete(String file) {
        directory.delete(file);
    }

    @Override
    public ExportResult export(ExportOptions options, OutputStream to) throws IOException {
        return exclusively(exporting, "export", () -> {
            Writer text = new BufferedWriter(new OutputStreamWriter(to, StandardCharsets.UTF_8));
            Exporter exporter =
                    new Exporter(formats.get(), options.removals(), clock.millis(), line -> write(line + "\n", text));
            BackupFile from = options.file().map(directory::find).orElse(null);
            if (options.marks()) {
                text.write(ExportMarks.BEGIN + "\n");
            }
            try {
                if (from == null) {
                    exporter.export(sourceNode("export"));
                } else {
                    exporter.export(from);
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
            if (options.marks()) {
                text.write(ExportMarks.end(exporter.result().lines(), exporter.snapshotAt()) + "\n");
            }
            text.flush();
            log.atInfo().log("Exported {}: {}", options.file().orElse("maps and reminders"), exporter.result());
            return exporter.result();
        });
    }

    private static void write(String line, Writer to) {
        try {
            to.write(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public ExportResult exportToFile(ExportOptions options) {
        try {
            return exclusively(
                    exporting, "export", () -> export(options, directory.next("export-", BackupDirectory.LINES)));
        } catch (IOException e) {
            throw BackupDirectory.failure("The export failed", e);
        }
    }

    /** Writes under a temporary name, so that a file with its final name is complete. */
    private ExportResult export(ExportOptions options, Path to) throws IOException {
        Path staged = to.resolveSibling("export" + SecureFiles.TEMPORARY);
        try {
            files.stage(staged, new byte[0]);
            ExportResult result;
            try (FileOutputStream out = new FileOutputStream(staged.toFile())) {
                result = export(options, out);
                out.getFD().sync();
            }
            files.rename(staged, to);
            files.forceDirectory(to);
            return new ExportResult(result.lines(), result.skipped(), BackupDirectory.describe(to));
        } catch (IOException e) {
            throw StoreFiles.failure(to, e);
        } finally {
            files.delete(staged);
        }
    }

    @Override
    public ImportResult importLines(InputStream lines, ImportMode mode) throws IOException {
        return importFrom("lines", mode, importer -> {
            try (FileChannel copy = directory.openSpool()) {
                directory.spool(lines, copy);
                importer.add(copy);
            }
        });
    }

    @Override
    public ImportResult importFile(String name, ImportMode mode) {
        BackupFile file = directory.find(name);
        try {
            if (name.endsWith(BackupDirectory.LINES)) {
                try (FileChannel lines = FileChannel.open(file.path())) {
                    return importFrom(name, mode, importer -> importer.add(lines));
                }
            }
            // Such a file has only entries that the cluster lacks, so whoever imports it asks for them.
            boolean asksForAll = mode == ImportMode.KEEP_VERSIONS && name.startsWith(StoreFiles.SET_ASIDE);
            return importFrom(name, asksForAll ? ImportMode.INCLUDE_OUTDATED : mode, importer -> importer.add(file));
        } catch (IOException e) {
            throw new BackupException(file, e);
        }
    }

    private ImportResult importFrom(String what, ImportMode mode, Source source) throws IOException {
        return exclusively(importing, "import", () -> {
            synchronizedNode("import");
            Importer importer = new Importer(() -> synchronizedNode("continue the import"), formats.get(), mode, clock);
            try {
                source.addTo(importer);
                importer.flush();
            } catch (IOException | RuntimeException e) {
                log.atWarn()
                        .log(
                                "The import of {} ended early, after {}. These lines stay imported; fix the cause and"
                                        + " repeat it: {}",
                                what,
                                importer.result(),
                                e.toString());
                throw e;
            }
            ImportResult result = importer.result();
            log.atLevel(result.outdated() + result.refused() == 0 ? Level.INFO : Level.WARN)
                    .log("Import of {}: {}", what, result);
            return result;
        });
    }
}
