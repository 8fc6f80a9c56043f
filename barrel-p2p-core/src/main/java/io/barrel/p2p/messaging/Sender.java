package io.barrel.p2p.messaging;

import java.util.function.LongSupplier;

/** Sends the queued frames of conversations, round-robin for each lane, as far as windows and lanes allow. */
final class Sender {

    private final ExchangePorts ports;
    private final ExchangeContext context;
    private final Speech speech;
    private final Answers answers;
    private final LongSupplier clock;

    Sender(ExchangeContext context, Speech speech, Answers answers, LongSupplier clock) {
        this.ports = context.ports();
        this.context = context;
        this.speech = speech;
        this.answers = answers;
        this.clock = clock;
    }

    /** Sends what may be sent, or requests a link if there is none. */
    void send(Conversation conversation) {
        Correspondent correspondent = conversation.with;
        if (!correspondent.linked) {
            if (conversation.needsLink()) {
                connect(correspondent);
            }
            return;
        }
        boolean sent = true;
        while (sent && conversation.hasWaiting()) {
            conversation.chooseLane(ports.lanes(), clock.getAsLong());
            int lane = conversation.lane();
            if (!correspondent.queues.isEmpty(lane) || !ports.hasRoom(correspondent.node, lane)) {
                correspondent.queues.add(conversation);
                drained(correspondent, lane);
                return;
            }
            sent = sendNext(conversation);
        }
    }

    /** While a lane is writable, the conversations that wait for it send one frame each, round-robin. */
    void drained(Correspondent correspondent, int lane) {
        while (ports.hasRoom(correspondent.node, lane)) {
            Conversation next = correspondent.queues.poll(lane);
            if (next == null) {
                return;
            }
            next.chooseLane(ports.lanes(), clock.getAsLong());
            if (next.lane() != lane) {
                send(next);
            } else if (next.hasWaiting() && sendNext(next) && next.hasWaiting()) {
                correspondent.queues.add(next);
            }
        }
    }

    /** Sends one frame; false if none may be sent now. */
    private boolean sendNext(Conversation conversation) {
        Item repeated = conversation.out.nextRepeated();
        if (repeated != null) {
            speech.repeat(conversation, repeated);
            return true;
        }
        Item next = answers.next(conversation);
        if (next == null) {
            return false;
        }
        Call call = next.call;
        if (call != null) {
            call.number = next.number;
            if (call.wantsReply()) {
                conversation.asked.put(next.number, call);
            }
        }
        conversation.lastUsed = clock.getAsLong();
        speech.say(conversation, next);
        return true;
    }

    /** Requests a link, unless one was requested already. */
    void connect(Correspondent correspondent) {
        if (!correspondent.connecting) {
            correspondent.connecting = true;
            context.emit(new ExchangeOutput.LinkNeeded(correspondent.node));
        }
    }
}
