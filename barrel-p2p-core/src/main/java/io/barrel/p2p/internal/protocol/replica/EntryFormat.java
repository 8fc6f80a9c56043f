package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.text.JsonLine;
import org.jspecify.annotations.Nullable;

/** Writes the entries of a replicated state as lines of an export, and reads them again. One thread at a time. */
public interface EntryFormat {

    /** The field that marks the line of a removal. */
    String REMOVED = "removed";

    /** The field that marks the line of a removal of all older keys. */
    String CLEARED = "cleared";

    /** The field that has the version. */
    String VERSION = "version";

    /** The name of the state. */
    String stateName();

    /** The field that all lines of this state have, and no others. */
    String field();

    /**
     * The line of an entry.
     *
     * @param now milliseconds since 1970
     * @return null if it is of a kind that is not exported
     */
    @Nullable
    JsonLine write(ReplicaEntry entry, long now);

    /**
     * The entry of a line; its version is empty if the line has none.
     *
     * @param now milliseconds since 1970
     * @return null if it has expired
     * @throws IllegalArgumentException if the line is not valid; the message says why
     */
    @Nullable
    ReplicaEntry read(JsonLine line, long now);

    /** The number of keys at which the map of an imported entry takes no new key. */
    default int maxEntries(ReplicaEntry entry) {
        return Integer.MAX_VALUE;
    }
}
