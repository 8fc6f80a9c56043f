package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.wire.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The authentication handshake, version 2, as a state machine without I/O (docs/contributing/protocol.md, section 2).
 * One instance serves one connection and is confined to its loop.
 *
 * <p>The client is the node that dialled. The client sends SESSION once the server has proved itself; the server sends
 * its SESSION only after the client's was accepted and its pin is durable; the client opens the control stream only
 * after that; the server opens nothing before the control stream arrived. So even if streams overtake each other,
 * neither end sees another stream of a peer before it has finished the handshake.
 */
public interface Handshake {

    /** Starts: sends HELLO and CHALLENGE. To be called once. */
    void start(long wallClockMillis);

    /**
     * Takes one input. Outputs go to the consumer before this returns. After {@link HandshakeOutput.Established},
     * {@link HandshakeOutput.Failed} or {@link HandshakeOutput.CookieRefused} input is ignored.
     *
     * @param wallClockMillis the wall clock now, milliseconds since 1970
     */
    void handle(HandshakeInput input, long wallClockMillis);

    /** By how many milliseconds the peer's clock is ahead of the one here; null until the peer has sent its time. */
    default @Nullable Long clockAheadMillis() {
        return null;
    }

    /** Makes the handshake of a new connection. */
    interface Factory {

        /** A handshake for that connection, whose outputs go to {@code outputs}. */
        Handshake create(HandshakeParameters connection, Consumer<HandshakeOutput> outputs);

        /** That node has stopped; it may come back with other settings. */
        default void onPeerStopped(NodeId peer) {}
    }
}
