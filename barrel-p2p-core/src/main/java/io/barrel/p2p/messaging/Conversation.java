package io.barrel.p2p.messaging;

import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An ordered channel from one node to one address of another: each message and reply once, across reconnects. */
final class Conversation {

    /** For how long more large messages are expected after one, in milliseconds. */
    private static final long LARGE_MILLIS = 10_000;

    final Correspondent with;
    final NodeId peer;
    final String address;
    final boolean caller;
    final Outgoing out = new Outgoing();

    /** Sent requests that await a reply, by sequence number. */
    final Map<Long, Call> asked = new LinkedHashMap<>();

    /** Received requests that await a reply, by sequence number. */
    final Map<Long, Delivery> open = new HashMap<>();

    /** Messages of the peer that were not passed to a handler yet. */
    final Deque<Delivery> held = new ArrayDeque<>();

    /** Which messages are being handled, and which may begin. */
    final Turn turn = new Turn();

    /** Nested calls: the messages that handlers on other nodes wait for. */
    final Nested nested = new Nested(turn);

    /** Called with each reply that the peer acknowledges. A field, because it is needed for every frame. */
    final Consumer<Item> heard = this::hear;

    /** How many messages handlers have and have not finished. */
    int ahead;

    /** Whether the peer has reset it or is gone, so that replies are useless. */
    boolean ended;

    /** Until when the other node may wait for a reply. */
    long awaitedUntil;

    Incoming in = new Incoming();

    int epoch;
    long lastUsed;

    private int lane;

    /** Until when its messages take the lane of large ones, in milliseconds of the clock. */
    private long largeUntil = Long.MIN_VALUE;

    Conversation(Correspondent with, String address, boolean caller, int lanes, int epoch) {
        this.with = with;
        this.peer = with.node;
        this.address = address;
        this.caller = caller;
        this.lane = lane(address, lanes, false);
        this.epoch = epoch;
    }

    /** Which of the lanes of a link carries frames without a message, for an address without a conversation. */
    static int lane(String address, int lanes) {
        return lane(address, lanes, false);
    }

    /** Large messages have one half of the lanes, so that small ones to other addresses do not wait behind them. */
    private static int lane(String address, int lanes, boolean large) {
        int half = Math.max(1, lanes / 2);
        int lane = Math.floorMod(31 * address.hashCode() + 7, half);
        return large ? lanes - half + lane : lane;
    }

    /** Which of the lanes of a link carries its frames now. */
    int lane() {
        return lane;
    }

    /** Chooses the lane for the next message. To keep the order, it changes only while nothing is unacknowledged. */
    void chooseLane(int lanes, long now) {
        if (out.nextBytes() > Outgoing.FULL) {
            largeUntil = now + LARGE_MILLIS;
        }
        if (!out.awaitsReceipt()) {
            lane = lane(address, lanes, now < largeUntil);
        }
    }

    private void hear(Item reply) {
        with.heard.accept(reply);
        in.answered(reply.request);
    }

    /** Whether a message waits to be sent, or one of the peer to be handled. */
    boolean hasWaiting() {
        return out.isRepeating() || out.waiting() > 0 || !held.isEmpty() || !nested.isEmpty();
    }

    private int messages() {
        return out.waiting() + out.unheardCasts() + asked.size();
    }

    /** The utilization of the queue, from 0 to 1. */
    double fullness(MessagingConfig config) {
        double bytes = (double) out.waitingBytes() / config.queueBytes();
        // Requests may wait beyond that.
        return Math.max((double) messages() / config.queueLength(), Math.min(1, bytes));
    }

    /** The limit that another outbound message would exceed, as part of a sentence; null if there is none. */
    @Nullable
    String full(Item next, MessagingConfig config, Memory memory) {
        int messages = messages();
        if (messages + next.messages > config.queueLength()) {
            return messages + " messages wait already, and messaging.queue-length allows no more";
        }
        long sum = out.waitingBytes() + next.bytes();
        // The caller of a request may wait for its reply before it sends more, so requests are exempt.
        if (next.kind.isCast() && sum > config.queueBytes()) {
            return out.waitingBytes() + " bytes wait already, and messaging.queue-bytes allows " + config.queueBytes();
        }
        if (memory.received().used() > memory.received().most()) {
            // The application is slower with the replies to earlier ones.
            return memory.received().full();
        }
        return sum <= Outgoing.WINDOW || memory.sent().mayHold(sum)
                ? null
                : out.waitingBytes() + " bytes wait already, which leaves too little to other addresses:"
                        + " a larger heap or memory.heap-percent allows more";
    }

    /** Whether nothing is queued, in flight or being handled. */
    boolean isIdle() {
        return out.isIdle() && asked.isEmpty() && open.isEmpty() && in.isIdle();
    }

    /** Whether it needs a link: there is something to send, or a reply to wait for. */
    boolean needsLink() {
        return out.isUnheard() || !asked.isEmpty();
    }
}
