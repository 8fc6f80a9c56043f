package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The paths to linked nodes.
 *
 * @param paths the nearest {@value #LIMIT}, by round-trip time
 * @param total how many there are
 */
record PathsDescriptor(List<Path> paths, int total) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static PathsDescriptor of(List<PeerPath> paths) {
        return new PathsDescriptor(paths.stream().limit(LIMIT).map(Path::of).toList(), paths.size());
    }

    /**
     * A path.
     *
     * @param node the node at the other end
     * @param address address that its packets come from now; null if other nodes relay them
     * @param localPort UDP port of this node that its packets leave from; 0 if other nodes relay them
     * @param via the nodes that relay the packets, in order from this node; empty if there are none
     * @param since when the link was opened, with which the counts begin
     * @param rttMillis smoothed round-trip time
     * @param window how many bytes may be in flight
     * @param packetSize the maximum packet size in bytes
     * @param packetsSent packets sent
     * @param packetsLost how many of them were not acknowledged in time
     * @param bytesSent UDP payload bytes sent
     * @param bytesReceived UDP payload bytes received
     */
    public record Path(
            String node,
            @Nullable String address,
            int localPort,
            List<String> via,
            Instant since,
            double rttMillis,
            long window,
            int packetSize,
            long packetsSent,
            long packetsLost,
            long bytesSent,
            long bytesReceived)
            implements OperationResponseBody {

        static Path of(PeerPath path) {
            return new Path(
                    path.node().value(),
                    path.address().map(PeerAddress::toString).orElse(null),
                    path.localPort(),
                    path.via().stream().map(NodeId::value).toList(),
                    path.since(),
                    path.roundTrip().toNanos() / 1e6,
                    path.window(),
                    path.packetSize(),
                    path.packetsSent(),
                    path.packetsLost(),
                    path.bytesSent(),
                    path.bytesReceived());
        }
    }
}
