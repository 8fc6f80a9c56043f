package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Failure detection and the member list.
 *
 * @param suspicionTimeout How long a member that one node suspects has to prove that it is alive, before it is marked
 *     dead. A higher value delays the failover if fewer than three nodes suspect a silent member, as in a small
 *     cluster.
 * @param suspicionMin How long a member that three or more nodes suspect has to prove that it is alive, before it is
 *     marked dead. A higher value tolerates longer pauses, but delays the failover when a member goes silent.
 * @param probePeriod How often a node checks a random member to which it has no link.
 * @param deadRetention How long members that have died or left stay in the member list.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".roster")
public record RosterProperties(
        @DefaultValue("5s") Duration suspicionTimeout,
        @DefaultValue("2s") Duration suspicionMin,
        @DefaultValue("10s") Duration probePeriod,
        @DefaultValue("24h") Duration deadRetention) {

    RosterConfig config() {
        return new RosterConfig(suspicionTimeout, suspicionMin, probePeriod, deadRetention);
    }
}
