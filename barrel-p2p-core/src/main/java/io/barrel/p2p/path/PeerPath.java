package io.barrel.p2p.path;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The path to a linked node at one moment. Counts begin with the link, and start at 0 again when it is replaced, for
 * instance after a rotation of the certificate. Immutable.
 */
public interface PeerPath {

    /** The node at the other end. */
    NodeId node();

    /** Where its packets come from now, which a NAT may change; empty if other nodes relay them. */
    Optional<PeerAddress> address();

    /**
     * The UDP port of this node that its packets leave from: the one it listens at, until the link is {@linkplain
     * Paths#migrate moved}. 0 if other nodes relay them, and in a cluster in memory.
     */
    int localPort();

    /** The nodes that relay the packets, in order from this node to the other end; empty if there are none. */
    List<NodeId> via();

    /** When the link was opened. */
    Instant since();

    /** The round-trip time, averaged over the latest packets (RFC 9002, section 5.3). */
    Duration roundTrip();

    /**
     * How many bytes may be in flight before the peer has acknowledged any: the congestion window. It shrinks when
     * packets are lost. 0 in a cluster in memory, where nothing limits them.
     */
    long window();

    /** The current maximum size of a packet in bytes, without the headers of IP and UDP; 0 in a cluster in memory. */
    int packetSize();

    /** How many packets were sent. */
    long packetsSent();

    /** How many of them were not acknowledged in time. Their content was retransmitted. */
    long packetsLost();

    /** How many bytes were sent, without the headers of IP and UDP. */
    long bytesSent();

    /** How many bytes were received, without the headers of IP and UDP. */
    long bytesReceived();
}
