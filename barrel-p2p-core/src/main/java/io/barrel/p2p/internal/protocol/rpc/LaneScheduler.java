package io.barrel.p2p.internal.protocol.rpc;

import java.util.function.LongSupplier;

/** Sends the queued frames of conversations, round-robin for each lane, as far as windows and lanes allow. */
final class LaneScheduler {

    private final ExchangePorts ports;
    private final ExchangeContext context;
    private final AckingSender ackingSender;
    private final ServerSide serverSide;
    private final LongSupplier clock;

    LaneScheduler(ExchangeContext context, AckingSender ackingSender, ServerSide serverSide, LongSupplier clock) {
        this.ports = context.ports();
        this.context = context;
        this.ackingSender = ackingSender;
        this.serverSide = serverSide;
        this.clock = clock;
    }

    /** Sends what may be sent, or requests a link if there is none. */
    void send(Conversation conversation) {
        PeerSession session = conversation.session;
        if (!session.linked) {
            if (conversation.needsLink()) {
                connect(session);
            }
            return;
        }
        boolean sent = true;
        while (sent && conversation.hasQueued()) {
            conversation.chooseLane(ports.lanes(), clock.getAsLong());
            int lane = conversation.lane();
            if (!session.queues.isEmpty(lane) || !ports.isWritable(session.node, lane)) {
                session.queues.add(conversation);
                onWritable(session, lane);
                return;
            }
            sent = sendNext(conversation);
        }
    }

    /** While a lane is writable, the conversations that wait for it send one frame each, round-robin. */
    void onWritable(PeerSession session, int lane) {
        while (ports.isWritable(session.node, lane)) {
            Conversation next = session.queues.poll(lane);
            if (next == null) {
                return;
            }
            next.chooseLane(ports.lanes(), clock.getAsLong());
            if (next.lane() != lane) {
                send(next);
            } else if (next.hasQueued() && sendNext(next) && next.hasQueued()) {
                session.queues.add(next);
            }
        }
    }

    /** Sends one frame; false if none may be sent now. */
    private boolean sendNext(Conversation conversation) {
        OutboundMessage retransmit = conversation.sendWindow.nextRetransmit();
        if (retransmit != null) {
            ackingSender.retransmit(conversation, retransmit);
            return true;
        }
        OutboundMessage next = serverSide.next(conversation);
        if (next == null) {
            return false;
        }
        OutboundCall call = next.call;
        if (call != null) {
            call.number = next.number;
            if (call.wantsReply()) {
                conversation.outboundRequests.put(next.number, call);
            }
        }
        conversation.lastUsed = clock.getAsLong();
        ackingSender.write(conversation, next);
        return true;
    }

    /** Requests a link, unless one was requested already. */
    void connect(PeerSession session) {
        if (!session.connecting) {
            session.connecting = true;
            context.emit(new ExchangeOutput.LinkNeeded(session.node));
        }
    }
}
