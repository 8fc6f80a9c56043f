package io.barrel.p2p.internal.base.clock;

import io.barrel.p2p.wire.NodeId;
import java.util.function.LongSupplier;

/**
 * The time of day that a node uses, normally that of its wall clock (docs/contributing/protocol.md, Clocks). If the
 * wall clock steps by more than others tolerate, the node keeps its former time until other clocks confirm the new one,
 * or none answers. So a clock that is set wrong under a running node is harmless.
 *
 * <p>For each input the loop calls {@link #advance}, adds the reading that the input may carry, and calls
 * {@link #decide}. Times are in milliseconds. Only the loop writes it, and other threads read its volatile fields
 * where a method says so.
 */
public final class NodeClock {

    /** Each check for a report compares all clocks. */
    private static final long REPORT_PERIOD_MILLIS = 1_000;

    /** If no other clock is read for this long after a step, the node follows its own. */
    private static final long ANSWER_TIMEOUT_MILLIS = 30_000;

    /** For this long after a step or a pause, messages may be from before it, and neighbours have yet to answer. */
    private static final long SETTLE_MILLIS = 1_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    /** The clocks that a node can ask. */
    public interface Witnesses {

        /** Whether it has a database, or knows of another member that has not left. */
        boolean exist();

        /** How many should answer at once. */
        int connected();

        /** Whether the node has yet to join them, so that its own clock is the more likely to be wrong. */
        boolean isJoining();
    }

    /** What a node knows of its clock. */
    public enum Status {
        /** Nothing speaks against it. */
        RIGHT,
        /** Other clocks contradict a step, so the node keeps its former time. */
        CONTRADICTED,
        /** The node's time is so far off that others refuse its timestamps, or it theirs. */
        WRONG
    }

    /** Where the time of another node was read. */
    public enum Source {
        /** In a handshake that succeeded. */
        HANDSHAKE,
        /** In a handshake that failed before the node had proved who it is. */
        REFUSED_HANDSHAKE,
        /** In a message, which may have waited in a buffer. */
        MESSAGE
    }

    private final LongSupplier wallMillis;
    private final long maxSkewMillis;
    private final long toleranceMillis;
    private final long minMillis;
    private final PeerClocks peers;
    private final ClockSkewReporter reporter = new ClockSkewReporter();
    private final PauseDetector pauses = new PauseDetector();

    /** The time of day minus monotonic time: as the node uses it, and by the wall clock. */
    private volatile long effectiveOffset;

    private volatile long wallOffset;
    private volatile boolean started;
    private volatile Status status = Status.RIGHT;
    private long now;
    private long steppedAt = NEVER;
    private long resumedAt = NEVER;
    private long databaseAgreedAt = NEVER;
    private long reportCheckedAt;
    private boolean skipped;

    /** When a clock was last read that is known to be from after the last step. */
    private long answeredAt = NEVER;

    /** Whether it follows a step unasked, or its timestamps were refused, and no peer has agreed with it since. */
    private boolean unconfirmed;

    /**
     * A clock that never begins before a time this node has known.
     *
     * @param wallMillis milliseconds since 1970; may step
     * @param maxSkewMillis by how much the wall clock may be set back without being checked against others
     * @param toleranceMillis by how much it may be set forward, and the clocks of two nodes may differ
     * @param minMillis a time of day that has passed for this node, such as that of its start; 0 if there is none
     */
    public NodeClock(LongSupplier wallMillis, long maxSkewMillis, long toleranceMillis, long minMillis) {
        this.wallMillis = wallMillis;
        this.maxSkewMillis = maxSkewMillis;
        this.toleranceMillis = Math.max(toleranceMillis, PauseDetector.FAILOVER_MILLIS);
        this.peers = new PeerClocks(toleranceMillis);
        this.minMillis = minMillis;
    }

    /** The pauses of this node. */
    public PauseDetector pauses() {
        return pauses;
    }

    /** The time of day at the last input, in milliseconds since 1970. */
    public long millis() {
        return started ? effectiveOffset + now : Math.max(wallMillis.getAsLong(), minMillis);
    }

    /** What the wall clock says, right or wrong. */
    public long wallMillis() {
        return wallMillis.getAsLong();
    }

    /** By how much a time of the wall clock is ahead of the node's at that monotonic time; mostly 0. Any thread. */
    public long deviation(long wall, long when) {
        long ahead = wall - when - effectiveOffset;
        return started && isStep(ahead) ? ahead : 0;
    }

    /** As {@link PauseDetector#isTimeInDoubt}, but also if the loop has not seen a step yet. Any thread. */
    public boolean isTimeInDoubt(long when) {
        return started && (isStep(wallMillis.getAsLong() - when - wallOffset) || pauses.isTimeInDoubt());
    }

    private boolean isStep(long millis) {
        return millis > toleranceMillis || -millis > maxSkewMillis;
    }

    /** Reads the wall clock at that monotonic time, and returns whether it has stepped. */
    public boolean advance(long when) {
        long offset = wallMillis.getAsLong() - when;
        if (!started) {
            wallOffset = offset;
            effectiveOffset = Math.max(offset, minMillis - when);
            started = true;
        } else if (when - now > toleranceMillis) {
            resumedAt = when;
        }
        now = when;
        long step = offset - wallOffset;
        boolean stepped = Math.abs(step) >= PauseDetector.FAILOVER_MILLIS;
        if (stepped && -step <= maxSkewMillis) {
            unconfirmed |= !isStep(step) && peers.hasAuthenticated(now);
            // This machine may have slept and its monotonic clock with it, or all clocks were adjusted.
            peers.clear();
        }
        if (isStep(step)) {
            steppedAt = when;
            answeredAt = NEVER;
            databaseAgreedAt = NEVER;
            peers.onLocalClockStepped();
            pauses.setTimeInDoubt(true);
        }
        wallOffset = offset;
        stepped |= skipped;
        skipped = false;
        return stepped;
    }

    /** Decides which time the node uses. Returns the step that it has begun to follow, negative if back; mostly 0. */
    public long decide(Witnesses witnesses) {
        long step = wallOffset - effectiveOffset;
        boolean answered = now - answeredAt < PeerClocks.READING_TTL_MILLIS;
        // Nodes on one host step together, so at first the clocks that have not answered count against the step.
        boolean follows =
                !isStep(step) || peers.confirmsLocalClock(wallOffset + now, now, answered ? 0 : witnesses.connected());
        if (!follows && !answered && (step > 0 || !peers.hasAuthenticated(now))) {
            follows = !witnesses.exist() || now - steppedAt >= ANSWER_TIMEOUT_MILLIS;
            unconfirmed = follows && witnesses.exist();
            if (follows && step > 0) {
                // What was read since the step was no answer: it may have waited in a buffer.
                peers.clear();
            }
        }
        if (follows) {
            effectiveOffset = wallOffset;
        }
        // Peers whose step the database contradicts keep their former time, and accept this node's timestamps.
        boolean backed = !unconfirmed && now - databaseAgreedAt < PeerClocks.READING_TTL_MILLIS;
        boolean wrong = !backed && peers.mayDiffer() && isOutvoted(unconfirmed || witnesses.isJoining());
        status = wrong ? Status.WRONG : !follows && answered ? Status.CONTRADICTED : Status.RIGHT;
        pauses.heartbeat(now, millis());
        pauses.setTimeInDoubt(!follows && !answered && step > 0);
        return follows && isStep(step) ? step : 0;
    }

    /** Whether the node does not follow its wall clock. */
    private boolean isHolding() {
        return effectiveOffset != wallOffset;
    }

    /** Whether other clocks should be read regularly: it holds its former time, or most peers differ. */
    public boolean isDisputed() {
        return isHolding() || (peers.mayDiffer() && isOutvoted(false));
    }

    /** A member has left or is dead, so its clock counts no more, unless this node has a reason to distrust its own. */
    public void onGone(NodeId node) {
        if (!unconfirmed && !isHolding()) {
            peers.forget(node);
        }
    }

    /** The clock of another node was read, now. */
    public void onPeerClock(NodeId node, long peerMillis, Source source) {
        if (source == Source.MESSAGE && now - resumedAt < SETTLE_MILLIS) {
            return;
        }
        boolean authenticated = source != Source.REFUSED_HANDSHAKE;
        peers.addReading(node, peerMillis, wallOffset + now, now, authenticated);
        unconfirmed &= !authenticated || Math.abs(peerMillis - millis()) > toleranceMillis;
        // A node that refuses the new time can delay it, but not outvote those that confirm it.
        if (authenticated || (isHolding() && !isStep(peerMillis - millis()))) {
            onAnswer(source == Source.HANDSHAKE);
        }
    }

    /** The clock of the database was read. It may be off for good, so it counts for the time to which it is nearer. */
    public void onDatabaseClock(long millis) {
        databaseAgreedAt = Math.abs(millis - millis()) <= toleranceMillis ? now : NEVER;
        if (isHolding()) {
            peers.onDatabaseVote(Math.abs(millis - wallOffset - now) < Math.abs(millis - millis()));
            onAnswer(false);
        }
    }

    /** A peer has refused a timestamp of this node. */
    public void onTimestampRefused() {
        unconfirmed = true;
    }

    private void onAnswer(boolean fresh) {
        if (fresh || now - steppedAt >= SETTLE_MILLIS) {
            answeredAt = now;
        }
    }

    /** A test has set all wall clocks forward while the loop was idle. That needs no confirmation, and is no pause. */
    public void skip(long millis) {
        long effective = effectiveOffset + millis;
        wallOffset = effective + wallOffset - effectiveOffset;
        effectiveOffset = effective;
        resumedAt = now;
        skipped = true;
        peers.clear();
        pauses.skipTo(now, millis());
    }

    /** Whether this node's time is so far ahead of that of most other nodes that they refuse what it writes. */
    public boolean isTooFarAhead() {
        return peers.mayDiffer() && peers.localAhead(millis(), now) > maxSkewMillis;
    }

    /** What is known of this clock. Any thread. */
    public Status status() {
        return status;
    }

    /** One clock is no majority, and anybody can claim a time in a handshake: these only outvote a distrusted one. */
    private boolean isOutvoted(boolean distrusted) {
        return Math.abs(peers.localAhead(millis(), now)) > maxSkewMillis
                || (distrusted && peers.allDiffer(millis(), now, maxSkewMillis));
    }

    /** Whether a difference of clocks was reported and lasts, or is about to be. */
    public boolean hasSkewToReport() {
        return !reporter.isSilent();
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
