package io.barrel.p2p.test;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.internal.node.NodeMachine;
import io.barrel.p2p.internal.node.NodeOverlay;
import io.barrel.p2p.internal.node.NodePorts;
import io.barrel.p2p.internal.node.StartConditions;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.Proximity;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.wire.NodeId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Creates the state machines of simulated nodes, which are those of production. */
final class SimMachines {

    private final SimNetwork network;
    private final SimLinks links;
    private HyParViewConfig config;
    private final @Nullable SimSettings settings;
    private Map<NodeId, ReplicaEntry> fullRoster = Map.of();
    private long dataBytes = Long.MAX_VALUE;
    private StartConditions.Exemption exemption = StartConditions.Exemption.FROM_RULE;

    /** Creates only HyParView if there are no settings for the other protocols. */
    SimMachines(SimNetwork network, SimLinks links, HyParViewConfig config, @Nullable SimSettings settings) {
        this.network = network;
        this.links = links;
        this.config = config;
        this.settings = settings;
    }

    void config(HyParViewConfig newConfig) {
        config = newConfig;
    }

    void dataBytes(long bytes) {
        dataBytes = bytes;
    }

    void applyStartRule() {
        exemption = StartConditions.Exemption.NONE;
    }

    /** Gives a node the machine of a new incarnation, which remembers nothing. */
    void boot(SimNode node) {
        SimDriver driver = new SimDriver(network, links, node);
        if (settings == null) {
            node.boot(new HyParView(
                    node.peer(),
                    config,
                    node.random(),
                    proximity(node),
                    banned -> false,
                    () -> 0,
                    driver.nested(output -> NodeOverlay.apply(output, driver, network::count))));
        } else {
            bootFullStack(node, driver, settings);
        }
    }

    private void bootFullStack(SimNode node, SimDriver driver, SimSettings fullStack) {
        long newIncarnation = newIncarnation(node);
        NodePorts ports = new NodePorts(
                proximity(node),
                new SimNodeLinks(network, node),
                node.revocations(),
                address -> !address.equals(SimMessages.UNHANDLED),
                () -> network.wall(node),
                node.random(),
                node.protocolRandom(),
                new NodeMemory(Long.MAX_VALUE, dataBytes),
                new StartConditions(network.disk(node).members(), false, false, exemption, false, () -> DataUse.USED));
        NodeMachine machine = new NodeMachine(fullStack.of(node.peer(), newIncarnation, config), ports, driver);
        if (fullStack.prefilledRosters()) {
            machine.roster().install(fullRoster(fullStack));
        }
        node.boot(machine, newIncarnation);
        network.disk(node).restore();
    }

    /** A new incarnation, as a data directory gives it: later than the last one, unless that is from the future. */
    private long newIncarnation(SimNode node) {
        long wall = network.wall(node);
        long fresh = (wall << 16) + node.incarnation();
        boolean former = HybridClock.millis(node.announcedIncarnation())
                <= wall + ReplicaConfig.DEFAULT.maxClockSkew().toMillis();
        return former ? Math.max(fresh, node.announcedIncarnation() + 1) : fresh;
    }

    private Map<NodeId, ReplicaEntry> fullRoster(SimSettings fullStack) {
        if (fullRoster.isEmpty()) {
            fullRoster = RosterReplica.entries(
                    network.nodes().stream()
                            .map(node -> fullStack
                                    .of(node.peer(), newIncarnation(node), config)
                                    .rosterSelf())
                            .toList(),
                    network.wall());
        }
        return fullRoster;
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
