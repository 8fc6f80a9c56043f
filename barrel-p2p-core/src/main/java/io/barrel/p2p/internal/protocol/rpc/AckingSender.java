package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.TimerSet;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame.Kind;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Sends frames and piggybacks acknowledgements on them. If there is no frame to send, it sends a bare acknowledgement:
 * at once if the peer waits for it, otherwise as a delayed ACK.
 */
final class AckingSender {

    /** How long an acknowledgement waits at most for another frame to carry it, in milliseconds. */
    static final long ACK_DELAY_MILLIS = 20;

    private final Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects;
    private final TimerSet<ExchangeTimer> timers;
    private final Predicate<NodeId> linked;
    private final Set<Conversation> ackPending = new LinkedHashSet<>();
    private final Set<Conversation> ackUrgent = new LinkedHashSet<>();

    AckingSender(ExchangeContext context, Predicate<NodeId> linked) {
        this.effects = context.effects();
        this.timers = context.timers();
        this.linked = linked;
    }

    void write(Conversation conversation, OutboundMessage item) {
        send(conversation, MessageFrame.of(conversation, item));
    }

    /** Retransmits a message that the peer may not have. */
    void retransmit(Conversation conversation, OutboundMessage item) {
        write(conversation, item);
        if (item.kind == Kind.REQUEST && item.isAbandoned()) {
            // The request was cancelled, but the peer may have got the cancellation before the request.
            cancel(conversation, item.number);
        }
    }

    /** Requests the retransmission of the dropped messages: those after the last one received. */
    void requestRetransmit(Conversation conversation) {
        send(conversation, MessageFrame.control(conversation, Kind.AGAIN, 0));
    }

    void acknowledge(Conversation conversation) {
        send(conversation, MessageFrame.control(conversation, Kind.ACK, 0));
    }

    void cancel(Conversation conversation, long request) {
        send(conversation, MessageFrame.control(conversation, Kind.CANCEL, request));
    }

    private void send(Conversation conversation, MessageFrame frame) {
        conversation.receiveWindow.onAckSent();
        if (ackPending.remove(conversation) && ackPending.isEmpty()) {
            timers.cancel(ExchangeTimer.ACKNOWLEDGE);
        }
        ackUrgent.remove(conversation);
        effects.send(conversation.peer, conversation.lane(), frame);
    }

    /** Acknowledges a reply that nobody waits for any more, so that the other node does not keep it. */
    void ackOrphanReply(NodeId peer, int lane, MessageFrame reply) {
        effects.send(peer, lane, reply.acknowledgement());
    }

    /** Replies that this conversation does not exist and that its messages are not accepted. */
    void refuse(NodeId peer, int lane, MessageFrame frame, MessagingFailure failure, String detail) {
        effects.send(peer, lane, frame.refusal(failure, detail));
    }

    /** Schedules an acknowledgement, if one is pending. */
    void scheduleAck(Conversation conversation, boolean urgent) {
        if (!conversation.receiveWindow.isAckPending()) {
            return;
        }
        if (urgent || conversation.receiveWindow.isAckUrgent()) {
            ackUrgent.add(conversation);
            timers.schedule(ExchangeTimer.ACKNOWLEDGE_NOW, 0);
        } else {
            ackPending.add(conversation);
            timers.schedule(ExchangeTimer.ACKNOWLEDGE, ACK_DELAY_MILLIS);
        }
    }

    void flushAcks() {
        flushAcks(ackPending);
    }

    void flushUrgentAcks() {
        flushAcks(ackUrgent);
    }

    private void flushAcks(Set<Conversation> conversations) {
        for (Conversation conversation : List.copyOf(conversations)) {
            // A restarted peer uses its epochs again, and would take the acknowledgement for that of its new messages.
            if (!conversation.closed && linked.test(conversation.peer) && conversation.receiveWindow.isAckPending()) {
                acknowledge(conversation);
            }
        }
        conversations.clear();
    }
}
