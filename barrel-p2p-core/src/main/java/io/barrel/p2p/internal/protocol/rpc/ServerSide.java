package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame.Kind;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.RemoteErrorException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The server side of conversations: passes inbound messages to handlers and queues their replies. It applies
 * backpressure: only a bounded number of messages is in progress, and none is delivered while too many reply bytes are
 * queued.
 */
final class ServerSide {

    /** Handlers get no more messages of a conversation while this many are unfinished. */
    static final int MAX_IN_PROGRESS = 256;

    /** Queued reply bytes of a conversation at which its handler gets no more messages. */
    static final long MAX_QUEUED_REPLY_BYTES = 4 << 20;

    /** Replies up to this many bytes are sent even if memory is exhausted: a failure would take as much. */
    private static final int SMALL_REPLY_BYTES = 1 << 10;

    /** Max bytes kept for a dead member: it may only have been paused, and want its replies when it resumes. */
    private static final long MAX_BYTES_FOR_DEAD_PEER = 64 << 10;

    private static final String NO_MEMORY =
            "that node has no memory left for more messages: a larger heap or memory.heap-percent there allows more";

    private static final String REPLY_DISCARDED =
            "that node could not reach this one for some time, and has not kept the reply";

    private final ExchangePorts ports;
    private final ExchangeContext context;
    private final Consumer<Conversation> flush;
    private final MemoryBackpressure backpressure;

    /**
     * Creates the server side without messages.
     *
     * @param backpressure tracks the conversations whose messages were dropped for lack of memory
     * @param flush sends the queued frames of a conversation
     */
    ServerSide(ExchangeContext context, MemoryBackpressure backpressure, Consumer<Conversation> flush) {
        this.ports = context.ports();
        this.context = context;
        this.backpressure = backpressure;
        this.flush = flush;
    }

    /**
     * Accepts the next message of a conversation. A reply to it is queued until the next flush. If there is no memory
     * for the message, the peer keeps it and retransmits it later.
     */
    void onMessage(Conversation conversation, MessageFrame frame) {
        Message message = new Message(
                conversation.peer,
                conversation.address,
                frame.payload(),
                frame.context(),
                frame.kind() == Kind.REQUEST);
        Delivery delivery = new Delivery(conversation, frame.number(), message, frame.messages(), frame.depth());
        if (conversation.session.tryReserve(delivery.memory())) {
            delivery.markReserved();
        } else if (frame.depth() == 0
                && conversation.receiveWindow.canDrop()
                && ports.canRetransmit(conversation.peer)) {
            backpressure.drop(conversation, delivery.memory());
            return;
        } else {
            delivery.reject();
        }
        conversation.awaitedUntil = Math.max(conversation.awaitedUntil, conversation.lastUsed + frame.timeout());
        conversation.receiveWindow.add(delivery);
        if (message.wantsReply()) {
            conversation.inboundRequests.put(frame.number(), delivery);
        }
        if (delivery.isRejected() && conversation.sendWindow.queuedBytes() < MAX_QUEUED_REPLY_BYTES) {
            if (!message.wantsReply()) {
                conversation.receiveWindow.rejectLast();
            }
            fail(conversation, delivery, MessagingFailure.REJECTED, NO_MEMORY);
            return;
        }
        if (frame.depth() > 0) {
            conversation.nested.add(delivery, conversation.receiveWindow.findUnconsumed(frame.behind()));
        }
        conversation.undelivered.add(delivery);
        deliver(conversation);
    }

    /**
     * The next reply to send in a conversation, if one may be sent. If all are sent, passes on messages that were held
     * back for that.
     */
    @Nullable
    OutboundMessage next(Conversation conversation) {
        OutboundMessage item = conversation.sendWindow.next();
        return item == null && deliver(conversation) ? conversation.sendWindow.next() : item;
    }

    /**
     * Delivers the messages that were held back, as far as possible now. If the address has no handler, the failure is
     * queued like any reply: if the peer does not accept replies, its messages wait too, so failures do not pile up
     * here.
     *
     * @return whether there is a failure to send
     */
    private boolean deliver(Conversation conversation) {
        deliverOutOfOrder(conversation);
        boolean queuedFailure = false;
        while (!conversation.undelivered.isEmpty()
                && conversation.inProgress < MAX_IN_PROGRESS
                && conversation.sendWindow.queuedBytes() < MAX_QUEUED_REPLY_BYTES) {
            Delivery next = conversation.undelivered.remove();
            if (next.isRejected()) {
                fail(conversation, next, MessagingFailure.REJECTED, NO_MEMORY);
                queuedFailure = true;
            } else if (ports.hasHandler(conversation.address)) {
                conversation.session.serverConversations.onHandled(conversation);
                conversation.inProgress += next.messageCount();
                context.emit(new ExchangeOutput.Deliver(next));
            } else {
                fail(conversation, next, MessagingFailure.NO_HANDLER, "that node has no handler for this address");
                queuedFailure = true;
            }
        }
        return queuedFailure;
    }

    /** Fails a message that no handler will get. */
    private void fail(Conversation conversation, Delivery delivery, MessagingFailure failure, String detail) {
        if (!delivery.message().wantsReply()) {
            context.emit(new ExchangeOutput.Dropped(delivery, failure));
        }
        delivery.abandon();
        conversation.inboundRequests.remove(delivery.number());
        markConsumed(conversation, delivery);
        release(delivery);
        enqueue(conversation, Kind.FAILURE, delivery.number(), MessageFrame.NO_PAYLOAD, failure, detail, "");
    }

    /** Delivers nested calls out of order, if the handlers of all earlier messages are awaiting replies. */
    void deliverOutOfOrder(Conversation conversation) {
        if (conversation.sendWindow.queuedBytes() >= MAX_QUEUED_REPLY_BYTES) {
            return;
        }
        for (Delivery next = conversation.nested.next(); next != null; next = conversation.nested.next()) {
            boolean first = next == conversation.undelivered.peekLast()
                    ? conversation.undelivered.pollLast() != null
                    : conversation.undelivered.remove(next);
            if (first) {
                conversation.inProgress++;
            }
            conversation.session.serverConversations.onHandled(conversation);
            context.emit(outOfOrderOutput(conversation, next, first));
        }
    }

    private static ExchangeOutput outOfOrderOutput(Conversation conversation, Delivery next, boolean first) {
        if (next.isRejected()) {
            return new ExchangeOutput.Refuse(next, MessagingFailure.REJECTED, NO_MEMORY, "", first);
        }
        return conversation.ordering.isCallCycle(next)
                ? new ExchangeOutput.Refuse(
                        next,
                        MessagingFailure.REMOTE_ERROR,
                        next.depth() + " handlers wait for the answer, each for the next: their requests form a cycle",
                        RemoteErrorException.ENDLESS,
                        first)
                : new ExchangeOutput.DeliverOutOfOrder(next, first);
    }

    private static void markConsumed(Conversation conversation, Delivery delivery) {
        conversation.receiveWindow.onConsumed(delivery);
        conversation.nested.onConsumed(delivery);
    }

    void onHandlerReturned(Delivery part) {
        Delivery delivery = part.finishOne();
        if (delivery == null) {
            return;
        }
        Conversation conversation = delivery.owner();
        conversation.inProgress -= delivery.messageCount();
        markConsumed(conversation, delivery);
        if (!delivery.message().wantsReply()
                || delivery.isCancelled()
                || !conversation.inboundRequests.containsKey(delivery.number())) {
            release(delivery);
        }
        boolean queuedFailure = delivery.isCancelled() && failAbandoned(delivery);
        queuedFailure |= deliver(conversation);
        if (queuedFailure) {
            flush.accept(conversation);
        }
    }

    /**
     * The caller has cancelled, and a reply may never come. Sends a failure instead, so that the conversation can
     * become idle; false if there was a reply already.
     */
    private boolean failAbandoned(Delivery delivery) {
        Conversation conversation = delivery.owner();
        boolean replyPending = conversation.inboundRequests.remove(delivery.number()) != null;
        if (replyPending) {
            enqueue(
                    conversation,
                    Kind.FAILURE,
                    delivery.number(),
                    MessageFrame.NO_PAYLOAD,
                    MessagingFailure.REJECTED,
                    "nobody waits for the reply",
                    "");
        }
        return replyPending;
    }

    void reply(Delivery delivery, ByteBuffer payload) {
        int size = payload.remaining();
        if (size <= SMALL_REPLY_BYTES
                || memory().isFairShare(delivery.owner().session.memory() + NodeMemory.heapSize(size))) {
            respond(delivery, Kind.REPLY, payload, null, "", "");
        } else {
            respond(
                    delivery,
                    Kind.FAILURE,
                    MessageFrame.NO_PAYLOAD,
                    MessagingFailure.REMOTE_ERROR,
                    "its handler replied with " + size + " bytes, and " + NO_MEMORY,
                    "");
        }
    }

    void fail(ExchangeInput.Failed failed) {
        respond(failed.delivery(), Kind.FAILURE, failed.payload(), failed.failure(), failed.detail(), failed.error());
    }

    private void respond(
            Delivery delivery,
            Kind kind,
            ByteBuffer payload,
            @Nullable MessagingFailure failure,
            String detail,
            String error) {
        Conversation conversation = delivery.owner();
        if (conversation.inboundRequests.remove(delivery.number()) != null) {
            if (delivery.isConsumed()) {
                release(delivery);
            }
            conversation.receiveWindow.settle(delivery);
            enqueue(conversation, kind, delivery.number(), payload, failure, detail, error);
            flush.accept(conversation);
            deliver(conversation);
        }
    }

    private void enqueue(
            Conversation conversation,
            Kind kind,
            long request,
            ByteBuffer payload,
            @Nullable MessagingFailure failure,
            String detail,
            String error) {
        if (!conversation.closed) {
            OutboundMessage item = new OutboundMessage(kind, request, null, payload, failure, detail, error);
            conversation.session.reserveForReply(item);
            conversation.sendWindow.add(item);
        }
    }

    /** The caller has cancelled a request. */
    void cancel(Conversation conversation, long request) {
        Delivery delivery = conversation.inboundRequests.get(request);
        if (delivery != null) {
            delivery.cancel();
            if (delivery.isConsumed()) {
                release(delivery);
                failAbandoned(delivery);
            }
        }
    }

    /** Closes a conversation that the peer has dropped. Messages that no handler has begun are not handled. */
    void close(Conversation conversation) {
        conversation.receiveWindow.cancel();
        conversation.undelivered.forEach(this::release);
        conversation.closed = true;
        conversation.inboundRequests.values().stream()
                .filter(Delivery::isConsumed)
                .forEach(this::release);
        conversation.inboundRequests.clear();
        conversation.sendWindow.undelivered().forEach(conversation.session.replyReleaser);
        conversation.sendWindow.reset();
        conversation.sendWindow.clear(call -> {});
    }

    /** Closes all conversations that the peer began. */
    void closeAll(PeerSession session) {
        session.serverConversations.values().forEach(this::close);
        session.serverConversations.removeIf(any -> true);
    }

    /**
     * Discards the replies to an unreachable node: after a grace period, if its calls have timed out or memory is
     * short; at once, if it is dead or has left and they are large. Its messages are still handled.
     */
    void discardReplies(PeerSession session, long now) {
        boolean unreachable = session.isGraceExpired(now);
        boolean all = (unreachable && memory().used() > memory().max() / 2)
                || (session.memory() > MAX_BYTES_FOR_DEAD_PEER && !ports.isPresent(session.node));
        for (Conversation conversation : session.serverConversations.values()) {
            if (conversation.sendWindow.hasUndeliveredPayload()
                    && (all || (unreachable && now >= conversation.awaitedUntil))) {
                conversation.sendWindow.undelivered().forEach(session.replyReleaser);
                conversation.sendWindow.discardReplies(REPLY_DISCARDED);
                conversation.receiveWindow.retainRejected(conversation
                        .sendWindow
                        .undelivered()
                        .map(item -> item.request)
                        .collect(Collectors.toSet()));
                conversation.sendWindow.undelivered().forEach(session::reserveForReply);
                deliver(conversation);
            }
        }
    }

    /** This node stops, and will get no more results from handlers. */
    void stop(PeerSession session) {
        closeAll(session);
        session.release(session.memory());
    }

    private MemoryBudget memory() {
        return ports.memory().received();
    }

    /** Releases the memory of a message. */
    private void release(Delivery delivery) {
        if (delivery.release()) {
            delivery.owner().session.release(delivery.memory());
            delivery.dropPayload();
        }
    }
}
