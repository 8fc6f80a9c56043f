package io.barrel.p2p.internal.protocol.rpc;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines of calls: a hashed timing wheel (Varghese, Lauck, "Hashed and Hierarchical Timing Wheels", SOSP 1987,
 * scheme 6). A call that ends is removed from it at once. The calls themselves are the links of its lists.
 */
final class DeadlineWheel {

    /** Time between two slots, in milliseconds: a call may end that much later. */
    static final int TICK_MILLIS = 10;

    /** Number of slots. A call whose deadline is further away is skipped until its round has come. */
    private static final int SLOTS = 1_024;

    private final @Nullable OutboundCall[] slots = new OutboundCall[SLOTS];
    private int size;
    private long tick;

    boolean isEmpty() {
        return size == 0;
    }

    int size() {
        return size;
    }

    void add(OutboundCall call, long now) {
        if (size == 0) {
            tick = now / TICK_MILLIS;
        }
        call.deadline = now + call.timeoutMillis();
        int slot = slot(call);
        OutboundCall first = slots[slot];
        call.previous = null;
        call.next = first;
        if (first != null) {
            first.previous = call;
        }
        slots[slot] = call;
        size++;
    }

    /** The tick after the deadline of a call: late by a tick, but never early. */
    static long expiry(OutboundCall call) {
        return (call.deadline / TICK_MILLIS + 1) * TICK_MILLIS;
    }

    private static int slot(OutboundCall call) {
        return (int) (expiry(call) / TICK_MILLIS % SLOTS);
    }

    /** The time of the next slot with a call. The wheel must not be empty. */
    long nextExpiry() {
        long next = tick + 1;
        while (slots[(int) (next % SLOTS)] == null) {
            next++;
        }
        return next * TICK_MILLIS;
    }

    void remove(OutboundCall call) {
        OutboundCall previous = call.previous;
        OutboundCall next = call.next;
        if (previous != null) {
            previous.next = next;
        } else {
            slots[slot(call)] = next;
        }
        if (next != null) {
            next.previous = previous;
        }
        call.previous = null;
        call.next = null;
        size--;
    }

    /** Removes the calls that have timed out and passes them to the consumer. */
    void advance(long now, Consumer<OutboundCall> onExpired) {
        long until = now / TICK_MILLIS;
        // One round at most, however long ago the last call was.
        for (long from = Math.max(tick + 1, until - SLOTS + 1); from <= until; from++) {
            OutboundCall call = slots[(int) (from % SLOTS)];
            while (call != null) {
                OutboundCall next = call.next;
                if (call.deadline <= now) {
                    remove(call);
                    onExpired.accept(call);
                }
                call = next;
            }
        }
        tick = Math.max(tick, until);
    }
}
