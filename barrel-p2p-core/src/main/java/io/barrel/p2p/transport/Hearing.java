package io.barrel.p2p.transport;

/**
 * Estimates when a packet was last received from a peer, from periodic samples of the packet count. Packets that
 * arrived between two samples are dated to the first, so the reported silence is never too short. Confined to the
 * loop.
 */
public final class Hearing {

    private long counted;
    private long countedAt;
    private long heardAt;

    /**
     * Starts as if a packet had just been received.
     *
     * @param now monotonic milliseconds
     */
    public Hearing(long now) {
        countedAt = now;
        heardAt = now;
    }

    /** Packets were counted. */
    public void count(long received, long now) {
        if (received != counted) {
            counted = received;
            heardAt = Math.max(heardAt, countedAt);
        }
        countedAt = now;
    }

    /** Something from the peer has just arrived. */
    public void heard(long now) {
        heardAt = now;
    }

    /** Time since the last packet, in milliseconds. */
    public long silence(long now) {
        return now - heardAt;
    }
}
