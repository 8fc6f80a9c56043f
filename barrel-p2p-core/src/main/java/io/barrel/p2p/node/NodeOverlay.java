package io.barrel.p2p.node;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.membership.HyParView;
import io.barrel.p2p.membership.MembershipInput;
import io.barrel.p2p.membership.MembershipOutput;
import io.barrel.p2p.membership.ViewState;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Connects the overlay with the other protocols of a node. */
final class NodeOverlay {

    private final HyParView membership;
    private final Consumer<NodeOutput> outputs;
    private final Consumer<Runnable> steps;
    private final LongSupplier clock;
    private final Consumer<P2pEvent> events;

    /**
     * An overlay that is not joined.
     *
     * @param steps takes what must be done next
     * @param clock the time of the current input
     * @param events takes events about neighbours
     */
    NodeOverlay(
            NodeSettings settings,
            NodePorts ports,
            Consumer<NodeOutput> outputs,
            Consumer<Runnable> steps,
            LongSupplier clock,
            Consumer<P2pEvent> events) {
        this.outputs = outputs;
        this.steps = steps;
        this.clock = clock;
        this.events = events;
        this.membership = new HyParView(
                settings.self(),
                settings.membership(),
                ports.membershipRandom(),
                ports.proximity(),
                ports.revocations()::node,
                this::carryOut);
    }

    HyParView membership() {
        return membership;
    }

    /** The active peers. */
    List<Peer> neighbours() {
        return membership.views().active().stream().map(ViewState.Active::peer).toList();
    }

    void handle(MembershipInput input) {
        membership.handle(input, clock.getAsLong());
    }

    /** Passes an input of another protocol to the overlay, after the current step. */
    void tell(MembershipInput input) {
        steps.accept(() -> handle(input));
    }

    private void carryOut(MembershipOutput output) {
        if (output instanceof MembershipOutput.Send send) {
            outputs.accept(new NodeOutput.Send(send.to(), new NodeMessage.OfMembership(send.message())));
        } else if (output instanceof MembershipOutput.Connect connect) {
            outputs.accept(new NodeOutput.Connect(connect.peer()));
        } else if (output instanceof MembershipOutput.SeekContact) {
            outputs.accept(new NodeOutput.SeekContact());
        } else if (output instanceof MembershipOutput.SeekStranger) {
            outputs.accept(new NodeOutput.SeekStranger());
        } else if (output instanceof MembershipOutput.Schedule schedule) {
            outputs.accept(
                    new NodeOutput.Schedule(new NodeTimer.OfMembership(schedule.timer()), schedule.delayMillis()));
        } else if (output instanceof MembershipOutput.Cancel cancel) {
            outputs.accept(new NodeOutput.Cancel(new NodeTimer.OfMembership(cancel.timer())));
        } else if (output instanceof MembershipOutput.Emit emit) {
            events.accept(emit.event());
        } else {
            throw new UnhandledCaseException(output);
        }
    }
}
