package io.barrel.p2p.backup;

import io.barrel.p2p.internal.base.InternalApi;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What an export has written. Immutable. */
public final class ExportResult {

    private final long lines;
    private final long skipped;
    private final @Nullable BackupFile file;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public ExportResult(long lines, long skipped, @Nullable BackupFile file) {
        this.lines = lines;
        this.skipped = skipped;
        this.file = file;
    }

    /** How many lines it wrote, not counting marks. */
    public long lines() {
        return lines;
    }

    /** How many entries have no line: jobs, values of {@code putEphemeral}, and entries of later versions. */
    public long skipped() {
        return skipped;
    }

    /** The file of {@link Backups#exportToFile}; empty for an export to a stream. */
    public Optional<BackupFile> file() {
        return Optional.ofNullable(file);
    }

    @Override
    public String toString() {
        return lines + " lines, " + skipped + " entries skipped";
    }
}
