package io.barrel.p2p.transport.quic;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The upper bound of path MTU discovery. Each connection begins with datagrams of {@link #UNPROBED} bytes; larger
 * ones are sent when a probe of their size was acknowledged (RFC 9000, section 14.3).
 *
 * @param largest the largest UDP payload to probe for, at least {@link #UNPROBED}
 */
record PathSize(int largest) {

    /** What QUIC may send on any path (RFC 9000, section 14.2). */
    static final int UNPROBED = 1_200;

    /** The size for loopback, where it is seven times as fast as small datagrams, and the largest that is received. */
    static final int LARGEST = 16_000;

    /** Bytes that may leave before anything was acknowledged: ten datagrams (RFC 9002, section 7.2). */
    private static final int INITIAL_WINDOW = 10 * UNPROBED;

    /** Less than this and the handshake would take another round trip. */
    private static final int LEAST_PACKETS = 2;

    /** Headers of IPv6 and UDP. */
    private static final int HEADERS = 48;

    private static final int ETHERNET = 1_500;

    private static final Logger log = LoggerFactory.getLogger(PathSize.class);

    /** Whether there is anything to probe for. */
    boolean isProbed() {
        return largest > UNPROBED;
    }

    /** The initial congestion window in datagrams; the codec counts each as {@link #largest} bytes. */
    int initialWindow() {
        return Math.max(LEAST_PACKETS, INITIAL_WINDOW / largest);
    }

    /**
     * The size for paths from an address. Where packets may be fragmented there is no probe beyond loopback: one that was
     * fragmented on the way would look as if the path carried its size.
     */
    static PathSize of(InetAddress bound, boolean whole) {
        if (bound.isLoopbackAddress()) {
            return new PathSize(LARGEST);
        }
        return whole ? ofLink(linkSize(bound)) : new PathSize(UNPROBED);
    }

    /** The size for paths that begin with a link of that MTU: two datagrams fit into the initial window. */
    static PathSize ofLink(int mtu) {
        return new PathSize(Math.max(UNPROBED, Math.min(mtu - HEADERS, INITIAL_WINDOW / LEAST_PACKETS)));
    }

    /** The MTU of the interface of an address, of the wildcard the largest of all that lead elsewhere. */
    private static int linkSize(InetAddress bound) {
        int largest = 0;
        try {
            for (NetworkInterface link : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                boolean serves = bound.isAnyLocalAddress()
                        || Collections.list(link.getInetAddresses()).contains(bound);
                if (serves && link.isUp() && !link.isLoopback()) {
                    largest = Math.max(largest, link.getMTU());
                }
            }
        } catch (SocketException e) {
            log.atDebug().setCause(e).log("The MTU of the network interfaces is not known");
        }
        return largest == 0 ? ETHERNET : largest;
    }
}
