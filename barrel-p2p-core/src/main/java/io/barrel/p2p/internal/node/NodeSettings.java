package io.barrel.p2p.internal.node;

import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.swim.RosterSelf;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The identity of a node, and the parameters of its machines.
 *
 * @param self its name and the address it advertises
 * @param incarnation increased by each start
 * @param metadata what it publishes about itself
 * @param membership parameters of HyParView
 * @param gossip parameters of Plumtree
 * @param replica parameters of anti-entropy
 * @param roster parameters of the roster
 * @param messaging parameters of messages
 * @param relay bounds of relaying
 * @param withRoster whether it takes part in the roster; false only in experiments that need nothing but broadcasts
 * @param extraStates further replicated states; none outside of tests
 * @param keepAliveMillis how often a keep-alive is sent over a watched link that is silent
 * @param idleMillis silence after which a watched link is lost
 * @param maxClockDifferenceMillis by how much the clocks of two nodes may differ before something is refused
 * @param stateConfigs options of replicated states, at most one of each type
 * @param version of its software, which it publishes; null if it does not
 */
public record NodeSettings(
        Peer self,
        long incarnation,
        Map<String, String> metadata,
        HyParViewConfig membership,
        GossipConfig gossip,
        ReplicaConfig replica,
        RosterConfig roster,
        MessagingConfig messaging,
        RelayConfig relay,
        boolean withRoster,
        List<StateFactory> extraStates,
        long keepAliveMillis,
        long idleMillis,
        long maxClockDifferenceMillis,
        List<PartConfig> stateConfigs,
        @Nullable String version) {

    /** Creates a replicated state in addition to those that every node has. */
    @FunctionalInterface
    public interface StateFactory {

        /** Creates the state; {@code effects} gives those of a state by its name. */
        ReplicatedState create(
                NodeSettings settings,
                HybridClock clock,
                RandomGenerator random,
                Function<String, Effects<ReplicaEnvelope, ReplicaTimer, StateOutput>> effects);
    }

    /** The options of that type, or the defaults if there are none. */
    public <C extends PartConfig> C options(Class<C> type, C defaults) {
        return PartConfigs.find(stateConfigs, type).orElse(defaults);
    }

    /** What the node publishes about itself in the roster. */
    public RosterSelf rosterSelf() {
        int scopeHash =
                options(Scope.class, Scope.NONE).name().map(String::hashCode).orElse(0);
        return new RosterSelf(self.node(), incarnation, self.address(), metadata, version, scopeHash);
    }
}
