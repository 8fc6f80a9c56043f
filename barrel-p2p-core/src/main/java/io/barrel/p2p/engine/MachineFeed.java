package io.barrel.p2p.engine;

import io.barrel.p2p.error.LinkageProblem;
import io.barrel.p2p.loop.Completions;
import io.barrel.p2p.machine.ProtocolInput;
import io.barrel.p2p.node.NodeInput;
import io.barrel.p2p.node.NodeMachine;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serializes the inputs of the state machines: an input raised while another is handled is queued behind it. On the
 * loop.
 */
final class MachineFeed {

    // The documented name of the logger.
    private static final Logger log = LoggerFactory.getLogger(Overlay.class);

    private final NodeId self;
    private final NodeMachine machine;
    private final Loop loop;
    private final Completions completions;
    private final Runnable handled;
    private final Deque<ProtocolInput> inputs = new ArrayDeque<>();
    private boolean feeding;

    /**
     * Creates an instance with no inputs.
     *
     * @param handled run when the machines have handled all inputs
     */
    MachineFeed(NodeId self, NodeMachine machine, Loop loop, Completions completions, Runnable handled) {
        this.self = self;
        this.machine = machine;
        this.loop = loop;
        this.completions = completions;
        this.handled = handled;
    }

    /** Whether an input is being handled, so that others may follow. */
    boolean isFeeding() {
        return feeding;
    }

    void feed(ProtocolInput input) {
        if (feeding) {
            inputs.add(input);
            return;
        }
        feeding = true;
        completions.begin();
        try {
            for (ProtocolInput next = input; next != null; next = inputs.poll()) {
                handle(next, input);
            }
        } finally {
            feeding = false;
            completions.end();
        }
        handled.run();
    }

    /**
     * A machine that throws may be left inconsistent, or without its next timer, so the node must stop. But no peer
     * may be able to cause that: if the input came from a peer, only that input is dropped.
     *
     * @param origin the input from which this one results, or itself
     */
    private void handle(ProtocolInput input, ProtocolInput origin) {
        try {
            machine.handle(input, loop.now());
        } catch (RuntimeException e) {
            log.atError()
                    .setCause(e)
                    .addKeyValue("node", self)
                    .log("{} could not handle {}; please report this", self, shown(input));
            if (!isOfPeer(origin) || LinkageProblem.in(e).isPresent()) {
                loop.fail(e);
            }
        }
    }

    private static boolean isOfPeer(ProtocolInput input) {
        return input instanceof NodeInput.Received
                || input instanceof NodeInput.Relay
                || input instanceof NodeInput.Linked
                || input instanceof NodeInput.Relinked
                || input instanceof NodeInput.ConnectFailed
                || input instanceof NodeInput.ClockRead;
    }

    /** The input as it may be logged, without payloads and entries. */
    private static Object shown(ProtocolInput input) {
        if (input instanceof NodeInput.OfMembership || input instanceof NodeInput.TimerFired) {
            return input;
        }
        if (input instanceof NodeInput.Received received) {
            return received.message().getClass().getSimpleName() + " of " + received.from();
        }
        return input.getClass().getSimpleName();
    }
}
