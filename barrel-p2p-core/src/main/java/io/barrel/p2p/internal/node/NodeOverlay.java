package io.barrel.p2p.internal.node;

import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipOutput;
import io.barrel.p2p.internal.protocol.hyparview.ViewState;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Connects the overlay with the other protocols of a node. */
public final class NodeOverlay {

    private final MachineContext context;
    private final HyParView membership;

    /**
     * Creates an overlay that has not joined yet.
     *
     * @param members how many members are present
     * @param events takes events about neighbours
     */
    NodeOverlay(MachineContext context, IntSupplier members, Consumer<P2pEvent> events) {
        this.context = context;
        this.membership = new HyParView(
                context.settings.self(),
                context.settings.membership(),
                context.ports.membershipRandom(),
                context.ports.proximity(),
                context.ports.revocations()::isNodeRevoked,
                members,
                context.effects.nested(output -> apply(output, context.effects, events)));
    }

    HyParView membership() {
        return membership;
    }

    /** The active peers. */
    List<Peer> neighbours() {
        return membership.views().active().stream().map(ViewState.Active::peer).toList();
    }

    void handle(MembershipInput input) {
        membership.handle(input, context.now);
    }

    /** Passes an input of another protocol to the overlay, after the current step. */
    void enqueue(MembershipInput input) {
        context.steps.add(() -> handle(input));
    }

    /** Passes an output to the driver, or to {@code events}. Public for simulations of the overlay alone. */
    public static void apply(MembershipOutput output, NodeEffects effects, Consumer<P2pEvent> events) {
        if (output instanceof MembershipOutput.Emit emit) {
            events.accept(emit.event());
        } else if (output instanceof MembershipOutput.JoinThroughSeed) {
            effects.joinThroughSeed();
        } else if (output instanceof MembershipOutput.JoinThroughUnknownSeed) {
            effects.joinThroughUnknownSeed();
        } else {
            throw new UnhandledCaseException(output);
        }
    }
}
