package io.barrel.p2p.internal.protocol.handshake;

/** What the peer's stream must bring next, or what this end waits for. */
enum HandshakeState {
    /** {@link Handshake#start} was not called yet. */
    NEW,
    /** The peer must send its name and key. */
    HELLO,
    /** The peer may offer a succession, then must send its challenge. */
    CHALLENGE,
    /** The peer must answer this node's challenge. */
    RESPONSE,
    /** The peer must accept this node's identity. */
    OK,
    /** The peer must send its nonce for the cookie's proof. */
    COOKIE,
    /** The peer must prove the cookie. */
    PROOF,
    /** The peer must describe itself. */
    SESSION,
    /** The node must say whether it accepts the peer. */
    ADMISSION,
    /** The pin must become durable. */
    PIN,
    /** The client must open the control stream. */
    CONTROL_STREAM,
    /** Established or failed. */
    ENDED
}
