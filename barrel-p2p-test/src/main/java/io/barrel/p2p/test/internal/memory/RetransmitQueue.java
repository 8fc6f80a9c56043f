package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.io.link.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Sends messages and retransmits each until it is acknowledged. Confined to the loop. */
final class RetransmitQueue {

    /** As QUIC does with a short round trip: RFC 9002, section 6.2.1. */
    private static final long INITIAL_RETRANSMIT_MILLIS = 30;

    private static final long MAX_RETRANSMIT_MILLIS = 1_000;

    private final Loop loop;
    private final Carrier carrier;
    private final @Nullable LongSupplier probeTimeout;
    private final Map<Long, Sent> unacknowledged = new HashMap<>();
    private long largestAcknowledged = -1;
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

    /** {@code probeTimeout} gives milliseconds. Without it, each message is retransmitted after fixed times. */
    RetransmitQueue(Loop loop, Carrier carrier, @Nullable LongSupplier probeTimeout) {
        this.probeTimeout = probeTimeout;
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
        if (probeTimeout == null) {
            transmit(number, sent, INITIAL_RETRANSMIT_MILLIS);
        } else {
            carrier.carry(number, message);
            probeLater(number, sent, probeTimeout.getAsLong());
        }
    }

    /** As in QUIC, a timeout retransmits only the first message in flight, and those that later ones have overtaken. */
    private void probeLater(long number, Sent sent, long millis) {
        sent.retransmitTimer = loop.schedule(
                () -> {
                    if (number <= largestAcknowledged + 1) {
                        carrier.carry(number, sent.message);
                    }
                    probeLater(number, sent, 2 * millis);
                },
                millis);
    }

    private void transmit(long number, Sent sent, long retransmitAfter) {
        carrier.carry(number, sent.message);
        sent.retransmitTimer = loop.schedule(
                () -> transmit(number, sent, Math.min(2 * retransmitAfter, MAX_RETRANSMIT_MILLIS)), retransmitAfter);
    }

    void onAck(long number) {
        largestAcknowledged = Math.max(largestAcknowledged, number);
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
