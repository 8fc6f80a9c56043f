package io.barrel.p2p.spring.boot.actuate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.ImportResult;
import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** The files beside the store, by name. */
record StoreDescriptor(List<StoreFile> files, int total) implements OperationResponseBody {

    private static final int MAX_LISTED = 1_000;

    static StoreDescriptor of(List<BackupFile> files) {
        return new StoreDescriptor(
                files.stream()
                        .limit(MAX_LISTED)
                        .map(file -> new StoreFile(file.name(), file.bytes(), file.modified()))
                        .toList(),
                files.size());
    }

    record StoreFile(String file, long bytes, Instant modified) {}

    record Backup(String file, String path, long bytes) implements OperationResponseBody {}

    record Export(String file, String path, long bytes, long lines, long skipped) implements OperationResponseBody {}

    /** The counts of an import. It has an error and a reason if an operator has to look at some of its lines. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Import(
            long imported,
            long unchanged,
            long superseded,
            long expired,
            long outdated,
            long refused,
            List<Refusal> refusals,
            @Nullable String error,
            @Nullable String reason)
            implements OperationResponseBody {

        /** Unprocessable Content. */
        static final int INCOMPLETE = 422;

        static Import of(ImportResult result) {
            StringJoiner reason = new StringJoiner(" ");
            if (result.outdated() > 0) {
                reason.add("The outdated lines were skipped, because they may have been removed since the file was"
                        + " written. To bring them back, repeat the import with includeOutdated=true.");
            }
            if (result.refused() > 0) {
                reason.add("Correct the lines that 'refusals' lists, and import them.");
            }
            boolean complete = reason.length() == 0;
            return new Import(
                    result.imported(),
                    result.unchanged(),
                    result.superseded(),
                    result.expired(),
                    result.outdated(),
                    result.refused(),
                    result.refusals().stream()
                            .map(line -> new Refusal(line.line(), line.reason()))
                            .toList(),
                    complete ? null : "incomplete_import",
                    complete ? null : reason.toString());
        }
    }

    record Refusal(long line, String reason) {}
}
