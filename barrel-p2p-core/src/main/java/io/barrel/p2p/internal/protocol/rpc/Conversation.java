package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.messaging.MessagingConfig;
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
    private static final long LARGE_LANE_MILLIS = 10_000;

    final PeerSession session;
    final NodeId peer;
    final String address;
    final boolean clientSide;
    final SendWindow sendWindow = new SendWindow();

    /** Sent requests that await a reply, by sequence number. */
    final Map<Long, OutboundCall> outboundRequests = new LinkedHashMap<>();

    /** Received requests that await a reply, by sequence number. */
    final Map<Long, Delivery> inboundRequests = new HashMap<>();

    /** Messages of the peer that were not passed to a handler yet. */
    final Deque<Delivery> undelivered = new ArrayDeque<>();

    /** Which messages are being handled, and which may begin. */
    final OrderingGate ordering = new OrderingGate();

    /** Nested calls: the messages that handlers on other nodes wait for. */
    final NestedCallQueue nested = new NestedCallQueue(ordering);

    /** Called with each reply that the peer acknowledges. A field, because it is needed for every frame. */
    final Consumer<OutboundMessage> replyAckListener = this::onReplyAcked;

    /** How many messages handlers have and have not finished. */
    int inProgress;

    /** Whether the peer has reset it or is gone, so that replies are useless. */
    boolean closed;

    /** Until when the other node may wait for a reply. */
    long awaitedUntil;

    ReceiveWindow receiveWindow = new ReceiveWindow();

    int epoch;
    long lastUsed;

    private int lane;

    /** Until when its messages take the lane of large ones, in milliseconds of the clock. */
    private long largeUntil = Long.MIN_VALUE;

    Conversation(PeerSession session, String address, boolean clientSide, int lanes, int epoch) {
        this.session = session;
        this.peer = session.node;
        this.address = address;
        this.clientSide = clientSide;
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
        if (sendWindow.nextBytes() > SendWindow.MAX_BATCH_BYTES) {
            largeUntil = now + LARGE_LANE_MILLIS;
        }
        if (!sendWindow.hasUnacked()) {
            lane = lane(address, lanes, now < largeUntil);
        }
    }

    private void onReplyAcked(OutboundMessage reply) {
        session.replyReleaser.accept(reply);
        receiveWindow.onReplyAcked(reply.request);
    }

    /** Whether a message waits to be sent, or one of the peer to be handled. */
    boolean hasQueued() {
        return sendWindow.isRetransmitting()
                || sendWindow.queuedMessages() > 0
                || !undelivered.isEmpty()
                || !nested.isEmpty();
    }

    private int messages() {
        return sendWindow.queuedMessages() + sendWindow.unackedCasts() + outboundRequests.size();
    }

    /** The utilization of the queue, from 0 to 1. */
    double queueUtilization(MessagingConfig config) {
        double bytes = (double) sendWindow.queuedBytes() / config.queueBytes();
        // Requests may be queued beyond the limit of bytes, so that ratio is capped.
        return Math.max((double) messages() / config.queueLength(), Math.min(1, bytes));
    }

    /** The limit that another outbound message would exceed, as part of a sentence; null if there is none. */
    @Nullable
    String overloadReason(OutboundMessage next, MessagingConfig config, NodeMemory memory) {
        int messages = messages();
        if (messages + next.messageCount > config.queueLength()) {
            return messages + " messages are already queued, and messaging.queue-length allows no more";
        }
        long sum = sendWindow.queuedBytes() + next.bytes();
        // The caller of a request may wait for its reply before it sends more, so requests are exempt.
        if (next.kind.isCast() && sum > config.queueBytes()) {
            return sendWindow.queuedBytes() + " bytes are already queued, and messaging.queue-bytes allows "
                    + config.queueBytes();
        }
        if (memory.received().used() > memory.received().max()) {
            // The application consumes the replies to earlier requests more slowly than it sends new ones.
            return memory.received().exhaustedMessage();
        }
        return sum <= SendWindow.WINDOW_BYTES || memory.sent().isFairShare(sum)
                ? null
                : sendWindow.queuedBytes()
                        + " bytes are already queued, which leaves too little to other addresses: a larger heap or"
                        + " memory.heap-percent allows more";
    }

    /** Whether nothing is queued, in flight or being handled. */
    boolean isIdle() {
        return sendWindow.isIdle() && outboundRequests.isEmpty() && inboundRequests.isEmpty() && receiveWindow.isIdle();
    }

    /** Whether it needs a link: there is something to send, or a reply to wait for. */
    boolean needsLink() {
        return sendWindow.hasUndelivered() || !outboundRequests.isEmpty();
    }
}
