package io.barrel.p2p.node;

import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.ProtocolTimer;

/** What the classes of a {@link NodeMachine} share. */
final class MachineContext {

    final NodeSettings settings;
    final NodePorts ports;
    final Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects;
    final Steps steps = new Steps();

    /** The time of the current input, in milliseconds of a clock that never goes back. */
    long now;

    MachineContext(
            NodeSettings settings, NodePorts ports, Effects<ProtocolMessage, ProtocolTimer, ProtocolOutput> effects) {
        this.settings = settings;
        this.ports = ports;
        this.effects = effects;
    }
}
