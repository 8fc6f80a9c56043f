package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The path of a link. Window, packet size and packet counts are 0 if the transport does not know them. */
public record LinkPath(
        NodeId node,
        Optional<PeerAddress> address,
        int localPort,
        List<NodeId> via,
        Instant since,
        Duration roundTrip,
        long window,
        int packetSize,
        long packetsSent,
        long packetsLost,
        long bytesSent,
        long bytesReceived)
        implements PeerPath {}
