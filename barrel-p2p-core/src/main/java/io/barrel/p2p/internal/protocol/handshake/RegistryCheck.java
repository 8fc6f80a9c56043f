package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.wire.AuthFailure;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The part of admission that keeps out the nodes of a copied database. On the loop. */
public interface RegistryCheck {

    /** Calls back once, at once or later, with the reason for a refusal, or null. */
    void admit(AuthenticatedPeer peer, Consumer<@Nullable AuthFailure> callback);

    /** A handshake has ended. */
    void onHandshakeCompleted(HandshakeReport report);
}
