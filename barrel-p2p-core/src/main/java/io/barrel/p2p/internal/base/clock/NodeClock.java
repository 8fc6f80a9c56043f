package io.barrel.p2p.internal.base.clock;

import io.barrel.p2p.wire.NodeId;
import java.util.function.LongSupplier;

/**
 * The time of day that a node uses, normally that of its wall clock. If the wall clock is set back by more than others
 * tolerate, and the clocks of other nodes contradict it, the node keeps to its former time until they agree with the
 * wall clock or no other clock has been read recently. So a clock that is set wrong under a running node is harmless,
 * and a clock that is set right is noticed once most nodes have the right time.
 *
 * <p>Not thread-safe.
 */
public final class NodeClock {

    /** Each check for a report compares all clocks. */
    private static final long REPORT_PERIOD_MILLIS = 1_000;

    private final LongSupplier wallMillis;
    private final long maxSkewMillis;
    private final PeerClocks peers;
    private final ClockSkewReporter reporter;
    private final long minMillis;
    /** The time of day minus monotonic time: as the node uses it, and by the wall clock. */
    private long effectiveOffset;

    private long wallOffset;
    private long now;
    private boolean started;
    private boolean stepped;
    private long reportCheckedAt;

    /**
     * A clock that never begins before a time this node has known.
     *
     * @param wallMillis milliseconds since 1970; may step
     * @param maxSkewMillis by how much the wall clock may be set back without being checked against others
     * @param toleranceMillis by how much the clocks of two nodes may differ
     * @param minMillis a time of day that has passed for this node, such as that of its start; 0 if there is none
     */
    public NodeClock(LongSupplier wallMillis, long maxSkewMillis, long toleranceMillis, long minMillis) {
        this.wallMillis = wallMillis;
        this.maxSkewMillis = maxSkewMillis;
        this.peers = new PeerClocks(toleranceMillis);
        this.reporter = new ClockSkewReporter();
        this.minMillis = minMillis;
    }

    /** The time of day at the last check, in milliseconds since 1970. */
    public long millis() {
        return started ? effectiveOffset + now : Math.max(wallMillis.getAsLong(), minMillis);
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
    public long check(long when) {
        now = when;
        long before = wallOffset;
        wallOffset = wallMillis.getAsLong() - when;
        if (!started) {
            started = true;
            before = wallOffset;
            effectiveOffset = Math.max(wallOffset, minMillis - when);
        }
        stepped = Math.abs(wallOffset - before) > maxSkewMillis;
        if (stepped) {
            peers.onLocalClockStepped();
        }
        if (wallOffset - before > maxSkewMillis) {
            // It was set forward, or this machine slept and its monotonic clock with it.
            peers.clear();
        }
        long setBack = effectiveOffset - wallOffset;
        if (setBack <= maxSkewMillis) {
            effectiveOffset = wallOffset;
            return 0;
        }
        if (!peers.confirmsLocalClock(wallOffset + when, when)) {
            return 0;
        }
        effectiveOffset = wallOffset;
        return setBack;
    }

    /** Whether the wall clock had stepped at the last check, so that other nodes should be notified. */
    public boolean hasStepped() {
        return stepped;
    }

    /**
     * The clock of another node was read, now.
     *
     * @param peerMillis milliseconds since 1970
     * @param authenticated whether the node had proved who it is
     */
    public void onPeerClock(NodeId node, long peerMillis, boolean authenticated) {
        peers.addReading(node, peerMillis, wallOffset + now, now, authenticated);
    }

    /** Whether this clock is so far ahead of those of most other nodes that they refuse what this node writes. */
    public boolean isTooFarAhead() {
        return peers.mayDiffer() && peers.localAhead(wallOffset + now, now) > maxSkewMillis;
    }

    /** What to report about clocks now; mostly {@link ClockSkewReport#NONE}. */
    public ClockSkewReport nextReport() {
        boolean quiet = !peers.mayDiffer() && reporter.isSilent();
        if (quiet || now - reportCheckedAt < REPORT_PERIOD_MILLIS) {
            return ClockSkewReport.NONE;
        }
        reportCheckedAt = now;
        return reporter.next(peers.compare(wallOffset + now, now), now);
    }
}
