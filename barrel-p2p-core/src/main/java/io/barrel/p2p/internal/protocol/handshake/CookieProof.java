package io.barrel.p2p.internal.protocol.handshake;

import static java.util.Objects.requireNonNull;

import io.barrel.p2p.internal.protocol.handshake.HandshakeParameters.Role;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a handshake in which both ends prove that they know the cookie. While the cookie of a cluster changes
 * there are several: the client chooses the one to prove, and the server accepts any that it knows.
 */
final class CookieProof {

    private final LocalAuthContext local;
    private final boolean client;
    private final List<Cookie> refusedBefore;
    private final byte[] localNonce;
    private @Nullable CookieExchange exchange;

    /** Makes the nonce of this end. */
    CookieProof(LocalAuthContext local, HandshakeParameters connection) {
        this.local = local;
        this.client = connection.role() == Role.CLIENT;
        this.refusedBefore = connection.refusedCookies();
        this.localNonce = local.nonce();
    }

    AuthMessage.CookieNonce nonce() {
        return new AuthMessage.CookieNonce(localNonce);
    }

    /** The peer has sent its nonce. */
    void begin(NodeId peer, byte[] peerNonce, ChannelBinding binding) {
        if (MessageDigest.isEqual(peerNonce, localNonce)) {
            throw new HandshakeException(AuthFailure.COOKIE_MISMATCH, peer + " sent this node's own nonce back");
        }
        // A server learns from the proof which cookie the client has.
        Cookie known = client ? local.cookies().cookieFor(peer, refusedBefore) : null;
        Cookie cookie = known == null ? local.config().cookie() : known;
        byte[] certificates = binding.ofConnection();
        exchange = client
                ? new CookieExchange(cookie, localNonce, peerNonce, certificates)
                : new CookieExchange(cookie, peerNonce, localNonce, certificates);
    }

    /** The proof of this end; that of a server only after {@link #check}. */
    AuthMessage.Proof localProof() {
        return new AuthMessage.Proof(requireExchange().proof(client ? Role.CLIENT : Role.SERVER));
    }

    /** The peer has sent its proof. */
    void check(NodeId peer, byte[] mac) {
        CookieExchange current = requireExchange();
        CookieExchange proved = client
                ? current.provedBy(Role.SERVER, mac, List.of(current.cookie()))
                : current.provedBy(Role.CLIENT, mac, local.cookies().accepted());
        if (proved == null) {
            throw new HandshakeException(
                    AuthFailure.COOKIE_MISMATCH,
                    peer + " does not know the cookie of this cluster: check barrel.p2p.cookie on both nodes");
        }
        exchange = proved;
    }

    /**
     * The peer has refused the cookie that this end proved.
     *
     * @return all that it has refused; empty if this end has no other to try
     */
    List<Cookie> onRefused(NodeId peer) {
        List<Cookie> refused = new ArrayList<>(refusedBefore);
        refused.add(requireExchange().cookie());
        return local.cookies().cookieFor(peer, refused) == null ? List.of() : List.copyOf(refused);
    }

    /** The handshake has succeeded: remembers which cookie the peer has. */
    void onSucceeded(NodeId peer) {
        local.cookies().onAuthenticated(peer, requireExchange().cookie(), refusedBefore);
    }

    long linkId() {
        return requireExchange().linkId();
    }

    private CookieExchange requireExchange() {
        return requireNonNull(exchange);
    }
}
