package io.barrel.p2p.internal.client.backup;

import io.barrel.p2p.backup.BackupException;
import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.internal.base.text.LineReader;
import io.barrel.p2p.internal.protocol.replica.EntryFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first and the last line of an export, which prove that it is whole and say how old it is. Their first fields
 * sort before {@code map} and after {@code topic}, so they stay in place in a sorted file.
 */
final class ExportMarks {

    static final String FIELD = "barrel-p2p-export";

    private static final int FORMAT = 1;

    static final String BEGIN =
            new JsonLine().put(FIELD, "begin").put("format", FORMAT).toString();

    /** Finds a mark in a line that cannot be parsed, too. It matches no value, whose quotes are escaped. */
    private static final Pattern MARK = Pattern.compile("\"" + FIELD + "\"\\s*:");

    private static final String SNAPSHOT_AT = "snapshotAt";

    /** The time with which the version of a line begins. */
    private static final Pattern WRITTEN_AT = Pattern.compile("\"" + EntryFormat.VERSION + "\"\\s*:\\s*\"([^/\"]+)/");

    private static final int PEEK_BYTES = 4_096;

    private static final String FIX = ". Copy or export it again. To import a filtered or incomplete file on purpose,"
            + " remove its marks: grep -v '\"" + FIELD + "\":'";

    private ExportMarks() {}

    /** An unknown time is written as the earliest one, so that no line stands in for it. */
    static String end(long total, long snapshotAt) {
        return new JsonLine()
                .put("total", total)
                .putTime(SNAPSHOT_AT, Math.max(1, snapshotAt))
                .put(FIELD, "end")
                .toString();
    }

    /** Whether a text begins with a mark, also after a tool's messages, or ends within it. */
    static boolean isMarked(InputStream text) throws IOException {
        LineReader head = new LineReader(new ByteArrayInputStream(text.readNBytes(PEEK_BYTES)), PEEK_BYTES);
        String first = head.next();
        boolean cut = first != null && BEGIN.startsWith(first);
        for (String line = head.next(); line != null; line = head.next()) {
            if (line.contains(BEGIN)) {
                return true;
            }
            cut = false;
        }
        return cut || (first != null && MARK.matcher(first).find());
    }

    /**
     * Reads a text to its end, and throws {@link BackupException} unless it consists of whole exports.
     *
     * @return the time of the oldest export, in milliseconds since 1970; if a mark has none, as {@link #newestWrite}
     */
    static long verify(LineReader text, long now) throws IOException {
        long oldest = now;
        try {
            for (String first = text.next(); first != null; first = text.next()) {
                oldest = Math.min(oldest, verifyExport(first, text, now));
            }
            return oldest;
        } catch (IllegalArgumentException e) {
            throw refusal("line " + text.number() + " is not a valid mark. " + e.getMessage()
                    + ". If the file was cut short, copy or export it again.");
        }
    }

    private static long verifyExport(String first, LineReader text, long now) throws IOException {
        JsonLine begin = first.contains("{") ? JsonLine.parse(first) : new JsonLine();
        if (!begin.has(FIELD) || !begin.text(FIELD).equals("begin")) {
            throw refusal("line " + text.number() + " is outside the marks of an export" + FIX);
        }
        int format = begin.number("format", Integer.MAX_VALUE, 0);
        if (format != FORMAT) {
            throw refusal("the export has format " + format + ", and this node reads format " + FORMAT
                    + ". Import it on a node of the release that wrote it.");
        }
        long found = 0;
        long newest = 0;
        String line = text.next();
        for (; line != null && !MARK.matcher(line).find(); line = text.next()) {
            found++;
            newest = Math.max(newest, writtenAt(line, now));
        }
        JsonLine end = line == null ? null : JsonLine.parse(line);
        if (end == null || !end.text(FIELD).equals("end")) {
            throw refusal("the export is cut short at line " + text.number() + ", without its end mark" + FIX);
        }
        int total = end.number("total", Integer.MAX_VALUE, 0);
        if (total != found) {
            throw refusal("the end mark in line " + text.number() + " counts " + total + " entries, but the export has "
                    + found + FIX);
        }
        return end.has(SNAPSHOT_AT) ? end.time(SNAPSHOT_AT) : newest;
    }

    /** The earliest time at which a text can have been exported: that of its newest line. Reads it to its end. */
    static long newestWrite(LineReader text, long now) throws IOException {
        long newest = 0;
        for (String line = text.next(); line != null; line = text.next()) {
            newest = Math.max(newest, writtenAt(line, now));
        }
        return newest;
    }

    /** 0 if the line has no version, or one from the future. */
    private static long writtenAt(String line, long now) {
        Matcher version = WRITTEN_AT.matcher(line);
        try {
            Instant time = version.find() ? Instant.parse(version.group(1)) : Instant.EPOCH;
            return time.isBefore(Instant.EPOCH) || time.isAfter(Instant.ofEpochMilli(now)) ? 0 : time.toEpochMilli();
        } catch (DateTimeParseException e) {
            // The import refuses the line, and says why.
            return 0;
        }
    }

    private static BackupException refusal(String reason) {
        return new BackupException(BackupException.Reason.UNREADABLE_FILE, "Nothing was imported: " + reason);
    }
}
