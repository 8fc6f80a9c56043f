package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.List;

/**
 * The state of a lock for the nodes of one scope and application. Times are in milliseconds since 1970.
 *
 * @param term of the leader that wrote it, or of an earlier record if that is greater
 * @param revision increases with each write
 * @param holder the node that got the lock last
 * @param token the number of its request
 * @param until when the lock ends, by the clock of the writer; 0 if it is free
 * @param released whether the holder has finished, so that at most its minimum duration is left
 * @param runs the last run of each scheduled task, newest first; at most {@value #MAX_RUNS}
 */
record LockRecord(
        String name,
        Scope scope,
        long term,
        long revision,
        long writtenAt,
        NodeId holder,
        long token,
        long until,
        boolean released,
        List<Run> runs) {

    /**
     * How long a record is kept after its lock has ended, in milliseconds. Longer than five minutes, so that a task
     * that runs every five minutes is known at its next tick.
     */
    static final long RETENTION_MILLIS = 360_000;

    /** By how much the clocks of two members can differ, in milliseconds. */
    static final long SKEW_MILLIS = 60_000;

    static final int MAX_RUNS = 8;

    /**
     * A scheduler got the lock.
     *
     * @param at when it asked, by the clock of its node
     * @param interval the time since its previous call; 0 if there was none
     */
    record Run(String task, NodeId node, long at, long interval) {}

    boolean isNewerThan(LockRecord other) {
        return term != other.term ? term > other.term : revision > other.revision;
    }

    /** Whether the lock was last granted to that request. */
    boolean isGrantedTo(NodeId node, long request) {
        return holder.equals(node) && token == request;
    }

    /** When all nodes forget it. */
    long expiresAt() {
        return Math.max(until, writtenAt) + RETENTION_MILLIS;
    }

    /**
     * The next revision, of the same holder. Revisions follow the time, so that they also increase if a writer has
     * forgotten a record that another node still knows.
     *
     * @param millis for how long the lock is held from now
     */
    LockRecord next(long leaderTerm, long wall, long millis, boolean isReleased) {
        return new LockRecord(
                name,
                scope,
                Math.max(term, leaderTerm),
                Math.max(revision + 1, wall),
                wall,
                holder,
                token,
                millis == 0 ? 0 : wall + millis,
                isReleased,
                runs);
    }
}
