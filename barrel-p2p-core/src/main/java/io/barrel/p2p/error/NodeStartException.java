package io.barrel.p2p.error;

import io.barrel.p2p.internal.base.error.ProcessLimit;
import org.jspecify.annotations.Nullable;

/** A node could not start; everything it had opened is closed. */
public final class NodeStartException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final String remedy;

    /**
     * A failed start.
     *
     * @param kind what kind of failure
     * @param problem what happened, and to which file, directory or port; a sentence
     * @param remedy what to do; a sentence
     * @param cause what was thrown, if anything
     */
    public NodeStartException(Kind kind, String problem, String remedy, @Nullable Throwable cause) {
        super(problem, cause);
        this.kind = kind;
        this.remedy = remedy;
    }

    /** What kind of failure. */
    public Kind kind() {
        return kind;
    }

    /** What to do; a sentence. */
    public String remedy() {
        // A process limit can make any file, socket or library fail, and the usual remedy would then mislead.
        return ProcessLimit.remedy(this).orElse(remedy);
    }

    /** What keeps a node from starting. */
    public enum Kind {
        /** The UDP port is in use, or the address does not belong to this host. */
        BIND_FAILED,
        /** A directory cannot be created or written, or was deleted while the node ran. */
        DIRECTORY_NOT_WRITABLE,
        /** A secret is readable by others. */
        TOO_PERMISSIVE,
        /** Another process uses the data directory. */
        DATA_DIRECTORY_LOCKED,
        /** A public key does not belong to its private key. */
        KEY_PAIR_MISMATCH,
        /** A key, certificate or state file is damaged, cannot be opened, or is of a later version. */
        UNREADABLE_FILE,
        /** The native library of QUIC or of SQLite is missing for this platform, or cannot be loaded. */
        NATIVE_LIBRARY_MISSING,
        /** The Java runtime lacks a module, or the version of Spring Boot is not supported. */
        UNSUPPORTED_RUNTIME,
        /** A library is missing, or is of a version that does not fit. The cause, if any, is a {@link LinkageError}. */
        INCOMPATIBLE_LIBRARY,
        /** Another error stopped the node while the application was starting, and restarts did not help. */
        UNEXPECTED_ERROR,
        /** The data directory last ran with another database, or the tables are of a later version. */
        DATABASE_MISMATCH,
        /** The data directory must be compared with the database, which is down or read-only. */
        DATABASE_UNAVAILABLE,
        /**
         * The node has no secret and a setting reaches beyond its host, a property that guards access is misspelled or
         * empty, or maps and reminders would be kept on a container's own file system by default.
         *
         * @since 0.1.0+10
         */
        UNSAFE_CONFIGURATION,
        /**
         * The data directory holds entries of a cluster with another name.
         *
         * @since 0.1.0+10
         */
        CLUSTER_MISMATCH
    }
}
