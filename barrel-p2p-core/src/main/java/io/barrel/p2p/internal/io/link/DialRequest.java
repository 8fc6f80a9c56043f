package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One dial, compared by identity.
 *
 * @see Transport#dial
 */
public final class DialRequest {

    /** Responses may be fast again after this time. */
    private static final long MAX_EXTENSION_MILLIS = 1_000;

    private final PeerAddress address;
    private final @Nullable NodeId expected;
    private final long replaces;
    private final boolean racing;
    private final long timeoutMillis;
    private final @Nullable Route route;

    /**
     * A dial.
     *
     * @param address the address to dial
     * @param expected who must answer; null accepts any node
     * @param replaces the id of the lost link this one replaces, 0 for none
     * @param racing whether to start further attempts after 150 and 300 ms, so that one lost packet does not cost a
     *     second; the first connection wins and only it authenticates
     * @param timeoutMillis how long until the QUIC connection must be up; the handshake then has a timeout of its own
     */
    public DialRequest(
            PeerAddress address, @Nullable NodeId expected, long replaces, boolean racing, long timeoutMillis) {
        this(address, expected, replaces, racing, timeoutMillis, null);
    }

    private DialRequest(
            PeerAddress address,
            @Nullable NodeId expected,
            long replaces,
            boolean racing,
            long timeoutMillis,
            @Nullable Route route) {
        this.route = route;
        this.address = address;
        this.expected = expected;
        this.replaces = replaces;
        this.racing = racing;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * A dial over other nodes, which pass its packets on.
     *
     * @param route the route to the node to dial
     * @param address the address the target advertises
     * @param replaces as in the constructor
     * @param timeoutMillis as in the constructor
     */
    public static DialRequest over(Route route, PeerAddress address, long replaces, long timeoutMillis) {
        return new DialRequest(address, route.target(), replaces, false, timeoutMillis, route);
    }

    /** The route over other nodes; empty for a direct dial. */
    public Optional<Route> route() {
        return Optional.ofNullable(route);
    }

    /** The address to dial. */
    public PeerAddress address() {
        return address;
    }

    /** Who must answer; null accepts any node. */
    public @Nullable NodeId expected() {
        return expected;
    }

    /** The id of the lost link this one replaces, 0 for none. */
    public long replaces() {
        return replaces;
    }

    /** Whether further attempts race the first. */
    public boolean racing() {
        return racing;
    }

    /** Milliseconds until the QUIC connection must be up. */
    public long timeoutMillis() {
        return timeoutMillis;
    }

    /**
     * For how many more milliseconds a dial whose timeout has expired is to wait, because responses are slow; 0 if it
     * has failed.
     */
    public static long extensionMillis(long elapsedMillis, TransportListener listener) {
        return Math.max(0, Math.min(MAX_EXTENSION_MILLIS, 2 * listener.minIdleMillis() - elapsedMillis));
    }

    @Override
    public String toString() {
        return "dial of " + (expected == null ? "" : expected + " at ") + address
                + (route == null ? "" : " over " + route);
    }
}
