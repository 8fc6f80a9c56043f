package io.barrel.p2p.internal.node;

/** What the classes of a {@link NodeMachine} share. */
final class MachineContext {

    final NodeSettings settings;
    final NodePorts ports;
    final NodeEffects effects;
    final StepQueue steps = new StepQueue();
    final LoopLoad load = new LoopLoad();
    final JoinMachine join;

    /** The time of the current input, in milliseconds of a clock that never goes back. */
    long now;

    MachineContext(NodeSettings settings, NodePorts ports, NodeEffects effects) {
        this.settings = settings;
        this.ports = ports;
        this.effects = effects;
        this.join = new JoinMachine(effects::onJoinStatus);
    }
}
