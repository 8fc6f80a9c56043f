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
 * @param activeSize Maximum number of neighbours (the active view).
 * @param passiveSize Maximum number of standby peers (the passive view).
 * @param arwl Active random walk length: hops that a join travels.
 * @param prwl Passive random walk length: hops remaining when a joining node enters a passive view.
 * @param shuffleLength Peers exchanged per shuffle, including the sender.
 * @param shufflePeriod Interval between shuffles of the passive view.
 * @param maxFailCount Failed connection attempts before a standby peer is dropped.
 * @param baseBackoff Initial connection backoff, doubling up to 5 minutes.
 * @param passiveMaxAge Age at which a standby peer may be replaced.
 * @param pendingTimeout Timeout of join and neighbour requests.
 * @param rotatePeriod Interval between replacements of one neighbour.
 * @param healPeriod Interval between reconnection attempts after a network partition.
 * @param optimize Whether neighbours are random or chosen by round-trip time.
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
