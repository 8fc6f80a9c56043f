package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How soon a member is marked dead.
 *
 * @param suspicionTimeout How long a member that one node suspects has to refute this before it is marked dead.
 * @param suspicionMin How long a suspected member has if three or more nodes suspect it; at most suspicion-timeout.
 * @param probePeriod Time between two probes of a random member that this node has no link to.
 * @param deadRetention How long a member that is dead or left stays listed.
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
