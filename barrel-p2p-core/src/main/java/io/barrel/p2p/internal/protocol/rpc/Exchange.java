package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.TimerSet;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame.Kind;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messaging state machine of one node (docs/contributing/protocol.md, Messages). Messages are numbered, kept until
 * they are acknowledged, and retransmitted over the next link, so that each is handled once and in order even if links
 * are lost.
 *
 * <p>It has no thread, no clock and no socket. Not safe for use by several threads, and not re-entrant: its effects
 * must not call {@link #handle}.
 */
public final class Exchange {

    private static final long SWEEP_PERIOD_MILLIS = 60_000;

    /** How often replies to unreachable nodes are checked, in milliseconds. */
    private static final long UNREACHABLE_CHECK_MILLIS = 1_000;

    private final ExchangePorts ports;
    private final Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects;
    private final Map<NodeId, PeerSession> sessions = new LinkedHashMap<>();
    private final TimerSet<ExchangeTimer> timers;
    private final AckingSender ackingSender;
    private final MemoryBackpressure backpressure;
    private final ServerSide serverSide;
    private final LaneScheduler sender;
    private final ClientSide clientSide;
    private boolean stopped;
    private long now;

    /**
     * An exchange without conversations.
     *
     * @param effects through which it acts
     */
    public Exchange(
            MessagingConfig config, ExchangePorts ports, Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects) {
        this.ports = ports;
        this.effects = effects;
        this.timers = new TimerSet<>(ExchangeTimer.class, effects);
        ExchangeContext context = new ExchangeContext(config, ports, effects, timers);
        this.ackingSender = new AckingSender(context, peer -> session(peer).linked);
        this.backpressure = new MemoryBackpressure(timers, ackingSender);
        this.serverSide = new ServerSide(context, backpressure, this::flush);
        this.sender = new LaneScheduler(context, ackingSender, serverSide, () -> now);
        this.clientSide = new ClientSide(context, ackingSender, serverSide, sender);
    }

    /** Calls that are not completed. */
    public int pending() {
        return clientSide.pending();
    }

    /** The utilization of the fullest queue to one address of one node, from 0 to 1. */
    public double maxQueueUtilization() {
        return sessions.values().stream()
                .mapToDouble(clientSide::queueUtilization)
                .max()
                .orElse(0);
    }

    /** Whether all conversations with a node are idle. */
    public boolean isIdle(NodeId peer) {
        PeerSession session = sessions.get(peer);
        return session == null || (session.isIdle() && !backpressure.isThrottling(peer));
    }

    /** Whether a message to a node is unacknowledged. */
    public boolean hasUnacked(NodeId peer) {
        PeerSession session = sessions.get(peer);
        return session != null && session.hasUnacked();
    }

    /**
     * Handles an event.
     *
     * @param input the event
     * @param when the time, in milliseconds of a clock that never goes back
     */
    public void handle(ExchangeInput input, long when) {
        now = when;
        if (input instanceof ExchangeInput.Received received) {
            onReceived(received.from(), received.frame());
        } else if (input instanceof ExchangeInput.Submit submit) {
            OutboundCall call = submit.call();
            clientSide.submit(session(call.to()), call, ifLocal(call.parent()), now);
        } else if (input instanceof ExchangeInput.HandlerReturned returned) {
            onHandlerReturned(returned);
        } else if (input instanceof ExchangeInput.Replied replied) {
            serverSide.reply(replied.delivery(), replied.payload());
        } else if (input instanceof ExchangeInput.Failed failed) {
            serverSide.fail(failed);
        } else if (input instanceof ExchangeInput.Drained drained) {
            onDrained(drained.peer(), drained.lane());
        } else if (input instanceof ExchangeInput.TimerFired fired) {
            onTimer(fired.timer());
        } else if (input instanceof ExchangeInput.Linked linked) {
            onLinked(session(linked.peer()), linked.incarnation());
        } else if (input instanceof ExchangeInput.LinkReplaced replaced) {
            onReplaced(session(replaced.peer()), replaced.incarnation());
        } else if (input instanceof ExchangeInput.Unlinked unlinked) {
            onUnlinked(unlinked.peer());
        } else if (input instanceof ExchangeInput.ConnectFailed failed) {
            onConnectFailed(failed.peer(), failed.failure(), failed.detail());
        } else if (input instanceof ExchangeInput.Cancel cancel) {
            clientSide.cancel(cancel.call());
        } else if (input instanceof ExchangeInput.Stop) {
            stop();
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private PeerSession session(NodeId node) {
        PeerSession known = sessions.get(node);
        if (known == null) {
            known = new PeerSession(node, ports.memory().received());
            sessions.put(node, known);
        }
        return known;
    }

    /** The delivery if it belongs to this exchange; null if it belongs to another node in the same process. */
    private @Nullable Delivery ifLocal(@Nullable Delivery delivery) {
        if (delivery == null) {
            return null;
        }
        Conversation conversation = delivery.owner();
        return sessions.get(conversation.peer) == conversation.session ? delivery : null;
    }

    private void flush(Conversation conversation) {
        sender.send(conversation);
    }

    private void onReceived(NodeId from, MessageFrame frame) {
        PeerSession session = session(from);
        try {
            if (frame.caller()) {
                onClientFrame(session, frame);
            } else {
                clientSide.onFrame(session, frame, now);
            }
        } catch (MalformedInputException e) {
            abort(session, frame);
            effects.emit(new ExchangeOutput.Violated(from, String.valueOf(e.getMessage())));
        }
    }

    /** Ends a conversation after an invalid frame, so that it does not continue over the next link. */
    private void abort(PeerSession session, MessageFrame frame) {
        if (frame.caller()) {
            Conversation broken = session.serverConversations.remove(frame.address());
            if (broken != null) {
                serverSide.close(broken);
            }
        } else {
            Conversation broken = session.clientConversations.get(frame.address());
            if (broken != null) {
                clientSide.reset(broken, MessagingFailure.UNREACHABLE, "that node violates the protocol");
            }
        }
    }

    /** Handles a frame from the client side of a conversation. */
    private void onClientFrame(PeerSession session, MessageFrame frame) {
        Conversation existing = session.serverConversations.get(frame.address());
        int age = existing == null ? 1 : Integer.compareUnsigned(frame.epoch(), existing.epoch);
        if (age < 0 || (age > 0 && !frame.kind().isNumbered())) {
            return;
        }
        Conversation conversation = existing;
        if (conversation == null || age > 0) {
            conversation = accept(session, frame);
            if (conversation == null) {
                return;
            }
        }
        conversation.lastUsed = now;
        if (frame.kind() == Kind.CANCEL) {
            serverSide.cancel(conversation, frame.request());
        } else if (frame.kind().isNumbered() && conversation.receiveWindow.isNext(frame.number())) {
            serverSide.onMessage(conversation, frame);
        } else if (frame.kind() == Kind.REQUEST && frame.depth() > 0) {
            backpressure.expedite(conversation, frame.number());
        }
        conversation.sendWindow.onAck(frame.received(), frame.consumed(), conversation.replyAckListener);
        ackingSender.scheduleAck(conversation, frame.kind().isCast());
        flush(conversation);
    }

    /** Begins a conversation with its first message. */
    private @Nullable Conversation accept(PeerSession session, MessageFrame frame) {
        int lane = Conversation.lane(frame.address(), ports.lanes());
        if (stopped) {
            // This exchange would not learn when the handler ends, and the memory of the message would stay reserved
            // after a restart.
            ackingSender.refuse(session.node, lane, frame, MessagingFailure.UNREACHABLE, "that node is stopping");
            return null;
        }
        boolean hasCapacity = session.serverConversations.makeRoomFor(frame.address());
        if (frame.number() != 1 || !hasCapacity) {
            ackingSender.refuse(
                    session.node,
                    lane,
                    frame,
                    hasCapacity ? MessagingFailure.UNREACHABLE : MessagingFailure.REJECTED,
                    hasCapacity
                            ? "that node does not know the earlier messages any more"
                            : "too many of its addresses are in use");
            return null;
        }
        Conversation accepted = new Conversation(session, frame.address(), false, ports.lanes(), frame.epoch());
        Conversation former = session.serverConversations.put(accepted);
        if (former != null) {
            serverSide.close(former);
        }
        return accepted;
    }

    private void onHandlerReturned(ExchangeInput.HandlerReturned returned) {
        serverSide.onHandlerReturned(returned.delivery());
        if (returned.response() != null) {
            handle(returned.response(), now);
        }
        ackingSender.scheduleAck(returned.delivery().owner(), false);
    }

    private void onTimer(ExchangeTimer timer) {
        timers.onFired(timer);
        switch (timer) {
            case DEADLINES -> clientSide.expireCalls(now);
            case MEMORY -> backpressure.onTimer();
            case ACKNOWLEDGE -> ackingSender.flushAcks();
            case ACKNOWLEDGE_NOW -> ackingSender.flushUrgentAcks();
            case SWEEP -> {
                sessions.values().stream()
                        .filter(session -> session.isRetentionExpired(now))
                        .forEach(serverSide::closeAll);
                sessions.values().removeIf(session -> session.removeIdle(now));
                backpressure.removeStale();
                if (!sessions.isEmpty()) {
                    timers.schedule(ExchangeTimer.SWEEP, SWEEP_PERIOD_MILLIS);
                }
            }
            case UNREACHABLE -> checkUnreachable();
        }
    }

    private void onDrained(NodeId peer, int lane) {
        PeerSession session = sessions.get(peer);
        if (session != null) {
            sender.onWritable(session, lane);
        }
    }

    private void onLinked(PeerSession session, long incarnation) {
        backpressure.onLinked();
        if (session.linked && session.incarnation == incarnation) {
            // Another protocol requested a link, too. Nothing was lost, so nothing is retransmitted.
            return;
        }
        boolean restarted = session.incarnation != 0 && session.incarnation != incarnation;
        session.onLinked(incarnation);
        timers.schedule(ExchangeTimer.SWEEP, SWEEP_PERIOD_MILLIS);
        if (restarted) {
            serverSide.closeAll(session);
            clientSide.onPeerRestarted(session);
        }
        retransmit(session);
    }

    private void onReplaced(PeerSession session, long incarnation) {
        backpressure.onLinked();
        session.onLinked(incarnation);
        retransmit(session);
    }

    /** Over a new link: retransmits the unacknowledged messages, and acknowledges the received ones again. */
    private void retransmit(PeerSession session) {
        for (Conversation conversation : session.conversations().toList()) {
            if (conversation.receiveWindow.received() > 0) {
                ackingSender.acknowledge(conversation);
            }
            conversation.sendWindow.scheduleRetransmit();
            flush(conversation);
        }
    }

    private void onUnlinked(NodeId peer) {
        PeerSession session = sessions.get(peer);
        if (session == null) {
            return;
        }
        session.linked = false;
        if (session.needsLink()) {
            sender.connect(session);
        }
    }

    private void onConnectFailed(NodeId peer, MessagingFailure failure, String detail) {
        PeerSession session = sessions.get(peer);
        if (session == null || !session.connecting) {
            return;
        }
        session.connecting = false;
        clientSide.failAll(session, failure, detail);
        session.markUnreachable(now);
        if (session.incarnation == 0 && session.serverConversations.isEmpty()) {
            // It was never linked, and may not exist.
            sessions.remove(peer);
        } else if (session.hasUndeliverableReplies()) {
            checkUnreachable();
        }
    }

    /** Discards replies to unreachable nodes, and schedules another check for those that are kept. */
    private void checkUnreachable() {
        for (PeerSession session : sessions.values()) {
            if (session.hasUndeliverableReplies()) {
                serverSide.discardReplies(session, now);
            }
            if (session.hasUndeliverableReplies()) {
                timers.schedule(ExchangeTimer.UNREACHABLE, UNREACHABLE_CHECK_MILLIS);
            }
        }
    }

    private void stop() {
        stopped = true;
        for (PeerSession session : sessions.values()) {
            clientSide.failAll(session, MessagingFailure.STOPPED, "this node is stopping");
            serverSide.stop(session);
        }
        sessions.clear();
    }
}
