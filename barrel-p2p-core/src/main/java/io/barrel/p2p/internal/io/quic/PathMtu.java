package io.barrel.p2p.internal.io.quic;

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
 * @param maxSize the largest UDP payload to probe for, at least {@link #UNPROBED}
 */
record PathMtu(int maxSize) {

    /** What QUIC may send on any path (RFC 9000, section 14.2). */
    static final int UNPROBED = 1_200;

    /** The size for loopback, where it is seven times as fast as small datagrams, and the largest that is received. */
    static final int MAX_SIZE = 16_000;

    /** Bytes that may leave before anything was acknowledged: ten datagrams (RFC 9002, section 7.2). */
    private static final int INITIAL_WINDOW = 10 * UNPROBED;

    /** Less than this and the handshake would take another round trip. */
    private static final int MIN_PACKETS = 2;

    /** Headers of IPv6 and UDP. */
    private static final int HEADERS = 48;

    private static final int ETHERNET = 1_500;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.PathSize");

    /** Whether there is anything to probe for. */
    boolean isProbed() {
        return maxSize > UNPROBED;
    }

    /** The initial congestion window in datagrams; the codec counts each as {@link #maxSize} bytes. */
    int initialWindow() {
        return Math.max(MIN_PACKETS, INITIAL_WINDOW / maxSize);
    }

    /**
     * The size for paths from an address. Where packets may be fragmented there is no probe beyond loopback: one that
     * was fragmented on the way would look as if the path carried its size.
     */
    static PathMtu of(InetAddress bound, boolean dontFragment) {
        if (bound.isLoopbackAddress()) {
            return new PathMtu(MAX_SIZE);
        }
        return dontFragment ? ofMtu(interfaceMtu(bound)) : new PathMtu(UNPROBED);
    }

    /** The size for paths that begin with a link of that MTU: two datagrams fit into the initial window. */
    static PathMtu ofMtu(int mtu) {
        return new PathMtu(Math.max(UNPROBED, Math.min(mtu - HEADERS, INITIAL_WINDOW / MIN_PACKETS)));
    }

    /** The MTU of an address's interface; for the wildcard address, the largest MTU of all but loopback. */
    private static int interfaceMtu(InetAddress bound) {
        int maxSize = 0;
        try {
            for (NetworkInterface link : Collections.list(NetworkInterface.getNetworkInterfaces())) {
                boolean serves = bound.isAnyLocalAddress()
                        || Collections.list(link.getInetAddresses()).contains(bound);
                if (serves && link.isUp() && !link.isLoopback()) {
                    maxSize = Math.max(maxSize, link.getMTU());
                }
            }
        } catch (SocketException e) {
            log.atDebug().setCause(e).log("The MTU of the network interfaces is not known");
        }
        return maxSize == 0 ? ETHERNET : maxSize;
    }
}
