package io.barrel.p2p.internal.client.backup;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.backup.BackupException.Reason;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.ExportResult;
import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.internal.io.storage.StoreFiles;
import io.barrel.p2p.internal.protocol.replica.EntryFormat;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SnapshotCommand;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Turns the entries of a node or a file into lines, one at a time. Used once.
 *
 * <p>Lines are flat JSON objects that the core writes itself, so programs without Spring or Jackson can export too.
 */
final class Exporter {

    private final List<EntryFormat> formats;
    private final boolean removals;
    private final long now;
    private final Consumer<JsonLine> to;
    private long lines;
    private long skipped;
    private long snapshotAt = Long.MAX_VALUE;

    /** @param now the time at which values count as expired, in milliseconds since 1970 */
    Exporter(List<EntryFormat> formats, boolean removals, long now, Consumer<JsonLine> to) {
        this.formats = formats;
        this.removals = removals;
        this.now = now;
        this.to = to;
    }

    /** Exports what a node holds, by state and key. */
    void export(BackupPort node) {
        snapshotAt = node.isPartitioned() ? 0 : now;
        List<SnapshotCommand> snapshots = formats.stream()
                .map(format -> new SnapshotCommand(format.stateName(), removals))
                .toList();
        snapshots.forEach(snapshot -> BackupCalls.execute(node, snapshot));
        for (SnapshotCommand snapshot : snapshots) {
            snapshotAt = Math.min(snapshotAt, snapshot.time(now));
            snapshot.entries()
                    .sort(Comparator.comparing(ReplicaEntry::key, ByteString.unsignedLexicographicalComparator()));
            // Releases each entry when it is written: the node may have replaced it.
            Deque<ReplicaEntry> left = new ArrayDeque<>(snapshot.entries());
            snapshot.entries().clear();
            while (!left.isEmpty()) {
                export(snapshot.stateName(), left.remove());
            }
        }
    }

    /** Exports what can be read of a file; fails afterwards if it is damaged and not known to be. */
    void export(BackupFile file) {
        if (!file.name().endsWith(BackupDirectory.STORE)) {
            throw new BackupException(
                    Reason.UNKNOWN_FILE, file.name() + " is an export already. Only a .db file can be exported.");
        }
        if (!read(file) && !file.name().startsWith("damaged-")) {
            throw new BackupException(
                    Reason.UNREADABLE_FILE,
                    file.name() + " is damaged or is not a store; "
                            + (lines == 0
                                    ? "no entry could be read. Use another backup."
                                    : lines + " entries could be read. To use these, rename it to damaged-"
                                            + file.name() + "."));
        }
    }

    private boolean read(BackupFile file) {
        try {
            return StoreFiles.read(file.path(), this::export);
        } catch (IOException e) {
            throw new BackupException(file, e);
        }
    }

    private void export(String stateName, ReplicaEntry entry) {
        if (entry.key().isEmpty()) {
            // Metadata of the replicated state itself.
            snapshotAt = Math.min(snapshotAt, SnapshotCommand.timeOf(entry));
            return;
        }
        JsonLine line = null;
        for (EntryFormat format : formats) {
            if (format.stateName().equals(stateName)) {
                line = format.write(entry, now);
            }
        }
        if (line == null) {
            skipped++;
        } else if (removals || !(line.has(EntryFormat.REMOVED) || line.has(EntryFormat.CLEARED))) {
            to.accept(line);
            lines++;
        }
    }

    /** Until when the source followed its cluster, in milliseconds since 1970; 0 if that is unknown. */
    long snapshotAt() {
        return snapshotAt == Long.MAX_VALUE ? 0 : snapshotAt;
    }

    ExportResult result() {
        return new ExportResult(lines, skipped, null);
    }
}
