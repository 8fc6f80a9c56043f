package io.barrel.p2p.messaging;

import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.messaging.MessageFrame.Kind;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Sends frames and piggybacks acknowledgements on them. If there is no frame to send, it sends a bare acknowledgement:
 * at once if the peer waits for it, otherwise as a delayed ACK.
 */
final class Speech {

    /** How long an acknowledgement waits for another frame to carry it, in milliseconds: at least this long, at most twice. */
    static final long DELAY = 10;

    private final Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects;
    private final Timers timers;
    private final Predicate<NodeId> linked;
    private final Set<Conversation> untold = new LinkedHashSet<>();
    private final Set<Conversation> longUntold = new LinkedHashSet<>();
    private final Set<Conversation> awaited = new LinkedHashSet<>();

    Speech(ExchangeContext context, Predicate<NodeId> linked) {
        this.effects = context.effects();
        this.timers = context.timers();
        this.linked = linked;
    }

    void say(Conversation in, Item item) {
        send(in, MessageFrame.of(in, item));
    }

    /** Retransmits a message that the peer may not have. */
    void repeat(Conversation in, Item item) {
        say(in, item);
        if (item.kind == Kind.REQUEST && item.isPointless()) {
            // It was cancelled, but the peer may have got the cancellation before the request.
            cancel(in, item.number);
        }
    }

    /** Requests the retransmission of the dropped messages: those after the last one received. */
    void askAgain(Conversation in) {
        send(in, MessageFrame.control(in, Kind.AGAIN, 0));
    }

    void acknowledge(Conversation in) {
        send(in, MessageFrame.control(in, Kind.ACK, 0));
    }

    void cancel(Conversation in, long request) {
        send(in, MessageFrame.control(in, Kind.CANCEL, request));
    }

    private void send(Conversation in, MessageFrame frame) {
        in.in.told();
        untold.remove(in);
        longUntold.remove(in);
        awaited.remove(in);
        effects.send(in.peer, in.lane(), frame);
    }

    /** Acknowledges a reply that nobody waits for any more, so that the other node does not keep it. */
    void discard(NodeId peer, int lane, MessageFrame reply) {
        effects.send(peer, lane, reply.acknowledgement());
    }

    /** Replies that this conversation does not exist and that its messages are not accepted. */
    void refuse(NodeId peer, int lane, MessageFrame frame, MessagingFailure failure, String detail) {
        effects.send(peer, lane, frame.refusal(failure, detail));
    }

    /** Schedules an acknowledgement, if one is pending. */
    void heard(Conversation in, boolean otherWaits) {
        if (!in.in.isUntold()) {
            return;
        }
        if (otherWaits || in.in.mustTellNow()) {
            awaited.add(in);
            timers.set(ExchangeTimer.ACKNOWLEDGE_NOW, 0);
        } else if (!longUntold.contains(in)) {
            untold.add(in);
            timers.set(ExchangeTimer.ACKNOWLEDGE, DELAY);
        }
    }

    void tell() {
        tell(longUntold);
        longUntold.addAll(untold);
        untold.clear();
        if (!longUntold.isEmpty()) {
            timers.set(ExchangeTimer.ACKNOWLEDGE, DELAY);
        }
    }

    void tellThoseWhoWait() {
        tell(awaited);
    }

    private void tell(Set<Conversation> conversations) {
        for (Conversation conversation : List.copyOf(conversations)) {
            if (linked.test(conversation.peer) && conversation.in.isUntold()) {
                acknowledge(conversation);
            }
        }
        conversations.clear();
    }
}
