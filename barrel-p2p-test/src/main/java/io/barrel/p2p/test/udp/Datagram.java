package io.barrel.p2p.test.udp;

import java.nio.ByteBuffer;

/** A datagram in flight through the proxy. */
final class Datagram {

    private final Flow flow;
    private final Direction direction;
    private final ByteBuffer payload;
    private long due;
    private long sequence;

    Datagram(Flow flow, Direction direction, ByteBuffer payload) {
        this.flow = flow;
        this.direction = direction;
        this.payload = payload;
    }

    Flow flow() {
        return flow;
    }

    Direction direction() {
        return direction;
    }

    /** The bytes, from position to limit; each call returns its own view. */
    ByteBuffer payload() {
        return payload.duplicate();
    }

    int size() {
        return payload.remaining();
    }

    /** Sets when it leaves. Datagrams are ordered by time, and then by their number. */
    void scheduleAt(long nanos, long sequenceNumber) {
        due = nanos;
        sequence = sequenceNumber;
    }

    /** When it leaves, on the clock of {@link System#nanoTime}. */
    long due() {
        return due;
    }

    /** A copy with its own place in the queue. */
    Datagram copy() {
        return new Datagram(flow, direction, payload);
    }

    static int compare(Datagram a, Datagram b) {
        // nanoTime may wrap around, so only differences have a meaning.
        int byTime = Long.signum(a.due - b.due);
        return byTime != 0 ? byTime : Long.compare(a.sequence, b.sequence);
    }
}
