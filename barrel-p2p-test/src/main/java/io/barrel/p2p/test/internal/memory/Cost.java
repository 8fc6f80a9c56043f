package io.barrel.p2p.test.internal.memory;

/** What takes CPU time in a node that has a {@link Processor}. The costs are estimates from real nodes. */
enum Cost {

    /** A thread wakes up, with cold caches. A busy node does not pay this. */
    WAKE_UP(110),

    /** A datagram is sent or received. */
    PACKET(80),

    /** The state machines handle a frame. */
    INPUT(80),

    /** One end does one half of a handshake: that of TLS, or the authentication. */
    HANDSHAKE(2_000);

    final int micros;

    Cost(int micros) {
        this.micros = micros;
    }
}
