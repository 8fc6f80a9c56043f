package io.barrel.p2p.internal.client.backup;

import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.backup.RefusedLine;
import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.internal.base.text.LineReader;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.protocol.replica.EntryFormat;
import io.barrel.p2p.internal.protocol.replica.ImportCommand;
import io.barrel.p2p.internal.protocol.replica.ImportCommand.Outcome;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.time.Clock;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Gives lines to a node in batches, and waits for the disk after each, which is its backpressure. Used once. */
final class Importer {

    /** The longest line: JSON may take six characters for each byte of the largest value. */
    private static final int MAX_LINE = 400_000;

    /** A batch is sent when it has this many entries or bytes, so that it occupies the loop only briefly. */
    private static final int BATCH_ENTRIES = 250;

    private static final int BATCH_BYTES = 128 << 10;

    /** How files that are not text begin, as {@link LineReader} decodes them. */
    private static final String SQLITE = "SQLite format 3";

    private static final Pattern GZIP_OR_ZIP = Pattern.compile("\\x1f.\\x08|PK\\x03\\x04");

    private final Supplier<BackupPort> node;
    private final ImportMode mode;
    private final Clock clock;
    private final Map<EntryFormat, Batch> batches = new LinkedHashMap<>();
    private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    private final NavigableMap<Long, RefusedLine> refusals = new TreeMap<>();
    private long expired;
    private long line;
    private long snapshotAt;
    private boolean verified;

    /** Entries of one replicated state, and the numbers of their lines. */
    private static final class Batch {
        final List<ReplicaEntry> entries = new ArrayList<>();
        final List<Long> lines = new ArrayList<>();
        int bytes;
    }

    /** @param node gives the node for each batch, or throws if it must not import any longer */
    Importer(Supplier<BackupPort> node, List<EntryFormat> formats, ImportMode mode, Clock clock) {
        this.node = node;
        this.mode = mode;
        this.clock = clock;
        formats.forEach(format -> batches.put(format, new Batch()));
    }

    /** Takes all lines of a file, or none if it begins with a mark and is not whole. */
    void add(FileChannel file) throws IOException {
        verified = ExportMarks.isMarked(Channels.newInputStream(file.position(0)));
        snapshotAt = verified
                ? ExportMarks.verify(lines(file), clock.millis())
                : ExportMarks.newestWrite(lines(file), clock.millis());
        add(lines(file));
    }

    private static LineReader lines(FileChannel file) throws IOException {
        return new LineReader(Channels.newInputStream(file.position(0)), MAX_LINE);
    }

    /** Takes the lines of a store file, or none if it is damaged and not known to be. */
    void add(BackupFile store) {
        List<EntryFormat> formats = List.copyOf(batches.keySet());
        Exporter check = new Exporter(formats, false, clock.millis(), next -> {});
        check.export(store);
        snapshotAt = check.snapshotAt();
        new Exporter(formats, false, clock.millis(), this::add).export(store);
    }

    private void add(LineReader reader) throws IOException {
        String first = reader.next();
        if (first == null) {
            refuse(1, "The file is empty: its download or copy failed, or there were no entries. Export it again");
        } else if (first.startsWith(SQLITE)) {
            refuse(1, "This is a backup, not an export: copy it into the store directory, and import it by file name");
        } else if (GZIP_OR_ZIP.matcher(first).lookingAt()) {
            refuse(1, "The file is compressed with gzip or zip: decompress it first");
        } else if (first.indexOf('\0') >= 0) {
            refuse(1, "The file is not text in UTF-8; it may be UTF-16. Save it as UTF-8");
        } else {
            for (String next = first; next != null; next = reader.next()) {
                line = reader.number();
                String json = next;
                addLine(() -> parse(json));
            }
        }
    }

    private static JsonLine parse(String json) {
        if (json.length() > MAX_LINE) {
            throw new IllegalArgumentException("It has more than " + MAX_LINE + " characters. Each entry needs its own"
                    + " line: use curl --data-binary, as -d removes line ends, and convert an array with jq -c '.[]'");
        }
        if (json.strip().equals("{")) {
            throw new IllegalArgumentException(
                    "The JSON is indented, but each entry needs one line: convert it with jq -c '.'");
        }
        return JsonLine.parse(json);
    }

    private void add(JsonLine next) {
        line++;
        addLine(() -> next);
    }

    private void addLine(Supplier<JsonLine> source) {
        EntryFormat format;
        ReplicaEntry entry;
        try {
            JsonLine next = source.get();
            if (next.has(ExportMarks.FIELD)) {
                if (!verified) {
                    refuse(
                            line,
                            "The file has this mark but does not begin with one, so it may be incomplete."
                                    + " Import the export as it was written, or remove its marks");
                }
                return;
            }
            format = batches.keySet().stream()
                    .filter(one -> next.has(one.field()))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("It has neither \"map\" nor \"topic\""));
            entry = format.read(next, clock.millis());
        } catch (IllegalArgumentException e) {
            refuse(line, String.valueOf(e.getMessage()));
            return;
        }
        if (entry == null) {
            expired++;
        } else if (entry.version().isEmpty() && mode != ImportMode.OVERWRITE) {
            refuse(line, "It has no \"version\"; import it with overwrite");
        } else {
            Batch batch = batches.computeIfAbsent(format, key -> new Batch());
            batch.entries.add(entry);
            batch.lines.add(line);
            batch.bytes += entry.bytes();
            if (batch.entries.size() >= BATCH_ENTRIES || batch.bytes >= BATCH_BYTES) {
                flush();
            }
        }
    }

    private void refuse(long number, String reason) {
        counts.merge(Outcome.REFUSED, 1L, Long::sum);
        refusals.put(number, new RefusedLine(number, LogSafeText.of(reason)));
        if (refusals.size() > ImportResult.MAX_REFUSALS) {
            refusals.pollLastEntry();
        }
    }

    /** Imports the lines that wait, and returns when they are on disk. */
    void flush() {
        BackupPort port = node.get();
        batches.replaceAll((format, batch) -> {
            if (!batch.entries.isEmpty()) {
                ImportCommand command = new ImportCommand(
                        format,
                        batch.entries,
                        mode == ImportMode.OVERWRITE,
                        mode == ImportMode.KEEP_VERSIONS ? snapshotAt : Long.MAX_VALUE);
                BackupCalls.execute(port, command);
                count(command.results(), batch.lines);
            }
            return new Batch();
        });
        BackupCalls.awaitStored(port);
    }

    private void count(List<ImportCommand.Result> results, List<Long> lines) {
        for (int i = 0; i < results.size(); i++) {
            ImportCommand.Result result = results.get(i);
            if (result.outcome() == Outcome.REFUSED) {
                refuse(lines.get(i), result.reason());
            } else {
                counts.merge(result.outcome(), 1L, Long::sum);
            }
        }
    }

    /** What has become of the lines until now. */
    ImportResult result() {
        return new ImportResult(
                counts.getOrDefault(Outcome.IMPORTED, 0L),
                counts.getOrDefault(Outcome.UNCHANGED, 0L),
                counts.getOrDefault(Outcome.SUPERSEDED, 0L),
                expired,
                counts.getOrDefault(Outcome.OUTDATED, 0L),
                counts.getOrDefault(Outcome.REFUSED, 0L),
                List.copyOf(refusals.values()));
    }
}
