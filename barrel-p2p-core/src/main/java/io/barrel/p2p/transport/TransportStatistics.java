package io.barrel.p2p.transport;

/**
 * Counts of a transport since its start.
 *
 * @param bytesSent UDP payload bytes sent
 * @param bytesReceived UDP payload bytes received
 * @param links links that are up
 * @param pendingHandshakes connections that are not authenticated yet
 * @param dials dials in progress
 * @param framesIgnored frames of protocols this version does not know
 * @param framesMalformed frames that are too large or empty, and invalid messages about the link; each ended its link
 * @param handshakesShed inbound connections refused because too many were pending or waited to be read
 * @param preambleDropped streams refused because of their preamble
 * @param packetsSent packets sent on links
 * @param packetsLost packets of links that the peer did not acknowledge, although it acknowledged later ones
 * @param loopNanos processor time of the network thread; 0 if the JVM does not measure it
 */
public record TransportStatistics(
        long bytesSent,
        long bytesReceived,
        int links,
        int pendingHandshakes,
        int dials,
        long framesIgnored,
        long framesMalformed,
        long handshakesShed,
        long preambleDropped,
        long packetsSent,
        long packetsLost,
        long loopNanos) {

    /** All counts at 0. */
    public static final TransportStatistics NONE = new TransportStatistics(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
}
