package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.HyParViewConfig.Optimize;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Parameters of HyParView.
 *
 * @param activeSize Largest number of peers in the active view, the neighbours of this node.
 * @param passiveSize Largest number of peers in the passive view, which replace lost neighbours.
 * @param arwl Active random walk length: number of hops that the news of a new node travels.
 * @param prwl Passive random walk length: number of hops after which a new node is added to a passive view; at most arwl.
 * @param shuffleLength Number of peers exchanged in a shuffle, including the sender.
 * @param shufflePeriod Time between shuffles.
 * @param maxFailCount Number of failed attempts after which a peer is removed from the passive view.
 * @param baseBackoff Delay after a first failed attempt, doubled after each further one up to 5 minutes.
 * @param passiveMaxAge Age from which an entry of a full passive view may be replaced.
 * @param pendingTimeout How long to wait for the answer to a proposal.
 * @param rotatePeriod Time between two replacements of an active peer by a passive one.
 * @param healPeriod Time between two attempts to dial a lost peer, which reconnects a cluster after a network partition.
 * @param optimize Which peers the active view prefers: none for random ones, rtt for those with a short round-trip time.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".membership")
public record MembershipProperties(
        @DefaultValue("5") int activeSize,
        @DefaultValue("30") int passiveSize,
        @DefaultValue("6") int arwl,
        @DefaultValue("3") int prwl,
        @DefaultValue("8") int shuffleLength,
        @DefaultValue("10s") Duration shufflePeriod,
        @DefaultValue("5") int maxFailCount,
        @DefaultValue("1s") Duration baseBackoff,
        @DefaultValue("5m") Duration passiveMaxAge,
        @DefaultValue("30s") Duration pendingTimeout,
        @DefaultValue("5m") Duration rotatePeriod,
        @DefaultValue("30s") Duration healPeriod,
        @DefaultValue("none") Optimize optimize) {

    HyParViewConfig config() {
        return new HyParViewConfig(
                activeSize,
                passiveSize,
                arwl,
                prwl,
                shuffleLength,
                shufflePeriod,
                maxFailCount,
                baseBackoff,
                passiveMaxAge,
                pendingTimeout,
                rotatePeriod,
                healPeriod,
                optimize);
    }
}
