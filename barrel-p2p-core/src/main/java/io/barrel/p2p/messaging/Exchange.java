package io.barrel.p2p.messaging;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.messaging.MessageFrame.Kind;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messaging state machine of one node (docs/protocol.md, Messages). Messages are numbered, kept until they are
 * acknowledged, and retransmitted over the next link, so that each is handled once and in order even if links are
 * lost.
 *
 * <p>It has no thread, no clock and no socket. Not safe for use by several threads, and not re-entrant: its effects must not
 * call {@link #handle}.
 */
public final class Exchange {

    /**
     * The capability that a node lists in its sessions if it supports batches and retransmits on request.
     */
    public static final String CAPABILITY = "messages-2";

    private static final long SWEEP_PERIOD = 60_000;

    /** How often replies to unreachable nodes are checked, in milliseconds. */
    private static final long GONE_PERIOD = 1_000;

    private final ExchangePorts ports;
    private final Effects<MessageFrame, ExchangeTimer, ExchangeOutput> effects;
    private final Map<NodeId, Correspondent> correspondents = new LinkedHashMap<>();
    private final Timers timers;
    private final Speech speech;
    private final Shortage shortage;
    private final Answers answers;
    private final Sender sender;
    private final CallingSide callingSide;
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
        this.timers = new Timers(effects);
        ExchangeContext context = new ExchangeContext(config, ports, effects, timers);
        this.speech = new Speech(context, peer -> correspondent(peer).linked);
        this.shortage = new Shortage(timers, speech);
        this.answers = new Answers(context, shortage, this::pump);
        this.sender = new Sender(context, speech, answers, () -> now);
        this.callingSide = new CallingSide(context, speech, answers, sender);
    }

    /** Calls that are not completed. */
    public int pending() {
        return callingSide.pending();
    }

    /** The utilization of the fullest queue to one address of one node, from 0 to 1. */
    public double fullness() {
        return correspondents.values().stream()
                .mapToDouble(callingSide::fullness)
                .max()
                .orElse(0);
    }

    /** Whether all conversations with a node are idle. */
    public boolean isIdle(NodeId peer) {
        Correspondent correspondent = correspondents.get(peer);
        return correspondent == null || (correspondent.isIdle() && !shortage.concerns(peer));
    }

    /** Whether a message to a node is unacknowledged. */
    public boolean awaitsReceipt(NodeId peer) {
        Correspondent correspondent = correspondents.get(peer);
        return correspondent != null && correspondent.awaitsReceipt();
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
            Call call = submit.call();
            callingSide.submit(correspondent(call.to()), call, own(call.within()), now);
        } else if (input instanceof ExchangeInput.Taken taken) {
            taken(taken);
        } else if (input instanceof ExchangeInput.Replied replied) {
            answers.reply(replied.delivery(), replied.payload());
        } else if (input instanceof ExchangeInput.Failed failed) {
            answers.fail(failed);
        } else if (input instanceof ExchangeInput.Drained drained) {
            onDrained(drained.peer(), drained.lane());
        } else if (input instanceof ExchangeInput.TimerFired fired) {
            onTimer(fired.timer());
        } else if (input instanceof ExchangeInput.Linked linked) {
            onLinked(correspondent(linked.peer()), linked.incarnation());
        } else if (input instanceof ExchangeInput.Replaced replaced) {
            onReplaced(correspondent(replaced.peer()), replaced.incarnation());
        } else if (input instanceof ExchangeInput.Unlinked unlinked) {
            onUnlinked(unlinked.peer());
        } else if (input instanceof ExchangeInput.ConnectFailed failed) {
            onConnectFailed(failed.peer(), failed.failure(), failed.detail());
        } else if (input instanceof ExchangeInput.Cancel cancel) {
            callingSide.cancel(cancel.call());
        } else if (input instanceof ExchangeInput.Stop) {
            stop();
        } else {
            throw new UnhandledCaseException(input);
        }
    }

    private Correspondent correspondent(NodeId node) {
        Correspondent known = correspondents.get(node);
        if (known == null) {
            known = new Correspondent(node, ports.memory().received());
            correspondents.put(node, known);
        }
        return known;
    }

    /** The delivery if it belongs to this exchange; null if it belongs to another node in the same process. */
    private @Nullable Delivery own(@Nullable Delivery delivery) {
        if (delivery == null) {
            return null;
        }
        Conversation conversation = delivery.in();
        return correspondents.get(conversation.peer) == conversation.with ? delivery : null;
    }

    private void pump(Conversation conversation) {
        sender.send(conversation);
    }

    private void onReceived(NodeId from, MessageFrame frame) {
        Correspondent correspondent = correspondent(from);
        try {
            if (frame.caller()) {
                onCall(correspondent, frame);
            } else {
                callingSide.take(correspondent, frame, now);
            }
        } catch (MalformedInputException e) {
            breakOff(correspondent, frame);
            effects.emit(new ExchangeOutput.Violated(from, String.valueOf(e.getMessage())));
        }
    }

    /** Ends a conversation after an invalid frame, so that it does not continue over the next link. */
    private void breakOff(Correspondent correspondent, MessageFrame frame) {
        if (frame.caller()) {
            Conversation broken = correspondent.answering.remove(frame.address());
            if (broken != null) {
                answers.end(broken);
            }
        } else {
            Conversation broken = correspondent.calling.get(frame.address());
            if (broken != null) {
                callingSide.beginAgain(broken, MessagingFailure.UNREACHABLE, "that node violates the protocol");
            }
        }
    }

    /** Handles a frame from the client side of a conversation. */
    private void onCall(Correspondent correspondent, MessageFrame frame) {
        Conversation held = correspondent.answering.get(frame.address());
        int age = held == null ? 1 : Integer.compareUnsigned(frame.epoch(), held.epoch);
        if (age < 0 || (age > 0 && !frame.kind().isNumbered())) {
            return;
        }
        Conversation conversation = held;
        if (conversation == null || age > 0) {
            conversation = begin(correspondent, frame);
            if (conversation == null) {
                return;
            }
        }
        conversation.lastUsed = now;
        if (frame.kind() == Kind.CANCEL) {
            answers.cancel(conversation, frame.request());
        } else if (frame.kind().isNumbered() && conversation.in.isNext(frame.number())) {
            answers.take(conversation, frame);
        } else if (frame.kind() == Kind.REQUEST && frame.depth() > 0) {
            shortage.hurry(conversation, frame.number());
        }
        conversation.out.acknowledge(frame.received(), frame.consumed(), conversation.heard);
        speech.heard(conversation, frame.kind().isCast());
        pump(conversation);
    }

    /** Begins a conversation with its first message. */
    private @Nullable Conversation begin(Correspondent correspondent, MessageFrame frame) {
        int lane = Conversation.lane(frame.address(), ports.lanes());
        if (stopped) {
            // This exchange would not learn when its handler ends, and the memory would stay reserved after a restart.
            speech.refuse(correspondent.node, lane, frame, MessagingFailure.UNREACHABLE, "that node stops");
            return null;
        }
        boolean room = correspondent.answering.containsKey(frame.address()) || correspondent.hasRoom();
        if (frame.number() != 1 || !room) {
            speech.refuse(
                    correspondent.node,
                    lane,
                    frame,
                    room ? MessagingFailure.UNREACHABLE : MessagingFailure.REJECTED,
                    room
                            ? "that node does not know the earlier messages any more"
                            : "too many of its addresses are in use");
            return null;
        }
        Conversation begun = new Conversation(correspondent, frame.address(), false, ports.lanes(), frame.epoch());
        Conversation former = correspondent.answering.put(frame.address(), begun);
        if (former != null) {
            answers.end(former);
        }
        return begun;
    }

    private void taken(ExchangeInput.Taken taken) {
        answers.taken(taken.delivery());
        if (taken.answer() != null) {
            handle(taken.answer(), now);
        }
        speech.heard(taken.delivery().in(), false);
    }

    private void onTimer(ExchangeTimer timer) {
        timers.fired(timer);
        switch (timer) {
            case DEADLINES -> callingSide.advance(now);
            case MEMORY -> shortage.end();
            case ACKNOWLEDGE -> speech.tell();
            case ACKNOWLEDGE_NOW -> speech.tellThoseWhoWait();
            case SWEEP -> {
                correspondents.values().stream()
                        .filter(correspondent -> correspondent.isLost(now))
                        .forEach(answers::endAll);
                correspondents.values().removeIf(correspondent -> correspondent.forget(now));
                shortage.forget();
                if (!correspondents.isEmpty()) {
                    timers.set(ExchangeTimer.SWEEP, SWEEP_PERIOD);
                }
            }
            case GONE -> endGone();
        }
    }

    private void onDrained(NodeId peer, int lane) {
        Correspondent correspondent = correspondents.get(peer);
        if (correspondent != null) {
            sender.drained(correspondent, lane);
        }
    }

    private void onLinked(Correspondent correspondent, long incarnation) {
        shortage.linked();
        if (correspondent.linked && correspondent.incarnation == incarnation) {
            // Another protocol requested a link, too. Nothing was lost, so nothing is retransmitted.
            return;
        }
        boolean another = correspondent.incarnation != 0 && correspondent.incarnation != incarnation;
        correspondent.linked(incarnation);
        timers.set(ExchangeTimer.SWEEP, SWEEP_PERIOD);
        if (another) {
            answers.endAll(correspondent);
            callingSide.restarted(correspondent);
        }
        sayAgain(correspondent);
    }

    private void onReplaced(Correspondent correspondent, long incarnation) {
        shortage.linked();
        correspondent.linked(incarnation);
        sayAgain(correspondent);
    }

    /** Over a new link: retransmits the unacknowledged messages, and acknowledges the received ones again. */
    private void sayAgain(Correspondent correspondent) {
        for (Conversation conversation : correspondent.conversations().toList()) {
            if (conversation.in.received() > 0) {
                speech.acknowledge(conversation);
            }
            conversation.out.repeat();
            pump(conversation);
        }
    }

    private void onUnlinked(NodeId peer) {
        Correspondent correspondent = correspondents.get(peer);
        if (correspondent == null) {
            return;
        }
        correspondent.linked = false;
        if (correspondent.needsLink()) {
            sender.connect(correspondent);
        }
    }

    private void onConnectFailed(NodeId peer, MessagingFailure failure, String detail) {
        Correspondent correspondent = correspondents.get(peer);
        if (correspondent == null || !correspondent.connecting) {
            return;
        }
        correspondent.connecting = false;
        callingSide.failAll(correspondent, failure, detail);
        correspondent.missed(now);
        endGone();
    }

    /** Discards replies to unreachable nodes, and schedules another check for those that are kept. */
    private void endGone() {
        for (Correspondent correspondent : correspondents.values()) {
            if (correspondent.isMissed()) {
                answers.forget(correspondent, now);
            }
            if (correspondent.isMissed()) {
                timers.set(ExchangeTimer.GONE, GONE_PERIOD);
            }
        }
    }

    private void stop() {
        stopped = true;
        for (Correspondent correspondent : correspondents.values()) {
            callingSide.failAll(correspondent, MessagingFailure.STOPPED, "this node stops");
            answers.stop(correspondent);
        }
        correspondents.clear();
    }
}
