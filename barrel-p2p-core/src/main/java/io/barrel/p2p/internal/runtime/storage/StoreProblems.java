package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.base.error.ProcessLimit;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.disk.IncidentFile;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.io.storage.StoreFiles;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Reports that the disk fails, and each file of entries that were set aside, until it is deleted. The loop, the
 * {@code -store} thread and the checks for problems call it; the files are in a concurrent set.
 */
public final class StoreProblems {

    private final Problems problems;
    private final Set<Path> setAside = ConcurrentHashMap.newKeySet();

    /** Reports the files of earlier runs, except those that an incident of the database names. Reads the disk. */
    public StoreProblems(Problems problems, StoreStatus status, Path dataDirectory) {
        this.problems = problems;
        problems.check(() -> {
            setAside.stream().filter(Files::notExists).forEach(this::onDeleted);
            // The status also has the writes that were refused because the disk is slow.
            return status.problem().stream().map(StoreProblems::failing);
        });
        String incidents = String.join("\n", IncidentFile.in(dataDirectory).read());
        Path directory = dataDirectory.resolve(SqliteStore.DIRECTORY);
        Stream.ofNullable(directory.toFile().list())
                .flatMap(Stream::of)
                .filter(name ->
                        name.startsWith(StoreFiles.SET_ASIDE) && name.endsWith(".db") && !incidents.contains(name))
                .forEach(name -> onSetAside(
                        directory.resolve(name),
                        "This node set entries aside before this start; the log of that time says why.",
                        "If you need them, import that file."));
    }

    void onFailure(StoreException failure) {
        problems.raise(failing(failure));
    }

    void onRecovered() {
        problems.clear(ProblemCode.STORE_FAILING, null);
    }

    void onSetAside(Path file, String cause, String fix) {
        problems.raise(ProblemCode.ENTRIES_SET_ASIDE.warning(
                String.valueOf(file.getFileName()),
                cause + " They are saved in " + file + ".",
                fix + " Then delete the file."));
        setAside.add(file);
    }

    private void onDeleted(Path file) {
        setAside.remove(file);
        problems.clear(ProblemCode.ENTRIES_SET_ASIDE, String.valueOf(file.getFileName()));
    }

    /** The problem of a write that has failed. */
    public static Problem failing(StoreException failure) {
        String cause = "Jobs, reminders and maps cannot be written to disk: " + failure.getMessage();
        String fix = failure.reason() == StoreException.Reason.BUSY
                ? "Check the volume of the data directory. If it is healthy, write less at once or use a faster disk."
                : "Check the free space and the permissions of the data directory. The node retries.";
        return ProblemCode.STORE_FAILING
                .error(null, cause, ProcessLimit.remedy(failure).orElse(fix))
                .causedBy(failure.getCause());
    }
}
