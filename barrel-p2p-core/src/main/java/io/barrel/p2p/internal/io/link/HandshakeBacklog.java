package io.barrel.p2p.internal.io.link;

import java.util.function.LongConsumer;

/**
 * Decides which Initial packets an overloaded node drops (docs/contributing/protocol.md, section 8.9). A handshake that
 * has begun waits for its peer, so only packets count that wait in the node's own socket. To find them, the node sends
 * itself a marker: what it reads before the marker was in the socket when the marker was sent. Times are monotonic
 * milliseconds. On the loop.
 */
public final class HandshakeBacklog {

    /** So many packets of a backlog are accepted, however long they have waited. */
    private static final int MIN_BACKLOG = 8;

    /** One period of a CPU limit. With longer waits, simulated clusters start more slowly. */
    private static final long MAX_WAIT_MILLIS = 100;

    /** As in CoDel, a shorter backlog is a burst and is accepted. A client retransmits only after about this time. */
    private static final long BURST_MILLIS = 1_000;

    /** Once a node sheds, it expects the clients to retry for this long. Their retries are no new burst. */
    private static final long RETRY_MILLIS = 10_000;

    /** After this time a marker counts as lost, as to a full socket or a firewall. */
    private static final long MARKER_TIMEOUT_MILLIS = 3_000;

    private boolean awaitsMarker;
    private boolean markersArrive;
    private long markedAt;
    private int backlog;

    /** When the current series of backlogs began, and when the last of them was seen. */
    private long behindSince;

    private long behindAt = Long.MIN_VALUE / 2;

    /**
     * An Initial packet was read; returns whether to drop it.
     *
     * @param sendMarker sends a marker with that number to the socket from which the packet was read
     */
    public boolean sheds(long now, LongConsumer sendMarker) {
        if (!awaitsMarker || now - markedAt >= MARKER_TIMEOUT_MILLIS) {
            markersArrive &= !awaitsMarker;
            awaitsMarker = true;
            markedAt = now;
            backlog = 0;
        }
        if (++backlog <= MIN_BACKLOG) {
            // Repeated, so that a single loss does not look like a backlog.
            sendMarker.accept(markedAt);
            return false;
        }
        if (now - markedAt < MAX_WAIT_MILLIS || !markersArrive) {
            return false;
        }
        boolean hasShed = behindAt - behindSince >= BURST_MILLIS;
        if (markedAt - behindAt >= (hasShed ? RETRY_MILLIS : BURST_MILLIS)) {
            behindSince = markedAt;
        }
        behindAt = now;
        return now - behindSince >= BURST_MILLIS;
    }

    /** A marker with that number was read. */
    public void onMarker(long number) {
        markersArrive = true;
        if (number == markedAt) {
            awaitsMarker = false;
        }
    }
}
