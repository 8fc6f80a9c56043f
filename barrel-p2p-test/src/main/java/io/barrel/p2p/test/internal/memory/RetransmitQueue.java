package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.io.link.Loop;
import java.util.HashMap;
import java.util.Map;

/** Sends messages and retransmits each until it is acknowledged. Confined to the loop. */
final class RetransmitQueue {

    /** As QUIC does with a short round trip: RFC 9002, section 6.2.1. */
    private static final long INITIAL_RETRANSMIT_MILLIS = 30;

    private static final long MAX_RETRANSMIT_MILLIS = 1_000;

    private final Loop loop;
    private final Carrier carrier;
    private final Map<Long, Sent> unacknowledged = new HashMap<>();
    private long next;
    private int bytes;
    private int controlBytes;
    private boolean closed;

    /** Sends a numbered message over the network. */
    interface Carrier {
        void carry(long number, MemoryMessage message);
    }

    /** A message in flight. */
    private static final class Sent {
        private final MemoryMessage message;
        private Loop.Cancellable retransmitTimer = () -> {};

        Sent(MemoryMessage message) {
            this.message = message;
        }
    }

    RetransmitQueue(Loop loop, Carrier carrier) {
        this.loop = loop;
        this.carrier = carrier;
    }

    /** How many bytes are not acknowledged. */
    int bytes() {
        return bytes;
    }

    /** How many of those bytes belong to no data lane. */
    int controlBytes() {
        return controlBytes;
    }

    void send(MemoryMessage message) {
        if (closed) {
            return;
        }
        long number = next++;
        Sent sent = new Sent(message);
        unacknowledged.put(number, sent);
        count(message, message.size());
        transmit(number, sent, INITIAL_RETRANSMIT_MILLIS);
    }

    private void transmit(long number, Sent sent, long retransmitAfter) {
        carrier.carry(number, sent.message);
        sent.retransmitTimer = loop.schedule(
                () -> transmit(number, sent, Math.min(2 * retransmitAfter, MAX_RETRANSMIT_MILLIS)), retransmitAfter);
    }

    void onAck(long number) {
        Sent sent = unacknowledged.remove(number);
        if (sent != null) {
            sent.retransmitTimer.cancel();
            count(sent.message, -sent.message.size());
        }
    }

    private void count(MemoryMessage message, int change) {
        bytes += change;
        controlBytes += message.isOnLane() ? 0 : change;
    }

    void close() {
        closed = true;
        unacknowledged.values().forEach(sent -> sent.retransmitTimer.cancel());
        unacknowledged.clear();
    }
}
