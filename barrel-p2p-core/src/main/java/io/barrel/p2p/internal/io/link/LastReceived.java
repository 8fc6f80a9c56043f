package io.barrel.p2p.internal.io.link;

/**
 * Estimates when a packet was last received from a peer, from periodic samples of the packet count. Packets that
 * arrived between two samples are dated to the first, so the reported silence is never too short. Confined to the
 * loop.
 */
public final class LastReceived {

    private long lastCount;
    private long countedAt;
    private long receivedAt;

    /**
     * Starts as if a packet had just been received.
     *
     * @param now monotonic milliseconds
     */
    public LastReceived(long now) {
        countedAt = now;
        receivedAt = now;
    }

    /** Packets were counted. */
    public void onPacketCount(long received, long now) {
        if (received != lastCount) {
            lastCount = received;
            receivedAt = Math.max(receivedAt, countedAt);
        }
        countedAt = now;
    }

    /** Something from the peer has just arrived. */
    public void onReceived(long now) {
        receivedAt = now;
    }

    /** Time since the last packet, in milliseconds. */
    public long silenceMillis(long now) {
        return now - receivedAt;
    }
}
