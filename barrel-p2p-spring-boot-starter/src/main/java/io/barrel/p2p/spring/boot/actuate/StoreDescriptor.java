package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.ImportResult;
import java.time.Instant;
import java.util.List;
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

    record Import(long imported, long unchanged, long superseded, long expired, long refused, List<Refusal> refusals)
            implements OperationResponseBody {

        static Import of(ImportResult result) {
            return new Import(
                    result.imported(),
                    result.unchanged(),
                    result.superseded(),
                    result.expired(),
                    result.refused(),
                    result.refusals().stream()
                            .map(line -> new Refusal(line.line(), line.reason()))
                            .toList());
        }
    }

    record Refusal(long line, String reason) {}
}
