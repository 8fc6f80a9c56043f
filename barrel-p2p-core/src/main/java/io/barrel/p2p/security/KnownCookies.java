package io.barrel.p2p.security;

import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cookies that a node accepts, and which one each peer uses, because a new cookie is rolled out node by node.
 * Confined to the loop.
 */
final class KnownCookies {

    /** The maximum number of peers whose cookie is remembered; the one met longest ago is forgotten first. */
    static final int MAX_PEERS = 4_096;

    private final Cookie present;
    private final List<Cookie> accepted;
    private final Map<NodeId, Cookie> ofPeers = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * The cookie to try with a peer that was not met yet: during a change all accept the former one, until one refuses
     * it.
     */
    private Cookie likely;

    KnownCookies(AuthConfig config) {
        this.present = config.cookie();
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
    Cookie towards(NodeId peer, List<Cookie> refused) {
        return Stream.concat(Stream.of(ofPeers.getOrDefault(peer, likely), likely), accepted.stream())
                .filter(cookie -> !refused.contains(cookie))
                .findFirst()
                .orElse(null);
    }

    /**
     * That peer has that cookie.
     *
     * @param refused those that it has refused before
     */
    void met(NodeId peer, Cookie cookie, List<Cookie> refused) {
        if (!refused.isEmpty()) {
            likely = cookie;
        }
        remember(peer, cookie);
    }

    /** That peer has stopped. When it comes back, it was started after this node and so has the current cookie. */
    void ended(NodeId peer) {
        remember(peer, present);
    }

    private void remember(NodeId peer, Cookie cookie) {
        if (accepted.size() == 1) {
            return;
        }
        ofPeers.put(peer, cookie);
        if (ofPeers.size() > MAX_PEERS) {
            ofPeers.remove(ofPeers.keySet().iterator().next());
        }
    }
}
