package io.barrel.p2p.internal.node;

/** Whether the application of a node uses maps, reminders or jobs. */
public enum DataUse {
    /** It has not used them so far. They wait for the cluster, but leaders and shards do not. */
    UNKNOWN,
    /** It uses none, so nothing waits. */
    NONE,
    /** It uses some, so all work waits for the cluster. */
    USED
}
