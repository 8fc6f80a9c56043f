package io.barrel.p2p.backup;

/** What an import does with the versions of its entries. */
public enum ImportMode {
    /** Entries keep their versions, so later writes and removals win. Idempotent. */
    KEEP_VERSIONS,
    /** Entries are written as new, and replace what the cluster has under their keys. Lines need no version. */
    OVERWRITE
}
