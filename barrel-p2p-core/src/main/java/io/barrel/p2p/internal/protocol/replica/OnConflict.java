package io.barrel.p2p.internal.protocol.replica;

/** What a starting node does if its data directory is of another database, or ahead of a restored one. */
public enum OnConflict {
    /** Merge the directory into the table. */
    MERGE,
    /** Take the table, and set aside what the directory has beyond it. */
    TABLE,
    /** Take the table unless the directory last wrote to it, even if it is unused, and report no problem. */
    RESET
}
