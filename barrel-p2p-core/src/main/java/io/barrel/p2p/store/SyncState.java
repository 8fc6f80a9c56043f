package io.barrel.p2p.store;

import java.util.Locale;

/** Whether a node has the maps, reminders and jobs of its cluster. Later releases may add constants. */
public enum SyncState {

    /** The node is not running. */
    STOPPED,

    /** It has no neighbour to compare itself with, and looks for one. */
    WAITING,

    /** It compares itself with its neighbours, and copies what it lacks. */
    SYNCHRONIZING,

    /** It has what its cluster has, as far as it can know. Only then does it fire reminders and start jobs. */
    SYNCHRONIZED,

    /** Its heap cannot hold what its cluster has. See {@link SyncStatus#problem}. */
    FULL;

    private final String word = name().toLowerCase(Locale.ROOT);

    /** The word used in metrics and JSON, such as {@code synchronizing}. */
    public String word() {
        return word;
    }
}
