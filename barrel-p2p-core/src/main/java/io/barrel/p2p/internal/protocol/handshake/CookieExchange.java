package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.protocol.handshake.HandshakeParameters.Role;
import io.barrel.p2p.security.Cookie;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * The proof that both ends know the cookie, without sending it: an HMAC over two nonces and the connection's
 * certificates, with a role label that prevents reflection of one end's proof.
 */
@SuppressWarnings("ArrayRecordComponent") // made for one use, never compared
record CookieExchange(Cookie cookie, byte[] clientNonce, byte[] serverNonce, byte[] connectionBinding) {

    /** {@code HMAC-SHA-256(cookie, "client" or "server" ‖ clientNonce ‖ serverNonce ‖ connectionBinding)}. */
    byte[] proof(Role prover) {
        String label = prover == Role.CLIENT ? "client" : "server";
        Mac mac = cookie.newMac();
        mac.update(label.getBytes(StandardCharsets.US_ASCII));
        mac.update(clientNonce);
        mac.update(serverNonce);
        return mac.doFinal(connectionBinding);
    }

    /** Whether that is the proof of that end; compares in constant time. */
    private boolean isProof(Role prover, byte[] mac) {
        return MessageDigest.isEqual(mac, proof(prover));
    }

    /**
     * This exchange with the cookie that the other end's proof was made with. Takes the same time whichever it is.
     *
     * @param accepted the cookies it may be
     * @return null if it is none of them
     */
    @Nullable
    CookieExchange provedBy(Role prover, byte[] mac, List<Cookie> accepted) {
        CookieExchange proved = null;
        for (Cookie candidate : accepted) {
            CookieExchange exchange = new CookieExchange(candidate, clientNonce, serverNonce, connectionBinding);
            if (exchange.isProof(prover, mac)) {
                proved = exchange;
            }
        }
        return proved;
    }

    /** The id of the link; see {@link AuthenticatedPeer#linkId()}. */
    long linkId() {
        long id =
                ByteBuffer.wrap(ChannelBinding.sha256(clientNonce, serverNonce)).getLong();
        return id == 0 ? 1 : id;
    }
}
