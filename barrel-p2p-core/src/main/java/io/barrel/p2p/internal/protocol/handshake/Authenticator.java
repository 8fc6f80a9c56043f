package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.wire.AuthFailure;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The node's callbacks for authenticating connections. Called on the loop; results are delivered on the loop. */
public interface Authenticator extends Handshake.Factory {

    /**
     * Decides whether the node accepts an authenticated peer.
     *
     * @param incoming whether the peer dialled
     * @param callback called once, now or later, with the reason of a refusal, or null to admit the peer
     */
    void admit(AuthenticatedPeer peer, boolean incoming, Consumer<@Nullable AuthFailure> callback);

    /**
     * Makes a pin durable.
     *
     * @param callback called once, later, with the reason why it could not be stored, or null
     */
    void storePin(PinChange change, Consumer<@Nullable AuthFailure> callback);

    /** A handshake ended, whether it succeeded or not. */
    void onHandshakeCompleted(HandshakeReport report);
}
