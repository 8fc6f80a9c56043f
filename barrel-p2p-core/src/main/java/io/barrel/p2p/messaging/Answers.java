package io.barrel.p2p.messaging;

import io.barrel.p2p.memory.Budget;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.messaging.MessageFrame.Kind;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The server side of conversations: passes inbound messages to handlers and queues their replies. It applies
 * backpressure: only a bounded number of messages is in progress, and none is delivered while too many reply bytes are
 * queued.
 */
final class Answers {

    /** Handlers get no more messages of a conversation while this many are unfinished. */
    static final int AHEAD = 256;

    /** Queued reply bytes of a conversation at which its handler gets no more messages. */
    static final long REPLIES = 4 << 20;

    /** Replies up to this many bytes are sent even if memory is exhausted: a failure would take as much. */
    private static final int SMALL = 1 << 10;

    /** Max bytes kept for a dead member: it may only have been paused, and want its replies when it resumes. */
    private static final long KEPT_FOR_THE_DEAD = 64 << 10;

    private static final String NO_MEMORY =
            "that node has no memory left for more messages: a larger heap or memory.heap-percent there allows more";

    private static final String NOT_KEPT =
            "that node could not reach this one for some time, and has not kept the reply";

    private final ExchangePorts ports;
    private final ExchangeContext context;
    private final Consumer<Conversation> pump;
    private final Shortage shortage;

    /**
     * Creates it without messages.
     *
     * @param shortage tracks the conversations whose messages were dropped for lack of memory
     * @param pump sends the queued frames of a conversation
     */
    Answers(ExchangeContext context, Shortage shortage, Consumer<Conversation> pump) {
        this.ports = context.ports();
        this.context = context;
        this.shortage = shortage;
        this.pump = pump;
    }

    /**
     * Accepts the next message of a conversation. A reply to it is queued until the next flush. If there is no memory
     * for the message, the peer keeps it and retransmits it later.
     */
    void take(Conversation conversation, MessageFrame frame) {
        Message message = new Message(
                conversation.peer,
                conversation.address,
                frame.payload(),
                frame.context(),
                frame.kind() == Kind.REQUEST);
        Delivery delivery = new Delivery(conversation, frame.number(), message, frame.messages(), frame.depth());
        if (conversation.with.take(delivery.memory())) {
            delivery.hold();
        } else if (frame.depth() == 0 && conversation.in.mayDrop() && ports.isCapable(conversation.peer)) {
            shortage.drop(conversation, delivery.memory());
            return;
        } else {
            delivery.refuse();
        }
        conversation.awaitedUntil = Math.max(conversation.awaitedUntil, conversation.lastUsed + frame.timeout());
        conversation.in.add(delivery);
        if (message.wantsReply()) {
            conversation.open.put(frame.number(), delivery);
        }
        if (delivery.isRefused() && conversation.out.waitingBytes() < REPLIES) {
            if (!message.wantsReply()) {
                conversation.in.refuse();
            }
            fail(conversation, delivery, MessagingFailure.REJECTED, NO_MEMORY);
            return;
        }
        if (frame.depth() > 0) {
            conversation.nested.add(delivery, conversation.in.undone(frame.behind()));
        }
        conversation.held.add(delivery);
        deliver(conversation);
    }

    /**
     * The next reply to send in a conversation, if one may be sent. If all are sent, passes on messages that were held back
     * for that.
     */
    @Nullable
    Item next(Conversation conversation) {
        Item item = conversation.out.next();
        return item == null && deliver(conversation) ? conversation.out.next() : item;
    }

    /**
     * Delivers the messages that were held back, as far as possible now. If the address has no handler, the failure is
     * queued like any reply: if the peer does not accept replies, its messages wait too, so failures do not pile up
     * here.
     *
     * @return whether there is a failure to send
     */
    private boolean deliver(Conversation conversation) {
        deliverBeside(conversation);
        boolean said = false;
        while (!conversation.held.isEmpty()
                && conversation.ahead < AHEAD
                && conversation.out.waitingBytes() < REPLIES) {
            Delivery next = conversation.held.remove();
            if (next.isRefused()) {
                fail(conversation, next, MessagingFailure.REJECTED, NO_MEMORY);
                said = true;
            } else if (ports.handles(conversation.address)) {
                conversation.ahead += next.messages();
                context.emit(new ExchangeOutput.Deliver(next));
            } else {
                fail(conversation, next, MessagingFailure.NO_HANDLER, "that node has no handler for this address");
                said = true;
            }
        }
        return said;
    }

    /** Fails a message that no handler will get. */
    private void fail(Conversation conversation, Delivery delivery, MessagingFailure failure, String detail) {
        delivery.giveUp();
        conversation.open.remove(delivery.number());
        done(conversation, delivery);
        release(delivery);
        say(conversation, Kind.FAILURE, delivery.number(), MessageFrame.NO_PAYLOAD, failure, detail, "");
    }

    /** Delivers nested calls out of order, if the handlers of all earlier messages are awaiting replies. */
    void deliverBeside(Conversation conversation) {
        if (conversation.out.waitingBytes() >= REPLIES) {
            return;
        }
        for (Delivery next = conversation.nested.next(); next != null; next = conversation.nested.next()) {
            boolean first = next == conversation.held.peekLast()
                    ? conversation.held.pollLast() != null
                    : conversation.held.remove(next);
            if (first) {
                conversation.ahead++;
            }
            context.emit(beside(conversation, next, first));
        }
    }

    private static ExchangeOutput beside(Conversation conversation, Delivery next, boolean first) {
        if (next.isRefused()) {
            return new ExchangeOutput.Refuse(next, MessagingFailure.REJECTED, NO_MEMORY, "", first);
        }
        return conversation.turn.isEndless(next)
                ? new ExchangeOutput.Refuse(
                        next,
                        MessagingFailure.REMOTE_ERROR,
                        next.depth()
                                + " handlers wait for the answer, each for the next: they ask each other in a circle",
                        RemoteErrorException.ENDLESS,
                        first)
                : new ExchangeOutput.DeliverBeside(next, first);
    }

    private static void done(Conversation conversation, Delivery delivery) {
        conversation.in.taken(delivery);
        conversation.nested.taken(delivery);
    }

    void taken(Delivery part) {
        Delivery delivery = part.finished();
        if (delivery == null) {
            return;
        }
        Conversation conversation = delivery.in();
        conversation.ahead -= delivery.messages();
        done(conversation, delivery);
        if (!delivery.message().wantsReply()
                || delivery.isCancelled()
                || !conversation.open.containsKey(delivery.number())) {
            release(delivery);
        }
        boolean said = delivery.isCancelled() && answerNobody(delivery);
        said |= deliver(conversation);
        if (said) {
            pump.accept(conversation);
        }
    }

    /**
     * The caller has cancelled, and a reply may never come. Sends a failure instead, so that the conversation can
     * become idle; false if there was a reply already.
     */
    private boolean answerNobody(Delivery delivery) {
        Conversation conversation = delivery.in();
        boolean unanswered = conversation.open.remove(delivery.number()) != null;
        if (unanswered) {
            say(
                    conversation,
                    Kind.FAILURE,
                    delivery.number(),
                    MessageFrame.NO_PAYLOAD,
                    MessagingFailure.REJECTED,
                    "nobody waits for the reply",
                    "");
        }
        return unanswered;
    }

    void reply(Delivery delivery, ByteBuffer payload) {
        int size = payload.remaining();
        if (size <= SMALL || memory().mayHold(delivery.in().with.memory() + Memory.size(size))) {
            answer(delivery, Kind.REPLY, payload, null, "", "");
        } else {
            answer(
                    delivery,
                    Kind.FAILURE,
                    MessageFrame.NO_PAYLOAD,
                    MessagingFailure.REMOTE_ERROR,
                    "its handler replied with " + size + " bytes, and " + NO_MEMORY,
                    "");
        }
    }

    void fail(ExchangeInput.Failed failed) {
        answer(failed.delivery(), Kind.FAILURE, failed.payload(), failed.failure(), failed.detail(), failed.error());
    }

    private void answer(
            Delivery delivery,
            Kind kind,
            ByteBuffer payload,
            @Nullable MessagingFailure failure,
            String detail,
            String error) {
        Conversation conversation = delivery.in();
        if (conversation.open.remove(delivery.number()) != null) {
            if (delivery.isTaken()) {
                release(delivery);
            }
            conversation.in.settle(delivery);
            say(conversation, kind, delivery.number(), payload, failure, detail, error);
            pump.accept(conversation);
            deliver(conversation);
        }
    }

    private void say(
            Conversation conversation,
            Kind kind,
            long request,
            ByteBuffer payload,
            @Nullable MessagingFailure failure,
            String detail,
            String error) {
        if (!conversation.ended) {
            Item item = new Item(kind, request, null, payload, failure, detail, error);
            conversation.with.keep(item);
            conversation.out.add(item);
        }
    }

    /** The caller has cancelled a request. */
    void cancel(Conversation conversation, long request) {
        Delivery delivery = conversation.open.get(request);
        if (delivery != null) {
            delivery.cancel();
            if (delivery.isTaken()) {
                release(delivery);
                answerNobody(delivery);
            }
        }
    }

    /** Closes a conversation that the peer has dropped. Messages that no handler has begun are not handled. */
    void end(Conversation conversation) {
        conversation.in.cancel();
        conversation.held.forEach(this::release);
        conversation.ended = true;
        conversation.open.values().stream().filter(Delivery::isTaken).forEach(this::release);
        conversation.open.clear();
        conversation.out.unheard().forEach(conversation.with.heard);
        conversation.out.restart();
        conversation.out.clear(call -> {});
    }

    /** Closes all conversations that the peer began. */
    void endAll(Correspondent correspondent) {
        correspondent.answering.values().forEach(this::end);
        correspondent.answering.clear();
    }

    /**
     * Discards the replies to an unreachable node: after a grace period, if its calls have timed out or memory is
     * short; at once, if it is dead or has left and they are large. Its messages are still handled.
     */
    void forget(Correspondent correspondent, long now) {
        boolean gone = correspondent.isGone(now);
        boolean all = (gone && memory().used() > memory().most() / 2)
                || (correspondent.memory() > KEPT_FOR_THE_DEAD && !ports.isPresent(correspondent.node));
        for (Conversation conversation : correspondent.answering.values()) {
            if (conversation.out.hasContent() && (all || (gone && now >= conversation.awaitedUntil))) {
                conversation.out.unheard().forEach(correspondent.heard);
                conversation.out.forget(NOT_KEPT);
                conversation.in.keepRefused(
                        conversation.out.unheard().map(item -> item.request).collect(Collectors.toSet()));
                conversation.out.unheard().forEach(correspondent::keep);
                deliver(conversation);
            }
        }
    }

    /** This node stops, and will get no more results from handlers. */
    void stop(Correspondent correspondent) {
        endAll(correspondent);
        correspondent.giveBack(correspondent.memory());
    }

    private Budget memory() {
        return ports.memory().received();
    }

    /** Releases the memory of a message. */
    private void release(Delivery delivery) {
        if (delivery.release()) {
            delivery.in().with.giveBack(delivery.memory());
            delivery.empty();
        }
    }
}
