package io.barrel.p2p.internal.protocol.replica;

/** What a durable replica and the rule for the start of its node need of each other. On the loop. */
public interface StartPort {

    /** Whether only the copy of a member in service may synchronize this node. */
    boolean mustWait();

    /** As {@link ReplicaSummary#provisional}. */
    boolean isProvisional();

    /** Whether the node is provisional, and a pod that is ready may yet show that it lacks the cluster's data. */
    boolean awaitsReadyPods();

    /** Whether members are on record, and all of them are present. */
    boolean hasAllMembers();

    /** Whether a member is suspected or marked dead. */
    boolean hasLostMembers();

    /** The latest record that the node has read from its disk, or got from a peer. */
    LastMembers lastMembers();

    /** A peer has sent its record. */
    void onLastMembers(LastMembers members);

    /** Anti-entropy has brought new entries. */
    void onProgress();
}
