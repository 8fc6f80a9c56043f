package io.barrel.p2p.backup;

/** What an import does with the versions of its entries. */
public enum ImportMode {
    /**
     * Entries keep their versions, so later writes and removals win. {@linkplain ImportResult#outdated Outdated} lines
     * are skipped, except those of a {@code set-aside} file. Idempotent.
     */
    KEEP_VERSIONS,
    /** Entries are written as new, and replace what the cluster has under their keys. Lines need no version. */
    OVERWRITE,
    /**
     * As {@link #KEEP_VERSIONS}, but {@linkplain ImportResult#outdated outdated} lines are imported too. That can bring
     * back removed keys, and fire finished reminders again.
     *
     * @since 0.1.0+10
     */
    INCLUDE_OUTDATED
}
