package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.protocol.ProtocolInput;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serializes the inputs of the state machines: an input raised while another is handled is queued behind it. On the
 * loop.
 */
final class InputQueue {

    // The documented name of the logger.
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.Overlay");

    private final NodeId self;
    private final NodeMachine machine;
    private final Loop loop;
    private final CompletionBatcher completions;
    private final Runnable onDrained;
    private final Deque<ProtocolInput> inputs = new ArrayDeque<>();
    private boolean draining;

    /**
     * Creates an instance with no inputs.
     *
     * @param onDrained run when the machines have handled all inputs
     */
    InputQueue(NodeId self, NodeMachine machine, Loop loop, CompletionBatcher completions, Runnable onDrained) {
        this.self = self;
        this.machine = machine;
        this.loop = loop;
        this.completions = completions;
        this.onDrained = onDrained;
    }

    /** Whether an input is being handled, so that others may follow. */
    boolean isDraining() {
        return draining;
    }

    void feed(ProtocolInput input) {
        if (draining) {
            inputs.add(input);
            return;
        }
        draining = true;
        completions.begin();
        try {
            for (ProtocolInput next = input; next != null; next = inputs.poll()) {
                handle(next, input);
            }
        } finally {
            draining = false;
            completions.end();
        }
        onDrained.run();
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
            machine.onHandled(loop.now());
        } catch (RuntimeException e) {
            log.atError()
                    .setCause(e)
                    .addKeyValue("node", self)
                    .log("{} could not handle {}; please report this", self, describe(input));
            if (!isFromPeer(origin) || LinkageProblem.in(e).isPresent()) {
                loop.fail(e);
            }
        }
    }

    private static boolean isFromPeer(ProtocolInput input) {
        return input instanceof NodeInput.Received
                || input instanceof NodeInput.Relay
                || input instanceof NodeInput.Linked
                || input instanceof NodeInput.Relinked
                || input instanceof NodeInput.ConnectFailed
                || input instanceof NodeInput.ClockRead
                || (input instanceof NodeInput.TimerFired fired && fired.isFromPeer());
    }

    /** The input as it may be logged, without payloads and entries. */
    private static Object describe(ProtocolInput input) {
        if (input instanceof NodeInput.OfMembership || input instanceof NodeInput.TimerFired) {
            return input;
        }
        if (input instanceof NodeInput.Received received) {
            return received.message().getClass().getSimpleName() + " of " + received.from();
        }
        return input.getClass().getSimpleName();
    }
}
