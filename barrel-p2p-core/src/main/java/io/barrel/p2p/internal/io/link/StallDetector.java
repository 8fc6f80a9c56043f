package io.barrel.p2p.internal.io.link;

import java.util.function.LongSupplier;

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
public final class StallDetector {

    /** What to do after a tick. */
    public enum Action {
        /** Nothing is wrong. */
        NONE,
        /** Probe the peer for how many bytes have arrived. */
        PROBE,
        /** Send smaller packets, which is harmless after a false alarm. */
        SHRINK,
        /** Replace the link: the peer is alive, and frames do not get through in smaller packets either. */
        REPLACE,
        /** Replace the link: the peer is alive, and QUIC does not take what is to be sent to it. */
        UNBLOCK
    }

    /** How many ticks with a retransmission, and how many with a packet from the peer, count as proof. */
    private static final int MIN_EVIDENCE = 2;

    /**
     * After so many idle timeouts smaller packets are tried even if the peer is silent: it may have no reason to send
     * anything.
     */
    private static final int SILENT_TIMEOUTS = 4;

    /** Ticks after a frame was sent within which it is retransmitted if it is lost. */
    private static final int ACTIVE_TICKS = IdleDetector.TICKS_PER_TIMEOUT;

    /** As {@link #ACTIVE_TICKS}, after a retransmission: QUIC backs off exponentially. */
    private static final int SUSPECT_TICKS = 4 * ACTIVE_TICKS;

    private final long idleTimeoutMillis;
    private final LongSupplier minIdleMillis;
    private final long tickMillis;
    private long lastTick;
    private long lastRetransmitted;
    private long lastReceived;
    private long deliveredBytes;
    private int quietTicks = ACTIVE_TICKS;

    private int retransmitTicks;
    private int responsiveTicks;
    private long since;
    private boolean shrunk;

    /** How many consecutive probe responses reported no progress while frames were pending. */
    private int stalledResponses;

    private boolean waiting;
    private long waitingSince;

    /**
     * Starts with no frame in flight.
     *
     * @param idleTimeoutMillis for how long frames may fail to get through
     * @param minIdleMillis as {@link TransportListener#minIdleMillis}
     */
    public StallDetector(long idleTimeoutMillis, LongSupplier minIdleMillis) {
        this.minIdleMillis = minIdleMillis;
        this.idleTimeoutMillis = idleTimeoutMillis;
        this.tickMillis = Math.max(1, idleTimeoutMillis / IdleDetector.TICKS_PER_TIMEOUT);
    }

    /** A frame was sent. */
    public void onFrameSent() {
        quietTicks = 0;
    }

    /** Whether a frame may be in flight, so that ticks are needed. */
    public boolean isActive() {
        return quietTicks < (retransmitTicks > 0 ? SUSPECT_TICKS : ACTIVE_TICKS);
    }

    /**
     * The peer has responded to a probe.
     *
     * @param total bytes of frames that have arrived since the link began
     */
    public void onProbeResponse(long total) {
        if (total != deliveredBytes) {
            deliveredBytes = total;
            retransmitTicks = 0;
            waiting = false;
        } else if (waiting) {
            stalledResponses++;
        }
    }

    /**
     * To be called every quarter of the idle timeout while {@link #isActive}.
     *
     * @param now monotonic milliseconds
     * @param retransmitted how often QUIC has retransmitted a part of a stream since the link began
     * @param received packets received since then
     * @param hasPending whether frames wait that QUIC has not taken
     */
    public Action tick(long now, long retransmitted, long received, boolean hasPending) {
        if (now - lastTick > 2 * tickMillis) {
            // This process was paused, or no frame was in flight.
            retransmitTicks = 0;
            waiting = false;
        }
        lastTick = now;
        responsiveTicks += received == lastReceived ? 0 : 1;
        lastReceived = received;
        boolean retransmitting = retransmitted != lastRetransmitted;
        lastRetransmitted = retransmitted;
        if (!retransmitting) {
            quietTicks = hasPending ? 0 : quietTicks + 1;
            if (isStalled(now, hasPending)) {
                return Action.UNBLOCK;
            }
            if (retransmitTicks > 0) {
                return decide(now, false);
            }
            return hasPending ? Action.PROBE : Action.NONE;
        }
        waiting = false;
        quietTicks = 0;
        if (retransmitTicks++ == 0) {
            since = now;
            responsiveTicks = 0;
        }
        return decide(now, true);
    }

    /**
     * Whether pending frames are stuck, in a tick without a retransmission. Earlier retransmissions make no difference:
     * while the peer answers, QUIC soon notices if they are lost, too.
     */
    private boolean isStalled(long now, boolean hasPending) {
        if (hasPending && !waiting) {
            waitingSince = now;
            stalledResponses = 0;
        }
        waiting = hasPending;
        return hasPending && stalledResponses >= MIN_EVIDENCE && isTimedOut(now - waitingSince);
    }

    private boolean isTimedOut(long millis) {
        return millis >= idleTimeoutMillis && millis >= minIdleMillis.getAsLong();
    }

    private Action decide(long now, boolean retransmitting) {
        long suspectMillis = now - since;
        boolean peerAlive = responsiveTicks >= MIN_EVIDENCE;
        if (retransmitTicks < MIN_EVIDENCE) {
            return Action.PROBE;
        }
        if (!shrunk && suspectMillis >= (peerAlive ? idleTimeoutMillis / 2 : SILENT_TIMEOUTS * idleTimeoutMillis)) {
            shrunk = true;
            retransmitTicks = 0;
            return Action.SHRINK;
        }
        // Only if something was just retransmitted again: what was retransmitted before may have arrived meanwhile.
        boolean replace = shrunk && retransmitting && peerAlive && isTimedOut(suspectMillis);
        return replace ? Action.REPLACE : Action.PROBE;
    }
}
