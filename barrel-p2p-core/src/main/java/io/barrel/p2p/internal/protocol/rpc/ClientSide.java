package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.protocol.rpc.MessageFrame.Kind;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.messaging.MessagingFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client side of conversations: queues outbound messages, and completes their calls with the peer's reply, or
 * fails them if they are lost.
 */
final class ClientSide {

    private final MessagingConfig config;
    private final ExchangePorts ports;
    private final PendingCalls calls;
    private final AckingSender ackingSender;
    private final ServerSide serverSide;
    private final LaneScheduler sender;
    private int epochs;

    ClientSide(ExchangeContext context, AckingSender ackingSender, ServerSide serverSide, LaneScheduler sender) {
        this.config = context.config();
        this.ports = context.ports();
        this.calls = new PendingCalls(context, this::abandon);
        this.ackingSender = ackingSender;
        this.serverSide = serverSide;
        this.sender = sender;
    }

    /** Calls that are not completed. */
    int pending() {
        return calls.pending();
    }

    /** The utilization of the fullest queue to an address of a node, from 0 to 1. */
    double queueUtilization(PeerSession session) {
        return session.clientConversations.values().stream()
                .mapToDouble(conversation -> conversation.queueUtilization(config))
                .max()
                .orElse(0);
    }

    /**
     * Enqueues a call, or fails it if the queue is full.
     *
     * @param parent the message of this exchange whose handler makes the call; null if there is none
     */
    void submit(PeerSession session, OutboundCall call, @Nullable Delivery parent, long now) {
        Conversation conversation = session.clientConversations.get(call.address());
        if (conversation == null && session.clientConversations.makeRoomFor(call.address())) {
            conversation = new Conversation(session, call.address(), true, ports.lanes(), ++epochs);
            session.clientConversations.put(conversation);
        }
        boolean isBatch = call.messageCount() > 1;
        Kind kind = call.wantsReply() ? Kind.REQUEST : isBatch ? Kind.CASTS : Kind.CAST;
        OutboundMessage item = new OutboundMessage(kind, 0, call, call.takePayload(), null, "", "");
        if (conversation == null) {
            item.releasePayload();
            calls.reject(
                    call,
                    MessagingFailure.REJECTED,
                    "this node already uses " + ConversationTable.MAX + " addresses of that node");
            return;
        }
        String full = conversation.overloadReason(item, config, ports.memory());
        if (isBatch && (full != null || !ports.acceptsBatches(session.node))) {
            // Some messages of the batch may still fit.
            calls.splitBatch(call, item.takePayload());
            return;
        }
        if (full != null) {
            item.releasePayload();
            calls.reject(
                    call,
                    MessagingFailure.OVERLOADED,
                    full + "; apply backpressure, for instance by waiting for the futures of earlier messages");
            return;
        }
        call.conversation = conversation;
        call.item = item;
        calls.register(call, now);
        if (parent != null) {
            call.nestIn(parent);
        }
        conversation.sendWindow.add(item);
        sender.send(conversation);
        if (parent != null) {
            serverSide.deliverOutOfOrder(parent.owner());
        }
    }

    /** Handles a frame from the server side of a conversation. */
    void onFrame(PeerSession session, MessageFrame frame, long now) {
        Conversation conversation = session.clientConversations.get(frame.address());
        if (conversation == null || conversation.epoch != frame.epoch()) {
            if (frame.kind().isNumbered()) {
                ackingSender.ackOrphanReply(session.node, Conversation.lane(frame.address(), ports.lanes()), frame);
            }
            return;
        }
        conversation.lastUsed = now;
        if (frame.kind() == Kind.REFUSED) {
            MessagingFailure failure = frame.failure() == null ? MessagingFailure.REJECTED : frame.failure();
            reset(conversation, failure, frame.detail());
            sender.send(conversation);
            return;
        }

        if (frame.kind().isNumbered() && conversation.receiveWindow.isNext(frame.number())) {
            conversation.receiveWindow.addConsumed(frame.payload().remaining());
            OutboundCall pending = conversation.outboundRequests.remove(frame.request());
            // A message without a reply may have failed.
            OutboundCall call = pending == null ? conversation.sendWindow.unackedCall(frame.request()) : pending;
            if (call != null && frame.failure() != null) {
                calls.fail(call, frame.failure(), frame.detail(), frame.error(), frame.payload());
            } else if (call != null) {
                calls.complete(call, frame.payload());
            }
        }
        conversation.sendWindow.onAck(frame.received(), frame.consumed(), this::onAcked);
        if (frame.consumed() < frame.request() - 1 && frame.failure() != MessagingFailure.NO_HANDLER) {
            conversation.sendWindow.onRepliedOutOfOrder(frame.request());
        }
        if (frame.kind() == Kind.AGAIN) {
            conversation.sendWindow.scheduleRetransmit();
        }
        ackingSender.scheduleAck(conversation, false);
        sender.send(conversation);
    }

    /** The peer has acknowledged a message. If no reply is wanted, the call is complete. */
    private void onAcked(OutboundMessage item) {
        OutboundCall call = item.call;
        if (call != null && !call.wantsReply()) {
            calls.complete(call, MessageFrame.NO_PAYLOAD);
        }
    }

    /** Cancels a call. */
    void cancel(OutboundCall call) {
        calls.cancel(call);
    }

    /** Fails the calls that have timed out. */
    void expireCalls(long now) {
        calls.expire(now);
    }

    /** A call has ended, but the other node may still handle it. */
    private void abandon(OutboundCall call) {
        Conversation conversation = call.conversation;
        if (conversation != null && call.number == 0 && call.item != null) {
            conversation.sendWindow.drop(call.item);
        }
        boolean pending =
                conversation != null && call.number > 0 && conversation.outboundRequests.remove(call.number, call);
        if (conversation != null && pending && conversation.session.linked) {
            ackingSender.cancel(conversation, call.number);
        }
    }

    /** Fails all calls to a node, whether sent or queued. */
    void failAll(PeerSession session, MessagingFailure failure, String detail) {
        for (Conversation conversation : session.clientConversations.values()) {
            reset(conversation, failure, detail);
            conversation.sendWindow.clear(call -> calls.fail(call, failure, detail));
        }
    }

    /** The peer has restarted, and knows nothing of the calls that were sent. */
    void onPeerRestarted(PeerSession session) {
        String detail = "that node restarted meanwhile";
        for (Conversation conversation : session.clientConversations.values()) {
            reset(conversation, MessagingFailure.UNREACHABLE, detail);
        }
    }

    /** Fails the sent calls, which are lost or useless, and starts a new epoch with the queued ones. */
    void reset(Conversation conversation, MessagingFailure failure, String detail) {
        List<OutboundCall> lost = conversation.sendWindow.unackedCalls();
        lost.addAll(conversation.outboundRequests.values());
        conversation.outboundRequests.clear();
        conversation.sendWindow.reset();
        conversation.receiveWindow = new ReceiveWindow();
        conversation.epoch = ++epochs;
        lost.forEach(call -> calls.fail(call, failure, detail));
    }
}
