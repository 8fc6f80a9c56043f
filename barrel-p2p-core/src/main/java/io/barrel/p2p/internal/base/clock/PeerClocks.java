package io.barrel.p2p.internal.base.clock;

import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The clocks of other nodes as they were last read, compared with this node's. Between two readings they are assumed to
 * run like the monotonic clock, so that a step of this node's wall clock shows at once. Not safe for use by several
 * threads.
 */
final class PeerClocks {

    /** Max clocks that are remembered; the one that was read longest ago is forgotten first. */
    static final int MAX_READINGS = 64;

    /** How long a reading counts, in milliseconds. */
    static final long READING_TTL_MILLIS = 600_000;

    private final long toleranceMillis;
    private final Map<NodeId, Reading> readings = new LinkedHashMap<>();
    private final Map<NodeId, Reading> authenticated = new LinkedHashMap<>();
    private boolean differ;

    /** Whether the database confirms the last step of this node's clock; null if it has not answered. */
    private @Nullable Boolean databaseVote;

    /**
     * A clock that was read.
     *
     * @param offset by how much it is ahead of this node's monotonic clock
     * @param at when, by the monotonic clock
     */
    private record Reading(long offset, long at) {}

    /** No clocks yet; those within that many milliseconds of each other agree. */
    PeerClocks(long toleranceMillis) {
        this.toleranceMillis = toleranceMillis;
    }

    /**
     * The clock of a node was read.
     *
     * @param peerMillis milliseconds since 1970
     * @param wall the same moment by this node's wall clock
     * @param now the same by the monotonic clock
     * @param isAuthenticated whether the node had proved who it is; otherwise the reading is only reported, and does
     *     not affect this node's time
     */
    void addReading(NodeId node, long peerMillis, long wall, long now, boolean isAuthenticated) {
        Reading reading = new Reading(peerMillis - now, now);
        put(readings, node, reading);
        if (isAuthenticated) {
            put(authenticated, node, reading);
        }
        differ |= Math.abs(peerMillis - wall) > toleranceMillis;
    }

    private static void put(Map<NodeId, Reading> in, NodeId node, Reading reading) {
        in.remove(node);
        in.put(node, reading);
        if (in.size() > MAX_READINGS) {
            in.remove(in.keySet().iterator().next());
        }
    }

    /** This node's monotonic clock may have been suspended, so that earlier readings are invalid. */
    void clear() {
        readings.clear();
        authenticated.clear();
    }

    void forget(NodeId node) {
        readings.remove(node);
        authenticated.remove(node);
    }

    /** Whether a clock may differ: cheap, and false nearly always. */
    boolean mayDiffer() {
        return differ;
    }

    /** This node's clock was set: others may differ from now on. */
    void onLocalClockStepped() {
        differ = true;
        databaseVote = null;
    }

    void onDatabaseVote(boolean confirms) {
        databaseVote = confirms;
    }

    /**
     * Whether more than half of the clocks agree with this node's, including at least one other clock. The clocks of
     * the database and of authenticated nodes count.
     *
     * @param asked how many other clocks there are at least
     */
    boolean confirmsLocalClock(long wall, long now, int asked) {
        long agreeing =
                countWithin(authenticated, wall, now, toleranceMillis) + (Boolean.TRUE.equals(databaseVote) ? 1 : 0);
        int others = Math.max(asked, authenticated.size() + (databaseVote == null ? 0 : 1));
        return agreeing > 0 && 2 * (agreeing + 1) > others + 1;
    }

    /** Whether the clock of a node that proved who it is was read recently. */
    boolean hasAuthenticated(long now) {
        return countWithin(authenticated, 0, now, Long.MAX_VALUE) > 0;
    }

    /** Whether clocks were read, and each differs from {@code wall} by more than {@code millis}. */
    boolean allDiffer(long wall, long now, long millis) {
        Map<NodeId, Reading> clocks = hasAuthenticated(now) ? authenticated : readings;
        return countWithin(clocks, wall, now, millis) == 0 && !clocks.isEmpty();
    }

    private static long countWithin(Map<NodeId, Reading> clocks, long wall, long now, long millis) {
        expire(clocks, now);
        return clocks.values().stream()
                .filter(reading -> Math.abs(reading.offset() + now - wall) <= millis)
                .count();
    }

    private static void expire(Map<NodeId, Reading> clocks, long now) {
        clocks.values().removeIf(reading -> now - reading.at() >= READING_TTL_MILLIS);
    }

    /**
     * By how much this clock is ahead of those of nodes that proved who they are, if more than half agree; otherwise 0.
     */
    long localAhead(long wall, long now) {
        return compare(authenticated, wall, now).localAhead();
    }

    /** Compares all clocks. */
    ClockComparison compare(long wall, long now) {
        ClockComparison comparison = compare(readings, wall, now);
        differ = !comparison.isUnanimous();
        return comparison;
    }

    private ClockComparison compare(Map<NodeId, Reading> clocks, long wall, long now) {
        expire(clocks, now);
        Map<NodeId, Long> ahead = new TreeMap<>();
        clocks.forEach((node, reading) -> ahead.put(node, reading.offset() + now - wall));
        long[] sorted = new long[ahead.size() + 1]; // the first element, 0, stands for this node's clock
        int count = 1;
        for (long each : ahead.values()) {
            sorted[count++] = each;
        }
        Arrays.sort(sorted);
        Group group = largestGroup(sorted);
        boolean decided = 2 * group.size() > sorted.length;
        long right = decided && !group.contains(0, sorted) ? sorted[group.from() + group.size() / 2] : 0;
        Map<NodeId, Long> differing = new TreeMap<>();
        List<NodeId> agreeing = new ArrayList<>();
        ahead.forEach((node, each) -> {
            if (Math.abs(each - right) > toleranceMillis) {
                differing.put(node, each - right);
            } else {
                agreeing.add(node);
            }
        });
        return new ClockComparison(decided, Math.abs(right) > toleranceMillis ? -right : 0, differing, agreeing);
    }

    /** Neighbours in a sorted array that agree with each other. */
    private record Group(int from, int size) {

        boolean contains(long value, long[] sorted) {
            return sorted[from] <= value && value <= sorted[from + size - 1];
        }
    }

    private Group largestGroup(long[] sorted) {
        Group largest = new Group(0, 1);
        int from = 0;
        for (int to = 0; to < sorted.length; to++) {
            while (sorted[to] - sorted[from] > toleranceMillis) {
                from++;
            }
            if (to - from + 1 > largest.size()) {
                largest = new Group(from, to - from + 1);
            }
        }
        return largest;
    }
}
