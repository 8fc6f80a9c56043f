package io.barrel.p2p.test;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.membership.HyParView;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.Proximity;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.node.NodeMachine;
import io.barrel.p2p.node.NodePorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.roster.RosterReplica;
import io.barrel.p2p.wire.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the state machines of simulated nodes, which are those of production. */
final class SimMachines {

    private final SimNetwork network;
    private final SimOutputs outputs;
    private final HyParViewConfig config;
    private final @Nullable SimSettings settings;
    private Map<NodeId, ReplicaEntry> everybody = Map.of();

    /** Creates only HyParView if there are no settings for the other protocols. */
    SimMachines(SimNetwork network, SimOutputs outputs, HyParViewConfig config, @Nullable SimSettings settings) {
        this.network = network;
        this.outputs = outputs;
        this.config = config;
        this.settings = settings;
    }

    /** Gives a node the machine of a new incarnation, which remembers nothing. */
    void boot(SimNode node) {
        if (settings == null) {
            node.boot(new HyParView(
                    node.peer(),
                    config,
                    node.random(),
                    proximity(node),
                    outputs.effects(node).nested(output -> outputs.carryOut(node, output))));
        } else {
            bootWhole(node, settings);
        }
    }

    private void bootWhole(SimNode node, SimSettings whole) {
        long stamp = stamp(node);
        NodePorts ports = new NodePorts(
                proximity(node),
                new SimNodeLinks(network, node),
                node.book(),
                address -> !address.equals(SimMessages.UNHANDLED),
                () -> network.wall(node),
                node.random(),
                node.second(),
                new Memory(Long.MAX_VALUE));
        NodeMachine machine = new NodeMachine(whole.of(node.peer(), stamp, config), ports, outputs.effects(node));
        if (whole.acquainted()) {
            machine.roster().install(everybody(whole));
        }
        node.boot(machine, stamp);
        outputs.disk(node).restore();
    }

    /** A new incarnation, as a data directory gives it: later than the last one, unless that is from the future. */
    private long stamp(SimNode node) {
        long wall = network.wall(node);
        long fresh = (wall << 16) + node.incarnation();
        boolean former = HybridClock.millis(node.stamp())
                <= wall + ReplicaConfig.DEFAULT.maxClockSkew().toMillis();
        return former ? Math.max(fresh, node.stamp() + 1) : fresh;
    }

    private Map<NodeId, ReplicaEntry> everybody(SimSettings whole) {
        if (everybody.isEmpty()) {
            everybody = RosterReplica.entries(
                    network.nodes().stream()
                            .map(node ->
                                    whole.of(node.peer(), stamp(node), config).rosterSelf())
                            .toList(),
                    network.wall());
        }
        return everybody;
    }

    /** The round-trip time that a node measures on its links, without its random part. */
    private Proximity proximity(SimNode node) {
        return peer -> {
            SimLink link = node.link(peer);
            return link == null
                    ? 0
                    : Math.round(1e6
                            * network.paths().rtt(node.index(), link.other(node).index()));
        };
    }
}
