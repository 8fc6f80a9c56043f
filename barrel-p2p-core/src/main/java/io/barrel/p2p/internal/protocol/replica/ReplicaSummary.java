package io.barrel.p2p.internal.protocol.replica;

/**
 * A summary of a node's copy of a durable replica, sent with each anti-entropy message. Times are in milliseconds
 * since 1970.
 *
 * @param lineage the same for all copies that descend from one another; 0 before the first synchronization
 * @param lineageSince when the lineage began
 * @param horizon the time of the newest tombstone that it has dropped; 0 if there is none
 * @param distance 0 if it is synchronized; otherwise over how many hops entries may still reach it, or {@link #FAR}
 * @param full whether it has no capacity for more entries, and wants removals only
 * @param entries how many entries it holds, tombstones included; 0 if it has only ever held jobs
 * @param withArchive whether the sync session includes {@linkplain ReplicaEntry#isArchived archived} entries
 * @param proposal without a lineage: the one that it would begin; otherwise 0
 * @param metAt when two lineages met that are still merging; 0 if none are
 * @param provisional whether its node is not in service yet, so that its copy ends no other node's wait
 * @param outdatedSince when a long downtime began that no peer has cleared; 0 if there is none
 * @param members the latest record of members, while the copy is provisional or outdated. The names are left out if
 *     all neighbours have them
 */
public record ReplicaSummary(
        long lineage,
        long lineageSince,
        long horizon,
        int distance,
        boolean full,
        int entries,
        boolean withArchive,
        long proposal,
        long metAt,
        boolean provisional,
        long outdatedSince,
        LastMembers members) {

    /** The distance of a node that expects no entries from anywhere. More hops than an overlay of 1,000 nodes has. */
    public static final int FAR = 8;

    /** Replaces invalid numbers by neutral ones. */
    public ReplicaSummary {
        lineageSince = ReplicaFrame.sanitizeTime(lineageSince);
        horizon = ReplicaFrame.sanitizeTime(horizon);
        metAt = ReplicaFrame.sanitizeTime(metAt);
        outdatedSince = ReplicaFrame.sanitizeTime(outdatedSince);
        distance = distance < 0 || distance > FAR ? FAR : distance;
        entries = Math.max(0, entries);
    }

    /** A summary without a proposal or a merge. */
    public ReplicaSummary(
            long lineage,
            long lineageSince,
            long horizon,
            int distance,
            boolean full,
            int entries,
            boolean withArchive) {
        this(lineage, lineageSince, horizon, distance, full, entries, withArchive, 0, 0, false, 0, LastMembers.UNKNOWN);
    }

    /** Whether it has completed its first synchronization, and has refused nothing for lack of capacity. */
    boolean isSynchronized() {
        return distance == 0;
    }

    /** Whether it is synchronized, and its node has passed the rule for a start. */
    boolean isInService() {
        return isSynchronized() && !provisional;
    }
}
