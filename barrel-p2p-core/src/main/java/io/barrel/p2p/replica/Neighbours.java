package io.barrel.p2p.replica;

import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The latest summary and sync progress of each neighbour, for one durable replica. On the loop. */
final class Neighbours {

    private final Map<NodeId, Neighbour> all = new LinkedHashMap<>();

    private static final class Neighbour {

        boolean heard;

        /** Its latest summary; null if it has sent none. */
        @Nullable
        CopyState state;

        /** Its distance when the last complete sync session with it began; -1 if there was none. */
        int comparedAt = -1;

        /** When that sync session began, in milliseconds of the monotonic clock. */
        long comparedSince;

        /** A node of the last release sends no summary, and counts as synchronized. */
        int distance() {
            return state == null ? 0 : state.distance();
        }
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    List<NodeId> names() {
        return List.copyOf(all.keySet());
    }

    void add(NodeId node) {
        all.putIfAbsent(node, new Neighbour());
    }

    /** Returns whether it was a neighbour. */
    boolean remove(NodeId node) {
        return all.remove(node) != null;
    }

    void heard(NodeId node, @Nullable CopyState state) {
        Neighbour neighbour = all.get(node);
        if (neighbour != null) {
            neighbour.heard = true;
            neighbour.state = state;
        }
    }

    /** A sync session is complete that began at that time, when the neighbour had that distance. */
    void compared(NodeId node, int distance, long startedAt) {
        Neighbour neighbour = all.get(node);
        if (neighbour != null) {
            neighbour.comparedAt = distance;
            neighbour.comparedSince = startedAt;
        }
    }

    /** Marks their summaries as possibly out of date. */
    void doubt() {
        for (Neighbour neighbour : all.values()) {
            neighbour.heard = false;
            neighbour.comparedAt = -1;
        }
    }

    @Nullable
    CopyState stateOf(NodeId node) {
        Neighbour neighbour = all.get(node);
        return neighbour == null ? null : neighbour.state;
    }

    /**
     * Over how many hops entries may still reach this node: from a synchronized node, or from one that its neighbour has
     * not synced with. Without such a node the distances of all count up to {@link CopyState#FAR}.
     */
    int distance() {
        int nearest = CopyState.FAR;
        for (Neighbour neighbour : all.values()) {
            nearest = Math.min(nearest, 1 + (neighbour.comparedAt < 0 ? 0 : neighbour.distance()));
        }
        return nearest;
    }

    /** Whether this node has synced with each of them when that one expected no more entries. */
    boolean areExhausted() {
        return all.values().stream()
                .allMatch(neighbour -> neighbour.comparedAt == CopyState.FAR && neighbour.distance() == CopyState.FAR);
    }

    /** Whether the last complete sync session with each of them began at that time or later. */
    boolean areComparedSince(long time) {
        return all.values().stream().allMatch(neighbour -> neighbour.comparedSince >= time);
    }

    boolean isAnySynchronized() {
        return all.values().stream().anyMatch(neighbour -> neighbour.heard && neighbour.distance() == 0);
    }

    /** Whether each of them has reported that it is not synchronized. */
    boolean isNoneSynchronized() {
        return all.values().stream().allMatch(neighbour -> neighbour.heard && neighbour.distance() != 0);
    }

    /** The largest entry count among them. */
    int mostEntries() {
        int most = 0;
        for (Neighbour neighbour : all.values()) {
            most = Math.max(most, neighbour.state == null ? 0 : neighbour.state.entries());
        }
        return most;
    }
}
