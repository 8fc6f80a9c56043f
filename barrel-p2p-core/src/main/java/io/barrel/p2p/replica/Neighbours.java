package io.barrel.p2p.replica;

import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the neighbours of a node have told about their copies of a durable replica. On the loop. */
final class Neighbours {

    private final Map<NodeId, Neighbour> all = new LinkedHashMap<>();

    private static final class Neighbour {

        boolean heard;

        /** What it told last; null if it has told nothing. */
        @Nullable
        CopyState state;

        /** Its distance when the last complete comparison with it began; -1 if there was none. */
        int comparedAt = -1;

        /** When that comparison began, in milliseconds of the monotonic clock. */
        long comparedSince;

        /** A node of the last release tells nothing, and counts as synchronized. */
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

    /** A comparison is complete that began at that time, when the neighbour had that distance. */
    void compared(NodeId node, int distance, long startedAt) {
        Neighbour neighbour = all.get(node);
        if (neighbour != null) {
            neighbour.comparedAt = distance;
            neighbour.comparedSince = startedAt;
        }
    }

    /** What they have told until now may be out of date. */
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
     * not compared itself with. Without such a node the distances of all count up to {@link CopyState#FAR}.
     */
    int distance() {
        int nearest = CopyState.FAR;
        for (Neighbour neighbour : all.values()) {
            nearest = Math.min(nearest, 1 + (neighbour.comparedAt < 0 ? 0 : neighbour.distance()));
        }
        return nearest;
    }

    /** Whether this node has compared itself with each of them when that one expected no more entries. */
    boolean areExhausted() {
        return all.values().stream()
                .allMatch(neighbour -> neighbour.comparedAt == CopyState.FAR && neighbour.distance() == CopyState.FAR);
    }

    /** Whether the last complete comparison with each of them began at that time or later. */
    boolean areComparedSince(long time) {
        return all.values().stream().allMatch(neighbour -> neighbour.comparedSince >= time);
    }

    boolean isAnySynchronized() {
        return all.values().stream().anyMatch(neighbour -> neighbour.heard && neighbour.distance() == 0);
    }

    /** Whether each of them has told that it is not synchronized. */
    boolean isNoneSynchronized() {
        return all.values().stream().allMatch(neighbour -> neighbour.heard && neighbour.distance() != 0);
    }

    /** The most entries that one of them has. */
    int mostEntries() {
        int most = 0;
        for (Neighbour neighbour : all.values()) {
            most = Math.max(most, neighbour.state == null ? 0 : neighbour.state.entries());
        }
        return most;
    }
}
