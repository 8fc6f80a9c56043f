package io.barrel.p2p.transport;

/**
 * Detects that frames do not get through to a peer that is alive. There are two causes:
 *
 * <ul>
 *   <li>On a path whose MTU has shrunk, small packets pass and large ones are always lost (an MTU black hole). The
 * symptom is that QUIC retransmits while nothing more arrives. A link that is only slow makes progress between
 * retransmissions, and a stopped peer sends nothing.
 *   <li>QUIC is blocked on flow control credit that was lost. The codec does not always retransmit its MAX_DATA frames
 * (github.com/cloudflare/quiche/pull/2354). The symptom is that frames are pending, nothing is retransmitted, and
 * nothing more arrives though the peer responds.
 * </ul>
 *
 * Confined to the loop.
 */
public final class Passage {

    /** What to do after a tick. */
    public enum Advice {
        /** Nothing is wrong. */
        NONE,
        /** Probe the peer for how many bytes have arrived. */
        ASK,
        /** Send smaller packets, which is harmless after a false alarm. */
        SHRINK,
        /** Replace the link: the peer is alive, and frames do not get through in smaller packets either. */
        REPLACE,
        /** Replace the link: the peer is alive, and QUIC does not take what is to be sent to it. */
        UNBLOCK
    }

    /** How many ticks with a retransmission, and how many with a packet from the peer, count as proof. */
    private static final int PROOF = 2;

    /**
     * After so many idle timeouts smaller packets are tried even if the peer is silent: it may have no reason to send
     * anything.
     */
    private static final int SILENT_TIMEOUTS = 4;

    /** Ticks after a frame was sent within which it is retransmitted if it is lost. */
    private static final int OPEN_TICKS = Liveness.TICKS_PER_TIMEOUT;

    /** The same after a retransmission: QUIC backs off exponentially. */
    private static final int DOUBTFUL_TICKS = 4 * OPEN_TICKS;

    /** Maximum number of probes to a peer that has responded to none: an older release does not know them. */
    private static final int MAX_UNANSWERED = 4;

    private final long idleTimeoutMillis;
    private final long tickMillis;
    private long lastTick;
    private long lastRepeated;
    private long lastReceived;
    private long arrived;
    private int unanswered;
    private int quietTicks = OPEN_TICKS;

    private int repetitions;
    private int signs;
    private long since;
    private boolean shrunk;

    /** How many consecutive probe responses reported no progress while frames were pending. */
    private int standstills;

    private boolean waiting;
    private long waitingSince;

    /**
     * Starts with no frame in flight.
     *
     * @param idleTimeoutMillis for how long frames may fail to get through
     */
    public Passage(long idleTimeoutMillis) {
        this.idleTimeoutMillis = idleTimeoutMillis;
        this.tickMillis = Math.max(1, idleTimeoutMillis / Liveness.TICKS_PER_TIMEOUT);
    }

    /** A frame was sent. */
    public void sent() {
        quietTicks = 0;
    }

    /** Whether a frame may be in flight, so that ticks are needed. */
    public boolean isOpen() {
        return quietTicks < (repetitions > 0 ? DOUBTFUL_TICKS : OPEN_TICKS);
    }

    /**
     * The peer has responded to a probe.
     *
     * @param total bytes of frames that have arrived since the link began
     */
    public void answered(long total) {
        unanswered = -1;
        if (total != arrived) {
            arrived = total;
            repetitions = 0;
            waiting = false;
        } else if (waiting) {
            standstills++;
        }
    }

    /**
     * To be called every quarter of the idle timeout while {@link #isOpen}.
     *
     * @param now monotonic milliseconds
     * @param repeated how often QUIC has retransmitted a part of a stream since the link began
     * @param received packets received since then
     * @param waits whether frames wait that QUIC has not taken
     */
    public Advice tick(long now, long repeated, long received, boolean waits) {
        if (now - lastTick > 2 * tickMillis) {
            // This process was paused, or no frame was in flight.
            repetitions = 0;
            waiting = false;
        }
        lastTick = now;
        signs += received == lastReceived ? 0 : 1;
        lastReceived = received;
        boolean again = repeated != lastRepeated;
        lastRepeated = repeated;
        if (!again) {
            quietTicks = waits ? 0 : quietTicks + 1;
            if (standsStill(now, waits)) {
                return Advice.UNBLOCK;
            }
            if (repetitions > 0) {
                return advise(now, false);
            }
            return waits ? ask() : introduction();
        }
        waiting = false;
        quietTicks = 0;
        if (repetitions++ == 0) {
            since = now;
            signs = 0;
        }
        return advise(now, true);
    }

    /**
     * Nothing was retransmitted. What was retransmitted before makes no difference: while the peer answers, QUIC soon notices if that is
     * lost, too.
     */
    private boolean standsStill(long now, boolean waits) {
        if (waits && !waiting) {
            waitingSince = now;
            standstills = 0;
        }
        waiting = waits;
        return waits && standstills >= PROOF && now - waitingSince >= idleTimeoutMillis;
    }

    private Advice advise(long now, boolean again) {
        long doubtful = now - since;
        boolean isThere = signs >= PROOF;
        if (repetitions < PROOF) {
            return ask();
        }
        if (!shrunk && doubtful >= (isThere ? idleTimeoutMillis / 2 : SILENT_TIMEOUTS * idleTimeoutMillis)) {
            shrunk = true;
            repetitions = 0;
            return Advice.SHRINK;
        }
        // Only if something was just retransmitted again: what was retransmitted before may have arrived meanwhile.
        boolean replace = shrunk && again && isThere && unanswered < 0 && doubtful >= idleTimeoutMillis;
        return replace ? Advice.REPLACE : ask();
    }

    /**
     * Sends one probe up front, to learn whether the peer supports them: later it may not receive any.
     */
    private Advice introduction() {
        return unanswered < 0 ? Advice.NONE : ask();
    }

    private Advice ask() {
        if (unanswered >= MAX_UNANSWERED) {
            return Advice.NONE;
        }
        unanswered += unanswered < 0 ? 0 : 1;
        return Advice.ASK;
    }
}
