package io.barrel.p2p.node;

import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.ProtocolTimer;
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
    private final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects;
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
            Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects,
            Consumer<Runnable> steps,
            LongSupplier clock,
            Consumer<P2pEvent> events) {
        this.effects = effects;
        this.steps = steps;
        this.clock = clock;
        this.events = events;
        this.membership = new HyParView(
                settings.self(),
                settings.membership(),
                ports.membershipRandom(),
                ports.proximity(),
                ports.revocations()::node,
                effects.nested(this::carryOut));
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
        if (output instanceof MembershipOutput.Emit emit) {
            events.accept(emit.event());
        } else {
            effects.emit(output);
        }
    }
}
