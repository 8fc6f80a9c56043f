package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cookies that a node accepts, and which one each peer uses, because a new cookie is rolled out node by node.
 * Confined to the loop.
 */
final class CookieKeyring {

    /** The maximum number of peers whose cookie is remembered; the one met longest ago is forgotten first. */
    static final int MAX_PEERS = 4_096;

    private final Cookie current;
    private final List<Cookie> accepted;
    private final Map<NodeId, Cookie> byPeer = new LruMap<>(MAX_PEERS);

    /**
     * The cookie to try with a peer that was not met yet. During a change of the cookie all nodes accept the former
     * one, so it is tried until a peer refuses it.
     */
    private Cookie likely;

    CookieKeyring(AuthConfig config) {
        this.current = config.cookie();
        this.accepted = Stream.concat(config.previousCookies().stream(), Stream.of(config.cookie()))
                .distinct()
                .toList();
        this.likely = accepted.get(0);
    }

    /** The cookies that a peer may prove, at least one. */
    List<Cookie> accepted() {
        return accepted;
    }

    /**
     * The cookie to prove to that peer.
     *
     * @param refused those that it has refused
     * @return null if it has refused all
     */
    @Nullable
    Cookie cookieFor(NodeId peer, List<Cookie> refused) {
        return Stream.concat(Stream.of(byPeer.getOrDefault(peer, likely), likely), accepted.stream())
                .filter(cookie -> !refused.contains(cookie))
                .findFirst()
                .orElse(null);
    }

    /**
     * That peer has that cookie.
     *
     * @param refused those that it has refused before
     */
    void onAuthenticated(NodeId peer, Cookie cookie, List<Cookie> refused) {
        if (!refused.isEmpty()) {
            likely = cookie;
        }
        remember(peer, cookie);
    }

    /** That peer has stopped. When it comes back, it was started after this node and so has the current cookie. */
    void onPeerStopped(NodeId peer) {
        remember(peer, current);
    }

    private void remember(NodeId peer, Cookie cookie) {
        if (accepted.size() > 1) {
            byPeer.put(peer, cookie);
        }
    }
}
