package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.whileRunning;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ExportResult;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.backup.ImportResult;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationCall;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.core.io.InputStreamSource;
import org.springframework.util.StringUtils;

/** Backup, export and import. An export is an operation, not a read, because it shows values. */
@RegisterReflectionForBinding({
    StoreDescriptor.class,
    StoreDescriptor.Backup.class,
    StoreDescriptor.Export.class,
    StoreDescriptor.Import.class
})
final class BackupContributor implements EndpointContributor {

    private static final String FILE = "file";
    private static final String FORCE = "force";
    private static final String INCLUDE_OUTDATED = "includeOutdated";
    private static final String LINES = "lines";
    private static final String MARKS = "marks";
    private static final String OVERWRITE = "overwrite";
    private static final String REMOVALS = "removals";
    private static final String SAVE = "save";

    private final BarrelP2p node;
    private final Backups backups;
    private final Uploads uploads;
    private final OperationAudit audit;

    BackupContributor(BarrelP2p node, Backups backups, Uploads uploads, OperationAudit audit) {
        this.node = node;
        this.backups = backups;
        this.uploads = uploads;
        this.audit = audit;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.section("store", () -> StoreDescriptor.of(backups.files()));
        endpoint.operation("store/backup", "backup", this::backup);
        endpoint.jmxVariant("backup", "backupWithOptions", FORCE);
        endpoint.operation("store/export", "exportEntries", this::export, FILE, REMOVALS);
        endpoint.jmxVariant("exportEntries", "exportWithOptions", FILE, REMOVALS, MARKS);
        endpoint.operation(Uploads.PATH, "importEntries", this::importEntries, FILE, LINES, OVERWRITE);
        endpoint.jmxVariant("importEntries", "importWithOptions", FILE, LINES, OVERWRITE, INCLUDE_OUTDATED);
        endpoint.removal("store/{file}", "deleteFile", file -> {
            backups.delete(file);
            audit.record("P2P_STORE_FILE_DELETED", Map.of(FILE, file));
        });
    }

    private StoreDescriptor.Backup backup(OperationCall call) {
        call.allow(FORCE);
        BackupFile file = whileRunning(node, call.flag(FORCE) ? backups::forceBackup : backups::backup);
        audit.record("P2P_STORE_BACKED_UP", Map.of(FILE, file.name()));
        return new StoreDescriptor.Backup(file.name(), path(file), file.bytes());
    }

    private static String path(BackupFile file) {
        return file.path().toAbsolutePath().toString();
    }

    /** A download is spooled to a file, so a failure gets a status and a slow client holds no entries in memory. */
    private OperationResponseBody export(OperationCall call) {
        call.allow(FILE, REMOVALS, MARKS, SAVE);
        String from = given(call, FILE);
        boolean save = call.flag(SAVE) || !call.isOverHttp();
        ExportOptions options = ExportOptions.builder()
                .file(from)
                .removals(call.flag(REMOVALS))
                .marks(given(call, MARKS) == null || call.flag(MARKS))
                .build();
        ExportResult result =
                from == null ? whileRunning(node, () -> backups.exportToFile(options)) : backups.exportToFile(options);
        BackupFile file = result.file().orElseThrow();
        audit.record(
                "P2P_ENTRIES_EXPORTED",
                Map.of(
                        "from",
                        from == null ? "node" : from,
                        "to",
                        save ? file.name() : "download",
                        LINES,
                        Long.toString(result.lines())));
        if (save) {
            return new StoreDescriptor.Export(file.name(), path(file), file.bytes(), result.lines(), result.skipped());
        }
        try {
            return new Download(Files.newInputStream(file.path(), StandardOpenOption.DELETE_ON_CLOSE), file.bytes());
        } catch (IOException e) {
            throw P2pOperationException.unavailable("io_error", file.name() + " cannot be read: " + e + ".");
        }
    }

    /** JMX consoles send an empty string for an omitted parameter. */
    private static @Nullable String given(OperationCall call, String parameter) {
        String value = call.optional(parameter);
        return StringUtils.hasText(value) ? value : null;
    }

    private StoreDescriptor.Import importEntries(OperationCall call) {
        call.allow(FILE, LINES, Uploads.PARAMETER, OVERWRITE, INCLUDE_OUTDATED);
        if (Stream.of(FILE, LINES, Uploads.PARAMETER)
                        .filter(parameter -> given(call, parameter) != null)
                        .count()
                != 1) {
            throw P2pOperationException.badRequest(
                    "missing_parameter",
                    "Send either the lines as the body, with Content-Type: application/x-ndjson, or a JSON object with"
                            + " one of 'file' and 'lines'.");
        }
        boolean overwrite = call.flag(OVERWRITE);
        boolean includeOutdated = call.flag(INCLUDE_OUTDATED);
        ImportMode keeping = includeOutdated ? ImportMode.INCLUDE_OUTDATED : ImportMode.KEEP_VERSIONS;
        Map<String, String> audited = new LinkedHashMap<>();
        audited.put("from", P2pOperationException.sanitize(Objects.requireNonNullElse(given(call, FILE), "request")));
        audited.put(OVERWRITE, Boolean.toString(overwrite));
        audited.put(INCLUDE_OUTDATED, Boolean.toString(includeOutdated));
        audited.put("result", "failed");
        try {
            ImportResult result =
                    whileRunning(node, () -> importEntries(call, overwrite ? ImportMode.OVERWRITE : keeping));
            audited.put("result", result.toString());
            return StoreDescriptor.Import.of(result);
        } finally {
            // An import that fails may have changed entries.
            audit.record("P2P_ENTRIES_IMPORTED", audited);
        }
    }

    private ImportResult importEntries(OperationCall call, ImportMode mode) {
        String file = given(call, FILE);
        if (file != null) {
            return backups.importFile(file, mode);
        }
        String lines = given(call, LINES);
        InputStreamSource source = lines == null
                ? () -> uploads.open(call.required(Uploads.PARAMETER))
                : () -> new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8));
        try (InputStream body = source.getInputStream()) {
            return backups.importLines(body, mode);
        } catch (IOException e) {
            throw P2pOperationException.badRequest(
                    "malformed_input",
                    "The body cannot be read to its end: " + e.getMessage() + ". Nothing was imported.");
        }
    }
}
