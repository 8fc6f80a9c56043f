package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.io.link.LinkPath;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.transport.LinkStatistics;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The traffic counters of one end of a connection. */
final class ConnectionCounters {

    private final Instant since;
    private long lastReceivedAt;
    private final boolean smoothed;
    private double rttMillis = -1;
    private double rttVariation;
    private long packetsSent;
    private long packetsReceived;
    private long bytesSent;
    private long bytesReceived;
    private long framesSent;
    private long framesReceived;

    /** {@code smoothed} says whether the round-trip time is QUIC's estimate, or just the latest sample. */
    ConnectionCounters(Instant since, long now, boolean smoothed) {
        this.smoothed = smoothed;
        this.since = since;
        this.lastReceivedAt = now;
    }

    void sent(int bytes) {
        packetsSent++;
        bytesSent += bytes;
    }

    void received(int bytes, long now) {
        packetsReceived++;
        bytesReceived += bytes;
        lastReceivedAt = now;
    }

    /** As RFC 9002, section 5.3. */
    void onRttSample(long millis) {
        boolean replaces = !smoothed || rttMillis < 0;
        rttVariation = replaces ? millis / 2.0 : (3 * rttVariation + Math.abs(rttMillis - millis)) / 4;
        rttMillis = replaces ? millis : (7 * rttMillis + millis) / 8;
    }

    private long rttMillis() {
        return Math.max(0, Math.round(rttMillis));
    }

    /** After how many milliseconds a packet is overdue: RFC 9002, sections 6.2.1 and 6.2.2. */
    long probeTimeoutMillis() {
        return rttMillis < 0 ? 1_000 : Math.round(rttMillis + 4 * rttVariation) + 25;
    }

    void frameSent() {
        framesSent++;
    }

    void frameReceived() {
        framesReceived++;
    }

    long lastReceivedAt() {
        return lastReceivedAt;
    }

    long packetsReceived() {
        return packetsReceived;
    }

    LinkStatistics statistics() {
        return new LinkStatistics(
                since,
                TimeUnit.MILLISECONDS.toNanos(rttMillis()),
                bytesSent,
                bytesReceived,
                framesSent,
                framesReceived);
    }

    /** The path to that peer. Nothing in memory limits the window or the size of packets. */
    PeerPath path(NodeId peer, PeerAddress address) {
        return new LinkPath(
                peer,
                Optional.of(address),
                0,
                List.of(),
                since,
                Duration.ofMillis(rttMillis()),
                0,
                0,
                packetsSent,
                0,
                bytesSent,
                bytesReceived);
    }
}
