package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.disk.NativeDirectory;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Loads SQLite before a file is opened, so that a fault of the library is never taken for a fault of the file. Its
 * classes are found by name, because nodes without jobs, reminders and maps do not need them. Any thread may call it;
 * one lock for the whole JVM guards the loading and its result.
 */
final class SqliteLibrary {

    private static final String ARTIFACT = "org.xerial:sqlite-jdbc";

    /** Earlier releases lack {@code sqlite_schema}, and report that as they report a missing table. */
    private static final int[] MIN_VERSION = {3, 33};

    private static boolean loaded;

    private static @Nullable Failure lastFailure;

    private record Failure(@Nullable Path directory, String problem, String remedy) {}

    private SqliteLibrary() {}

    /**
     * Does nothing if it is loaded. After a failure it only tries again with another directory, because each attempt
     * logs errors, and may leave a copy of the library behind.
     *
     * @param database a file in the store's directory
     * @throws NodeStartException {@code NATIVE_LIBRARY_MISSING}, naming what keeps it from being used
     */
    static void require(Path database) {
        // Loading changes a system property. A string constant is the same lock for all class loaders of the JVM.
        synchronized (ARTIFACT) {
            if (!loaded) {
                loadFor(database);
            }
        }
    }

    private static void loadFor(Path database) {
        Path dataDirectory = database.toAbsolutePath().resolve("../..").normalize();
        NativeDirectory directory = NativeDirectory.choose(NativeDirectory.Library.SQLITE, dataDirectory);
        Path path = directory.path();
        if (lastFailure != null && (path == null || path.equals(lastFailure.directory()))) {
            throw unusable(lastFailure.problem(), lastFailure.remedy(), null);
        }
        NodeStartException failure = load(directory);
        if (failure != null) {
            lastFailure = new Failure(path, String.valueOf(failure.getMessage()), failure.remedy());
            throw failure;
        }
        loaded = true;
        directory.logFallback();
    }

    /** Returns null if it works. */
    private static @Nullable NodeStartException load(NativeDirectory directory) {
        try {
            // The driver would load its library by itself, but never again after a failure.
            directory.initialize(() -> Class.forName("org.sqlite.SQLiteJDBCLoader")
                    .getMethod("initialize")
                    .invoke(null));
            String version = SqliteDatabase.sqliteVersion();
            return isSupported(version)
                    ? null
                    : unusable(
                            "The application has SQLite " + version + ", and the store needs " + MIN_VERSION[0] + "."
                                    + MIN_VERSION[1] + " or later.",
                            "Use a later version of " + ARTIFACT + ", such as the one that Spring Boot manages.",
                            null);
        } catch (ClassNotFoundException e) {
            return unusable(
                    ARTIFACT + ", with the native library of the store, is not on the class path.",
                    "Add it, or remove its exclusion: jobs, reminders and maps need it.",
                    e);
        } catch (InvocationTargetException e) {
            return explain(Objects.requireNonNullElse(e.getCause(), e), directory);
        } catch (ReflectiveOperationException | IOException | SQLException | LinkageError e) {
            return explain(e, directory);
        }
    }

    private static boolean isSupported(String version) {
        int[] numbers =
                Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
        return Arrays.compare(numbers, MIN_VERSION) >= 0;
    }

    private static NodeStartException explain(Throwable cause, NativeDirectory directory) {
        String platform = platform();
        if (platform != null && !isOnClassPath(platform)) {
            return unusable(
                    "The native library of SQLite for " + platform + " is not on the class path.",
                    "Use " + ARTIFACT + " without a classifier, or run on the platform whose native libraries the"
                            + " build has kept.",
                    cause);
        }
        if (directory.path() == null) {
            return unusable(
                    "The native library of SQLite cannot be unpacked and run: " + directory.problems() + ".",
                    NativeDirectory.REMEDY,
                    cause);
        }
        return unusable(
                "The native library of SQLite cannot be loaded from " + directory.path() + ": " + cause + ".",
                "Make sure that the application has one version of " + ARTIFACT
                        + ", and that it may run code from that directory; -Dorg.sqlite.tmpdir names another one.",
                cause);
    }

    /** As in the paths of its jar, such as {@code Linux/x86_64}; null if this version does not say. */
    private static @Nullable String platform() {
        try {
            return (String) Class.forName("org.sqlite.util.OSInfo")
                    .getMethod("getNativeLibFolderPathForCurrentOS")
                    .invoke(null);
        } catch (ReflectiveOperationException | LinkageError e) {
            return null;
        }
    }

    private static boolean isOnClassPath(String platform) {
        String resource = "/org/sqlite/native/" + platform + "/" + System.mapLibraryName("sqlitejdbc");
        return SqliteLibrary.class.getResource(resource) != null;
    }

    private static NodeStartException unusable(String problem, String remedy, @Nullable Throwable cause) {
        return new NodeStartException(NodeStartException.Kind.NATIVE_LIBRARY_MISSING, problem, remedy, cause);
    }
}
