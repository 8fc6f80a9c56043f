package io.barrel.p2p.node;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.ProtocolTimer;
import io.barrel.p2p.replica.ReplicaFrame;
import io.barrel.p2p.roster.RosterCodec;
import io.barrel.p2p.roster.RosterInput;
import io.barrel.p2p.roster.RosterOutput;
import io.barrel.p2p.roster.RosterReplica;
import java.nio.ByteBuffer;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Connects the roster with the other protocols of a node. It has its own topic and replica, whose messages also carry
 * the time of this node's clock.
 */
final class NodeRoster {

    /** The name of its topic and its replica. */
    static final String ROSTER = Gossip.RESERVED_PREFIX + "roster";

    private final RosterReplica roster;

    private final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects;
    private final BiConsumer<String, ByteBuffer> publish;
    private final Consumer<Runnable> steps;
    private final LongSupplier clock;
    private final Consumer<RosterOutput> others;
    private final boolean takesPart;

    /**
     * A roster that is not started.
     *
     * @param publish publishes a broadcast to a topic, after the current call
     * @param steps takes what must be done next
     * @param clock the time of the current input
     * @param others takes what the other protocols of the node must know
     */
    NodeRoster(
            NodeSettings settings,
            NodePorts ports,
            NodeTime time,
            Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects,
            BiConsumer<String, ByteBuffer> publish,
            Consumer<Runnable> steps,
            LongSupplier clock,
            Consumer<RosterOutput> others) {
        this.takesPart = settings.withRoster();
        this.steps = steps;
        this.clock = clock;

        this.effects = effects;
        this.publish = publish;
        this.others = others;
        this.roster = new RosterReplica(
                settings.rosterSelf(),
                settings.roster(),
                settings.replica(),
                settings.keepAliveMillis(),
                settings.idleMillis(),
                ports.links(),
                time::millis,
                ports.random(),
                effects.nested(
                        (to, message) -> new ReplicaFrame(ROSTER, message, time.wallMillis()),
                        timer -> timer,
                        this::carryOut));
    }

    RosterReplica roster() {
        return roster;
    }

    /** Passes an input to the roster. Does nothing if the node does not take part in the roster. */
    void handle(RosterInput input) {
        if (takesPart) {
            roster.handle(input, clock.getAsLong());
        }
    }

    /** Passes an input of another protocol to the roster, after the current step. */
    void tell(RosterInput input) {
        if (takesPart) {
            steps.accept(() -> handle(input));
        }
    }

    private void carryOut(RosterOutput output) {
        if (output instanceof RosterOutput.Broadcast broadcast) {
            publish.accept(ROSTER, RosterCodec.encode(broadcast.broadcast()));
        } else if (output instanceof RosterOutput.Probe) {
            effects.emit(output);
        } else if (output instanceof RosterOutput.Refused refused) {
            effects.emit(new NodeOutput.Refused(refused.from(), refused.what(), refused.refusal()));
        } else {
            others.accept(output);
        }
    }
}
