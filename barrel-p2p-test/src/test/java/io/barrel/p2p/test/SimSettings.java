package io.barrel.p2p.test;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.internal.node.NodeSettings;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.Map;

/**
 * The protocols above HyParView of simulated nodes.
 *
 * @param gossip parameters of Plumtree
 * @param replica parameters of anti-entropy
 * @param roster parameters of the roster
 * @param withRoster whether nodes take part in the roster; without it there are only broadcasts
 * @param maps names of the replicated maps
 * @param prefilledRosters whether all rosters contain all nodes from the start, as if they had started together
 * @param idleMillis silence after which a watched link is lost
 * @param claims parameters of elections, shards and jobs
 */
public record SimSettings(
        GossipConfig gossip,
        ReplicaConfig replica,
        RosterConfig roster,
        boolean withRoster,
        List<String> maps,
        boolean prefilledRosters,
        long idleMillis,
        ClaimConfig claims) {

    /** By how many milliseconds the clocks of two nodes may differ before they refuse each other. */
    static final long MAX_CLOCK_DIFFERENCE = 30_000;

    /** The defaults of a real node. */
    public static final SimSettings DEFAULT = new SimSettings(
            GossipConfig.DEFAULT,
            ReplicaConfig.DEFAULT,
            RosterConfig.DEFAULT,
            true,
            List.of(),
            false,
            1_500,
            ClaimConfig.DEFAULT);

    /** A copy with replicated maps of these names. */
    public SimSettings withMaps(String... names) {
        return new SimSettings(
                gossip, replica, roster, withRoster, List.of(names), prefilledRosters, idleMillis, claims);
    }

    /** A copy with broadcasts only, without a roster. */
    public SimSettings withoutRoster() {
        return new SimSettings(gossip, replica, roster, false, maps, prefilledRosters, idleMillis, claims);
    }

    /**
     * A copy with rosters that contain all nodes from the start. They share their entries, which saves much memory in a
     * large cluster.
     */
    public SimSettings withPrefilledRosters() {
        return new SimSettings(gossip, replica, roster, withRoster, maps, true, idleMillis, claims);
    }

    /** A copy with which an isolated node goes on working. */
    public SimSettings withAvailability() {
        ClaimConfig available = ClaimConfig.builder()
                .duringPartition(PartitionPolicy.AVAILABILITY)
                .build();
        return new SimSettings(gossip, replica, roster, withRoster, maps, prefilledRosters, idleMillis, available);
    }

    NodeSettings of(Peer self, long incarnation, HyParViewConfig membership) {
        return new NodeSettings(
                self,
                incarnation,
                Map.of(),
                membership,
                gossip,
                replica,
                roster,
                MessagingConfig.DEFAULT,
                RelayConfig.DEFAULT,
                withRoster,
                maps.stream().map(SimLwwMap::factory).toList(),
                idleMillis / 4,
                idleMillis,
                MAX_CLOCK_DIFFERENCE,
                List.of(claims),
                null);
    }
}
