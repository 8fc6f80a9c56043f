package io.barrel.p2p;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.Limits;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.base.framing.SessionCodec;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.PeerAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the address and metadata that a node will advertise, before it contacts peers, which would reject them. */
final class AdvertisementValidator {

    private static final int MAX_HOST = 255;

    /** Encoding overhead of a key-value pair, in bytes. */
    private static final int MAX_PAIR_OVERHEAD = 12;

    private AdvertisementValidator() {}

    /**
     * Refuses an address that no peer could dial.
     *
     * @param host an address or a name; null if the node finds it out itself
     * @param port 0 for the port that is bound
     * @throws InvalidConfigurationException naming {@code advertise-address}
     */
    static void checkAddress(@Nullable String host, int port) {
        if (port < 0 || port > 65_535) {
            throw invalid(
                    host == null ? port : host + ":" + port, "must name a UDP port from 1 to 65535, or none", null);
        }
        if (host == null) {
            return;
        }
        PeerAddress address;
        try {
            address = new PeerAddress(host, port == 0 ? 1 : port);
        } catch (MalformedInputException e) {
            throw invalid(
                    host,
                    "must be a host name or IP address, with a port if peers must dial a port other than listen-port",
                    e);
        }
        // An IP address needs no look-up, and a host with a colon can only be one.
        boolean literal = host.indexOf(':') >= 0 || host.equals("0.0.0.0");
        if (literal && isWildcardOrInvalid(host)) {
            throw invalid(
                    port == 0 ? host : address, "must be an address that peers can dial, such as 192.0.2.7", null);
        }
    }

    private static boolean isWildcardOrInvalid(String literal) {
        try {
            return InetAddress.getByName(literal).isAnyLocalAddress();
        } catch (UnknownHostException e) {
            return true;
        }
    }

    /**
     * Refuses metadata that no peer would accept.
     *
     * @throws InvalidConfigurationException naming {@code metadata}
     */
    static void checkMetadata(Map<String, String> metadata) {
        if (Bounds.bytes(metadata) + MAX_PAIR_OVERHEAD * metadata.size() <= Limits.MAX_METADATA) {
            // Such small metadata always fits into a session, so the start need not load the encoder's classes.
            return;
        }
        // The worst case: every other field of the session has its greatest length.
        Session largest = new Session(
                1,
                1,
                List.of(),
                new PeerAddress("h".repeat(MAX_HOST), 65_535),
                -1,
                -1,
                Integer.MAX_VALUE,
                "€".repeat(Limits.MAX_CLUSTER_NAME),
                metadata,
                null,
                false,
                null);
        try {
            SessionCodec.encode(largest);
        } catch (MalformedInputException e) {
            InvalidConfigurationException refusal = new InvalidConfigurationException(
                    "metadata",
                    metadata.size() + " pairs",
                    "must be shorter or fewer, at most " + Limits.MAX_METADATA + " bytes of keys and values: "
                            + e.getMessage());
            refusal.initCause(e);
            throw refusal;
        }
    }

    private static InvalidConfigurationException invalid(
            Object value, String problem, @Nullable MalformedInputException cause) {
        InvalidConfigurationException refusal = new InvalidConfigurationException("advertise-address", value, problem);
        if (cause != null) {
            refusal.initCause(cause);
        }
        return refusal;
    }
}
