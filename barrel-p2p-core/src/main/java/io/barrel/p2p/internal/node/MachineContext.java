package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.ProtocolOutput;
import io.barrel.p2p.internal.protocol.ProtocolTimer;

/** What the classes of a {@link NodeMachine} share. */
final class MachineContext {

    final NodeSettings settings;
    final NodePorts ports;
    final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects;
    final StepQueue steps = new StepQueue();

    /** The time of the current input, in milliseconds of a clock that never goes back. */
    long now;

    MachineContext(
            NodeSettings settings, NodePorts ports, Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects) {
        this.settings = settings;
        this.ports = ports;
        this.effects = effects;
    }
}
