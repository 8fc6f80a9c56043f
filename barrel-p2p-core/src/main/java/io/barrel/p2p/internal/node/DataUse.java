package io.barrel.p2p.internal.node;

/** Whether the application of a node uses maps, reminders or jobs. */
public enum DataUse {
    /** It uses none, so nothing waits for the cluster. */
    NONE,
    /** It has used none so far. As {@link #POSSIBLE}, but leaders and shards do not wait. */
    UNKNOWN,
    /** It can look them up. It counts as a user, unless the node has been in service and has no entry. */
    POSSIBLE,
    /** It uses some, so all work waits for the cluster. */
    USED;

    /** Whether more than the maps, reminders and jobs themselves wait. */
    public boolean holdsApplication() {
        return this == POSSIBLE || this == USED;
    }
}
