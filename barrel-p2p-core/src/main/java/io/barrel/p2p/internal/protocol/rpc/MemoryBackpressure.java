package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.protocol.TimerSet;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Backpressure for inbound messages: tracks the conversations whose messages were dropped for lack of memory. The
 * peers keep them, and retransmission is requested when memory is free, longest waiting first.
 */
final class MemoryBackpressure {

    /** How long it takes to notice that there is memory again, in milliseconds. */
    static final long PERIOD_MILLIS = 50;

    /** Periods after which a request is repeated if nothing came: it or its response may be lost with a link. */
    private static final int RETRY_PERIODS = 40;

    /** Max requests for the same messages. After that the peer has none: its calls may have failed without a link. */
    private static final int MAX_REQUESTS = 2;

    /**
     * Periods between two keep-alives to a throttled peer. A peer that receives nothing for 5 s considers the link
     * lost.
     */
    private static final int KEEP_ALIVE_PERIODS = 20;

    private final TimerSet<ExchangeTimer> timers;
    private final AckingSender ackingSender;
    private final Map<Conversation, RetransmitState> waiting = new LinkedHashMap<>();
    private int periods;

    /** What a conversation needs to resume. */
    private static final class RetransmitState {

        /** How much memory the retransmitted messages need, in bytes. */
        final long memory;

        /** How often retransmission was requested. */
        int requests;

        /** The period of the last request. */
        int lastRequestPeriod;

        RetransmitState(long memory) {
            this.memory = memory;
        }

        /** Whether messages may be in flight because of a request. */
        boolean isRequestPending(int period) {
            return requests > 0 && period - lastRequestPeriod < RETRY_PERIODS;
        }

        /** Whether all requests have gone unanswered. */
        boolean isExhausted(int period) {
            return requests >= MAX_REQUESTS && !isRequestPending(period);
        }
    }

    MemoryBackpressure(TimerSet<ExchangeTimer> timers, AckingSender ackingSender) {
        this.timers = timers;
        this.ackingSender = ackingSender;
    }

    /**
     * Drops the next message of a conversation.
     *
     * @param memory how much it takes, in bytes
     */
    void drop(Conversation conversation, long memory) {
        conversation.receiveWindow.drop();
        RetransmitState before = waiting.get(conversation);
        if (before != null && before.requests > 0) {
            // The conversation has had its retransmission, so it moves to the tail. Without a request, its messages
            // came over another link, and it keeps its place.
            waiting.remove(conversation);
        }
        // The messages sent after the dropped one are retransmitted as well.
        waiting.put(conversation, new RetransmitState(Math.max(memory, SendWindow.WINDOW_BYTES)));
        timers.schedule(ExchangeTimer.MEMORY, PERIOD_MILLIS);
    }

    /**
     * A handler waits for the reply to a message that was ignored because earlier ones were dropped. The handlers of
     * this node may wait for that handler, so no memory would ever be released. Requests all of them at once; they are
     * rejected if there is still no memory.
     */
    void expedite(Conversation conversation, long number) {
        RetransmitState state = waiting.get(conversation);
        if (state != null && conversation.receiveWindow.markUrgent(number)) {
            state.requests = 0;
            requestRetransmit(conversation, state);
            timers.schedule(ExchangeTimer.MEMORY, PERIOD_MILLIS);
        }
    }

    private void requestRetransmit(Conversation conversation, RetransmitState state) {
        state.requests++;
        state.lastRequestPeriod = periods;
        ackingSender.requestRetransmit(conversation);
    }

    /** Whether messages of a node wait for memory here. */
    boolean isThrottling(NodeId peer) {
        return waiting.entrySet().stream()
                .anyMatch(next ->
                        next.getKey().peer.equals(peer) && !next.getValue().isExhausted(periods));
    }

    /** There is a link to a node. */
    void onLinked() {
        if (!waiting.isEmpty()) {
            timers.schedule(ExchangeTimer.MEMORY, PERIOD_MILLIS);
        }
    }

    /** Removes the closed conversations, and those whose messages have arrived. */
    void removeStale() {
        waiting.keySet().removeIf(conversation -> isClosed(conversation) || !conversation.receiveWindow.hasDropped());
    }

    private static boolean isClosed(Conversation conversation) {
        return conversation.session.serverConversations.get(conversation.address) != conversation;
    }

    /** Requests the retransmission of dropped messages, as far as there is memory for them now. */
    void onTimer() {
        periods++;
        removeStale();
        boolean open = false;
        Set<NodeId> keptAlive = new HashSet<>();
        long expected = 0;
        for (Map.Entry<Conversation, RetransmitState> next : waiting.entrySet()) {
            Conversation conversation = next.getKey();
            RetransmitState state = next.getValue();
            if (!conversation.session.linked || state.isExhausted(periods)) {
                continue;
            }
            open = true;
            if (state.isRequestPending(periods)) {
                expected += state.memory;
            } else if (conversation.session.canReserve(expected + state.memory)) {
                expected += state.memory;
                requestRetransmit(conversation, state);
            } else if (periods % KEEP_ALIVE_PERIODS == 0 && keptAlive.add(conversation.peer)) {
                ackingSender.acknowledge(conversation);
            }
        }
        if (open) {
            timers.schedule(ExchangeTimer.MEMORY, PERIOD_MILLIS);
        }
    }
}
