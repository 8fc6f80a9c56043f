package io.barrel.p2p.messaging;

import io.barrel.p2p.messaging.MessageFrame.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client side of conversations: queues outbound messages, and completes their calls with the peer's reply, or
 * fails them if they are lost.
 */
final class CallingSide {

    private final MessagingConfig config;
    private final ExchangePorts ports;
    private final Calls calls;
    private final Speech speech;
    private final Answers answers;
    private final Sender sender;
    private int epochs;

    CallingSide(ExchangeContext context, Speech speech, Answers answers, Sender sender) {
        this.config = context.config();
        this.ports = context.ports();
        this.calls = new Calls(context, this::abandon);
        this.speech = speech;
        this.answers = answers;
        this.sender = sender;
    }

    /** Calls that are not completed. */
    int pending() {
        return calls.pending();
    }

    /** The utilization of the fullest queue to an address of a node, from 0 to 1. */
    double fullness(Correspondent correspondent) {
        return correspondent.calling.values().stream()
                .mapToDouble(conversation -> conversation.fullness(config))
                .max()
                .orElse(0);
    }

    /**
     * Enqueues a call, or fails it if the queue is full.
     *
     * @param within the message of this exchange whose handler makes the call; null if there is none
     */
    void submit(Correspondent correspondent, Call call, @Nullable Delivery within, long now) {
        Conversation conversation = correspondent.calling.computeIfAbsent(
                call.address(), address -> new Conversation(correspondent, address, true, ports.lanes(), ++epochs));
        boolean isRun = call.messages() > 1;
        Kind kind = call.wantsReply() ? Kind.REQUEST : isRun ? Kind.CASTS : Kind.CAST;
        Item item = new Item(kind, 0, call, call.takePayload(), null, "", "");
        String full = conversation.full(item, config, ports.memory());
        if (isRun && (full != null || !ports.takesRuns(correspondent.node))) {
            // Some of its messages may still fit.
            calls.divide(call, item.takePayload());
            return;
        }
        if (full != null) {
            item.drop();
            calls.refuse(
                    call,
                    MessagingFailure.OVERLOADED,
                    full + "; send more slowly, for instance after the futures of earlier ones");
            return;
        }
        call.conversation = conversation;
        call.item = item;
        calls.begin(call, now);
        if (within != null) {
            call.nest(within);
        }
        conversation.out.add(item);
        sender.send(conversation);
        if (within != null) {
            answers.deliverBeside(within.in());
        }
    }

    /** Handles a frame from the server side of a conversation. */
    void take(Correspondent correspondent, MessageFrame frame, long now) {
        Conversation conversation = correspondent.calling.get(frame.address());
        if (conversation == null || conversation.epoch != frame.epoch()) {
            if (frame.kind().isNumbered()) {
                speech.discard(correspondent.node, Conversation.lane(frame.address(), ports.lanes()), frame);
            }
            return;
        }
        conversation.lastUsed = now;
        if (frame.kind() == Kind.REFUSED) {
            MessagingFailure failure = frame.failure() == null ? MessagingFailure.REJECTED : frame.failure();
            beginAgain(conversation, failure, frame.detail());
            sender.send(conversation);
            return;
        }
        if (frame.kind().isNumbered() && conversation.in.isNext(frame.number())) {
            conversation.in.pass();
            Call asked = conversation.asked.remove(frame.request());
            // A message without a reply may have failed.
            Call call = asked == null ? conversation.out.unheardCall(frame.request()) : asked;
            if (call != null && frame.failure() != null) {
                calls.fail(call, frame.failure(), frame.detail(), frame.error(), frame.payload());
            } else if (call != null) {
                calls.complete(call, frame.payload());
            }
        }
        conversation.out.acknowledge(frame.received(), frame.consumed(), this::arrived);
        if (frame.consumed() < frame.request() - 1 && frame.failure() != MessagingFailure.NO_HANDLER) {
            conversation.out.answered(frame.request());
        }
        if (frame.kind() == Kind.AGAIN) {
            conversation.out.repeat();
        }
        speech.heard(conversation, false);
        sender.send(conversation);
    }

    /** The peer has acknowledged a message. If no reply is wanted, the call is complete. */
    private void arrived(Item item) {
        Call call = item.call;
        if (call != null && !call.wantsReply()) {
            calls.complete(call, MessageFrame.NO_PAYLOAD);
        }
    }

    /** Cancels a call. */
    void cancel(Call call) {
        calls.cancel(call);
    }

    /** Fails the calls that have timed out. */
    void advance(long now) {
        calls.advance(now);
    }

    /** A call has ended, but the other node may still handle it. */
    private void abandon(Call call) {
        Conversation conversation = call.conversation;
        if (conversation != null && call.number == 0 && call.item != null) {
            conversation.out.drop(call.item);
        }
        boolean asked = conversation != null && call.number > 0 && conversation.asked.remove(call.number, call);
        if (conversation != null && asked && conversation.with.linked) {
            speech.cancel(conversation, call.number);
        }
    }

    /** Fails all calls to a node, whether sent or queued. */
    void failAll(Correspondent correspondent, MessagingFailure failure, String detail) {
        for (Conversation conversation : correspondent.calling.values()) {
            beginAgain(conversation, failure, detail);
            conversation.out.clear(call -> calls.fail(call, failure, detail));
        }
    }

    /** The peer has restarted, perhaps with a release that does not support batches. */
    void restarted(Correspondent correspondent) {
        String detail = "that node restarted meanwhile";
        for (Conversation conversation : correspondent.calling.values()) {
            beginAgain(conversation, MessagingFailure.UNREACHABLE, detail);
            if (!ports.isCapable(correspondent.node)) {
                conversation.out.clearRuns(call -> calls.fail(call, MessagingFailure.UNREACHABLE, detail));
            }
        }
    }

    /** Fails the sent calls, which are lost or useless, and starts a new epoch with the queued ones. */
    void beginAgain(Conversation conversation, MessagingFailure failure, String detail) {
        List<Call> lost = conversation.out.unheardCalls();
        lost.addAll(conversation.asked.values());
        conversation.asked.clear();
        conversation.out.restart();
        conversation.in = new Incoming();
        conversation.epoch = ++epochs;
        lost.forEach(call -> calls.fail(call, failure, detail));
    }
}
