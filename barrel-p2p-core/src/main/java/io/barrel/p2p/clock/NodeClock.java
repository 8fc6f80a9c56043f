package io.barrel.p2p.clock;

import io.barrel.p2p.wire.NodeId;
import java.util.function.LongSupplier;

/**
 * The time of day that a node uses, normally that of its wall clock. If the wall clock is set back by more than others
 * tolerate, and the clocks of other nodes contradict it, the node keeps to its former time until they agree with the
 * wall clock or no other clock has been read lately. So a clock that is set wrong under a running node is harmless,
 * and a clock that is set right is noticed once most nodes have the right time.
 *
 * <p>Not thread-safe.
 */
public final class NodeClock {

    /** Each check for a report compares all clocks. */
    private static final long NEWS_PERIOD_MILLIS = 1_000;

    private final LongSupplier wallMillis;
    private final long maxSkewMillis;
    private final PeerClocks peers;
    private final ClockTalk talk;
    private final long known;
    /** The time of day minus monotonic time: as the node uses it, and by the wall clock. */
    private long taken;

    private long offset;
    private long now;
    private boolean begun;
    private boolean stepped;
    private long askedAt;

    /**
     * A clock that never begins before a time this node has known.
     *
     * @param wallMillis milliseconds since 1970; may step
     * @param maxSkewMillis by how much the wall clock may be set back without being checked against others
     * @param toleranceMillis by how much the clocks of two nodes may differ
     * @param known a time of day that has passed for this node, such as that of its start; 0 if there is none
     */
    public NodeClock(LongSupplier wallMillis, long maxSkewMillis, long toleranceMillis, long known) {
        this.wallMillis = wallMillis;
        this.maxSkewMillis = maxSkewMillis;
        this.peers = new PeerClocks(toleranceMillis);
        this.talk = new ClockTalk();
        this.known = known;
    }

    /** The time of day at the last check, in milliseconds since 1970. */
    public long millis() {
        return begun ? taken + now : Math.max(wallMillis.getAsLong(), known);
    }

    /** What the wall clock says, right or wrong. */
    public long wallMillis() {
        return wallMillis.getAsLong();
    }

    /**
     * Checks the wall clock.
     *
     * @param when monotonic time in milliseconds
     * @return by how many milliseconds it is behind the time used so far, if the wall clock is found to be right;
     *     otherwise 0
     */
    public long look(long when) {
        now = when;
        long before = offset;
        offset = wallMillis.getAsLong() - when;
        if (!begun) {
            begun = true;
            before = offset;
            taken = Math.max(offset, known - when);
        }
        stepped = Math.abs(offset - before) > maxSkewMillis;
        if (stepped) {
            peers.reconsider();
        }
        if (offset - before > maxSkewMillis) {
            // It was set forward, or this machine slept and its monotonic clock with it.
            peers.clear();
        }
        long setBack = taken - offset;
        if (setBack <= maxSkewMillis) {
            taken = offset;
            return 0;
        }
        if (!peers.confirm(offset + when, when)) {
            return 0;
        }
        taken = offset;
        return setBack;
    }

    /** Whether the wall clock had stepped at the last check, so that other nodes should be notified. */
    public boolean hasStepped() {
        return stepped;
    }

    /**
     * The clock of another node was read, now.
     *
     * @param theirs milliseconds since 1970
     * @param proven whether the node had proved who it is
     */
    public void read(NodeId node, long theirs, boolean proven) {
        peers.read(node, theirs, offset + now, now, proven);
    }

    /** Whether this clock is so far ahead of those of most other nodes that they refuse what this node writes. */
    public boolean isTooFarAhead() {
        return peers.mayDiffer() && peers.ownAhead(offset + now, now) > maxSkewMillis;
    }

    /** What to report about clocks now; mostly {@link ClockNews#NONE}. */
    public ClockNews news() {
        boolean quiet = !peers.mayDiffer() && talk.isSilent();
        if (quiet || now - askedAt < NEWS_PERIOD_MILLIS) {
            return ClockNews.NONE;
        }
        askedAt = now;
        return talk.next(peers.judge(offset + now, now), now);
    }
}
