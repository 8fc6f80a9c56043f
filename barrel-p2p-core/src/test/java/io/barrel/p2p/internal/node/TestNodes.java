package io.barrel.p2p.internal.node;

import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.protocol.replica.LwwMapState;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** Whole nodes under test, with default settings and one map. */
final class TestNodes {

    static final String MAP = "m";

    /** The only one that a handler is for. */
    static final String ADDRESS = "desk";

    static final Peer SELF = new Peer(NodeId.of("self@h"), new PeerAddress("h", 9_100));

    /** No links. */
    private static final TestLinks ALONE = node -> false;

    /** Links that are responsive, direct and never busy. */
    @FunctionalInterface
    interface TestLinks extends NodeLinks {

        @Override
        default boolean receivedWithin(NodeId node, long millis) {
            return isLinked(node);
        }

        @Override
        default boolean isDirect(NodeId node) {
            return isLinked(node);
        }

        @Override
        default boolean isCongested(NodeId node) {
            return false;
        }

        @Override
        default int lanes() {
            return 8;
        }

        @Override
        default boolean isWritable(NodeId node, int lane) {
            return isLinked(node);
        }
    }

    private TestNodes() {}

    /** A node without links. */
    static NodeMachine node(long incarnation, LongSupplier wall, RandomGenerator random, Consumer<Object> outputs) {
        return node(incarnation, wall, ALONE, random, outputs);
    }

    static NodeMachine node(
            long incarnation, LongSupplier wall, NodeLinks links, RandomGenerator random, Consumer<Object> outputs) {
        return node(settings(incarnation), wall, links, random, outputs);
    }

    static NodeMachine node(
            NodeSettings settings,
            LongSupplier wall,
            NodeLinks links,
            RandomGenerator random,
            Consumer<Object> outputs) {
        NodePorts ports = new NodePorts(
                node -> 0,
                links,
                new RevocationRegistry(settings.self().node(), "c", List.of()),
                ADDRESS::equals,
                wall,
                random,
                random,
                new NodeMemory(Long.MAX_VALUE, Long.MAX_VALUE),
                new StartConditions(
                        Optional.empty(),
                        false,
                        false,
                        StartConditions.Exemption.FROM_RULE,
                        false,
                        () -> DataUse.USED));
        return new NodeMachine(settings, ports, RecordingDriver.create(outputs));
    }

    static NodeSettings settings(long incarnation, PartConfig... stateConfigs) {
        return settings(SELF, incarnation, stateConfigs);
    }

    static NodeSettings settings(Peer self, long incarnation, PartConfig... stateConfigs) {
        return new NodeSettings(
                self,
                incarnation,
                Map.of(),
                HyParViewConfig.DEFAULT,
                GossipConfig.DEFAULT,
                ReplicaConfig.DEFAULT,
                RosterConfig.DEFAULT,
                MessagingConfig.DEFAULT,
                RelayConfig.DEFAULT,
                true,
                List.of((settings, clock, random, effects) -> new LwwMapState(
                        MAP, settings.replica(), self.node(), clock, random, effects.apply(LwwMapState.PREFIX + MAP))),
                375,
                1_500,
                30_000,
                List.of(stateConfigs),
                null);
    }
}
