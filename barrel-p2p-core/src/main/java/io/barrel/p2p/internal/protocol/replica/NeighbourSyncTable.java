package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The latest summary and sync progress of each neighbour, for one durable replica. On the loop. */
final class NeighbourSyncTable {

    private final Map<NodeId, Neighbour> all = new LinkedHashMap<>();

    private static final class Neighbour {

        boolean reported;

        /** Whether any sync session with this neighbour has been completed, even one without the archive. */
        boolean copied;

        /** The neighbour's latest summary; null if it has sent none. */
        @Nullable
        ReplicaSummary state;

        /** The neighbour's distance when the last complete sync session with it began; -1 if there was none. */
        int distanceAtSync = -1;

        /** When the last complete sync session began, in milliseconds of the monotonic clock. */
        long syncStartedAt;

        boolean hasCapacity() {
            return state == null || !state.full();
        }

        int distance() {
            return state == null ? ReplicaSummary.FAR : state.distance();
        }
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    List<NodeId> names() {
        return List.copyOf(all.keySet());
    }

    /** The neighbours that have not reported a lack of capacity. */
    List<NodeId> withCapacity() {
        return all.entrySet().stream()
                .filter(entry -> entry.getValue().hasCapacity())
                .map(Map.Entry::getKey)
                .toList();
    }

    List<ReplicaSummary> summaries() {
        return all.values().stream()
                .map(neighbour -> neighbour.state)
                .filter(Objects::nonNull)
                .toList();
    }

    void add(NodeId node) {
        all.putIfAbsent(node, new Neighbour());
    }

    /** Returns whether the node was a neighbour. */
    boolean remove(NodeId node) {
        return all.remove(node) != null;
    }

    void onSummary(NodeId node, ReplicaSummary state) {
        Neighbour neighbour = all.get(node);
        if (neighbour != null) {
            neighbour.reported = true;
            neighbour.state = state;
        }
    }

    /** Records a completed sync session, with the neighbour's distance and the time when the session began. */
    void onSyncCompleted(NodeId node, int distance, long startedAt) {
        Neighbour neighbour = all.get(node);
        if (neighbour != null) {
            neighbour.distanceAtSync = distance;
            neighbour.syncStartedAt = startedAt;
        }
    }

    void onCopied(NodeId node) {
        Neighbour neighbour = all.get(node);
        if (neighbour != null) {
            neighbour.copied = true;
        }
    }

    boolean areCopied() {
        return all.values().stream().allMatch(neighbour -> neighbour.copied);
    }

    /** Marks the summaries of all neighbours as possibly out of date. */
    void invalidate() {
        for (Neighbour neighbour : all.values()) {
            neighbour.reported = false;
            neighbour.distanceAtSync = -1;
        }
    }

    @Nullable
    ReplicaSummary stateOf(NodeId node) {
        Neighbour neighbour = all.get(node);
        return neighbour == null ? null : neighbour.state;
    }

    /**
     * Over how many hops entries may still reach this node: from a synchronized node, or from one that its neighbour
     * has not synced with. Without such a node the distances of all count up to {@link ReplicaSummary#FAR}.
     */
    int distance() {
        int nearest = ReplicaSummary.FAR;
        for (Neighbour neighbour : all.values()) {
            nearest = Math.min(nearest, 1 + (neighbour.distanceAtSync < 0 ? 0 : neighbour.distance()));
        }
        return nearest;
    }

    /**
     * Whether no neighbour has more entries to offer: each reports at least {@code distance} hops to any source of
     * entries, and did so when this node's last complete sync session with it began.
     */
    boolean areExhausted(int distance) {
        return all.values().stream()
                .allMatch(neighbour -> neighbour.distanceAtSync >= distance && neighbour.distance() >= distance);
    }

    /** Whether the last complete sync session with each neighbour began at {@code time} or later. */
    boolean areSyncedSince(long time) {
        return all.values().stream().allMatch(neighbour -> neighbour.syncStartedAt >= time);
    }

    boolean isAnySynchronized() {
        return all.values().stream().anyMatch(neighbour -> neighbour.reported && neighbour.distance() == 0);
    }

    boolean isAnyInService() {
        return all.values().stream().anyMatch(neighbour -> neighbour.state != null && neighbour.state.isInService());
    }

    /** Whether each neighbour has reported a record of members that is at least as late. */
    boolean allHave(LastMembers members) {
        return all.values().stream()
                .allMatch(neighbour ->
                        neighbour.state != null && neighbour.state.members().at() >= members.at());
    }

    /** Whether each neighbour has reported that it is not synchronized. */
    boolean isNoneSynchronized() {
        return all.values().stream().allMatch(neighbour -> neighbour.reported && neighbour.distance() != 0);
    }

    /** The largest entry count that a neighbour reports. */
    int maxEntries() {
        int max = 0;
        for (Neighbour neighbour : all.values()) {
            max = Math.max(max, neighbour.state == null ? 0 : neighbour.state.entries());
        }
        return max;
    }
}
