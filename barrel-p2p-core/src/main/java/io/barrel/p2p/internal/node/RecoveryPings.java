package io.barrel.p2p.internal.node;

import io.barrel.p2p.wire.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The pings of a degraded node: when the next is due, and which answers acknowledge one. A ping is known by the
 * monotonic time at which it was sent, in milliseconds. On the loop.
 */
final class RecoveryPings {

    private static final long PERIOD_MILLIS = 250;

    /** For each neighbour, the latest ping that it has answered. */
    private final Map<NodeId, Long> answered = new TreeMap<>();

    /** The latest ping that a neighbour has answered while it was not degraded itself. */
    private long answeredByHealthy = Long.MIN_VALUE;

    /** The most neighbours that this node has had since it last timed out. */
    private int usualNeighbours;

    /** Pings from before this time prove nothing. */
    private long validFrom;

    private long dueAt;

    /** @param byDegraded whether all of these neighbours are degraded themselves */
    record Acknowledgement(long sentAt, Set<NodeId> peers, boolean byDegraded) {}

    /** Whether a ping is to be sent now. If so, the next is due a period later, or after that backoff. */
    boolean pollDue(long now, long backoffMillis) {
        if (now < dueAt) {
            return false;
        }
        dueAt = now + Math.max(PERIOD_MILLIS, backoffMillis);
        return true;
    }

    void makeDue(long now) {
        dueAt = now;
    }

    /** Ignores the answers to all pings from before that time. */
    void discardBefore(long time) {
        validFrom = time;
        answered.clear();
    }

    /** Forgets what a neighbour has answered over its former link. */
    void discardAnswersOf(NodeId peer) {
        answered.remove(peer);
    }

    void onNeighbourCount(int count) {
        usualNeighbours = Math.max(usualNeighbours, count);
    }

    void onTimedOut() {
        usualNeighbours = 0;
    }

    /**
     * Takes the answer of a neighbour, and returns what it acknowledges; null if nothing.
     *
     * @param members how many other members are present
     */
    @Nullable
    Acknowledgement onAnswer(NodeId from, long sentAt, boolean degraded, int members) {
        if (sentAt < validFrom) {
            return null;
        }
        answered.put(from, sentAt);
        if (!degraded && sentAt > answeredByHealthy) {
            answeredByHealthy = sentAt;
            return new Acknowledgement(sentAt, Set.of(from), false);
        }
        // Nodes that paused together may have been replaced together, so only all neighbours count.
        long answeredByAll = Collections.min(answered.values());
        return answeredByAll > answeredByHealthy && answered.size() >= Math.min(usualNeighbours, members)
                ? new Acknowledgement(answeredByAll, answered.keySet(), true)
                : null;
    }
}
