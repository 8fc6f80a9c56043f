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
    private long rttMillis;
    private long packetsSent;
    private long packetsReceived;
    private long bytesSent;
    private long bytesReceived;
    private long framesSent;
    private long framesReceived;

    ConnectionCounters(Instant since, long now) {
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

    void onRttSample(long rttMillis) {
        this.rttMillis = rttMillis;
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
                since, TimeUnit.MILLISECONDS.toNanos(rttMillis), bytesSent, bytesReceived, framesSent, framesReceived);
    }

    /** The path to that peer. Nothing in memory limits the window or the size of packets. */
    PeerPath path(NodeId peer, PeerAddress address) {
        return new LinkPath(
                peer,
                Optional.of(address),
                0,
                List.of(),
                since,
                Duration.ofMillis(rttMillis),
                0,
                0,
                packetsSent,
                0,
                bytesSent,
                bytesReceived);
    }
}
