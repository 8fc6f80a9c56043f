package io.barrel.p2p.messaging;

import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Backpressure for inbound messages: tracks the conversations whose messages were dropped for lack of memory. The
 * peers keep them, and retransmission is requested when memory is free, longest waiting first.
 */
final class Shortage {

    /** How long it takes to notice that there is memory again, in milliseconds. */
    static final long PERIOD = 50;

    /** Periods after which a request is repeated if nothing came: it or its response may be lost with a link. */
    private static final int PATIENCE = 40;

    /** Max requests for the same messages. After that the peer has none: its calls may have failed without a link. */
    private static final int QUESTIONS = 2;

    /**
     * Periods between two keep-alives to a throttled peer. A peer that receives nothing for 5 s considers the link
     * lost.
     */
    private static final int SILENT = 20;

    private final Timers timers;
    private final Speech speech;
    private final Map<Conversation, Need> waiting = new LinkedHashMap<>();
    private int periods;

    /** What a conversation needs to resume. */
    private static final class Need {

        /** How much memory, in bytes. */
        final long memory;

        /** How often retransmission was requested. */
        int questions;

        /** The period of the last request. */
        int asked;

        Need(long memory) {
            this.memory = memory;
        }

        /** Whether messages may be in flight because of a request. */
        boolean isAsked(int period) {
            return questions > 0 && period - asked < PATIENCE;
        }

        /** Whether all requests have gone unanswered. */
        boolean isVain(int period) {
            return questions >= QUESTIONS && !isAsked(period);
        }
    }

    Shortage(Timers timers, Speech speech) {
        this.timers = timers;
        this.speech = speech;
    }

    /**
     * Drops the next message of a conversation.
     *
     * @param memory how much it takes, in bytes
     */
    void drop(Conversation conversation, long memory) {
        conversation.in.drop();
        Need before = waiting.get(conversation);
        if (before != null && before.questions > 0) {
            // It was served, so it moves to the tail. Otherwise its messages came over another link; it keeps its
            // place.
            waiting.remove(conversation);
        }
        // What was sent after it is retransmitted as well.
        waiting.put(conversation, new Need(Math.max(memory, Outgoing.WINDOW)));
        timers.set(ExchangeTimer.MEMORY, PERIOD);
    }

    /**
     * A handler waits for the reply to a message that was ignored because earlier ones were dropped. The handlers of
     * this node may wait for that handler, so no memory would ever be released. Requests all of them at once; they are
     * rejected if there is still no memory.
     */
    void hurry(Conversation conversation, long number) {
        Need need = waiting.get(conversation);
        if (need != null && conversation.in.hurry(number)) {
            need.questions = 0;
            ask(conversation, need);
            timers.set(ExchangeTimer.MEMORY, PERIOD);
        }
    }

    private void ask(Conversation conversation, Need need) {
        need.questions++;
        need.asked = periods;
        speech.askAgain(conversation);
    }

    /** Whether messages of a node wait for memory here. */
    boolean concerns(NodeId peer) {
        return waiting.entrySet().stream()
                .anyMatch(next ->
                        next.getKey().peer.equals(peer) && !next.getValue().isVain(periods));
    }

    /** There is a link to a node. */
    void linked() {
        if (!waiting.isEmpty()) {
            timers.set(ExchangeTimer.MEMORY, PERIOD);
        }
    }

    /** Removes the closed conversations, and those whose messages have arrived. */
    void forget() {
        waiting.keySet().removeIf(conversation -> isOver(conversation) || !conversation.in.hasDropped());
    }

    private static boolean isOver(Conversation conversation) {
        return conversation.with.answering.get(conversation.address) != conversation;
    }

    /** Requests the retransmission of dropped messages, as far as there is memory for them now. */
    void end() {
        periods++;
        forget();
        boolean open = false;
        Set<NodeId> told = new HashSet<>();
        long expected = 0;
        for (Map.Entry<Conversation, Need> next : waiting.entrySet()) {
            Conversation conversation = next.getKey();
            Need need = next.getValue();
            if (!conversation.with.linked || need.isVain(periods)) {
                continue;
            }
            open = true;
            if (need.isAsked(periods)) {
                expected += need.memory;
            } else if (conversation.with.mayTake(expected + need.memory)) {
                expected += need.memory;
                ask(conversation, need);
            } else if (periods % SILENT == 0 && told.add(conversation.peer)) {
                speech.acknowledge(conversation);
            }
        }
        if (open) {
            timers.set(ExchangeTimer.MEMORY, PERIOD);
        }
    }
}
