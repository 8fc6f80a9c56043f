package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Failure detection and the member list.
 *
 * @param suspicionTimeout Time until a member suspected by one node is declared dead.
 * @param suspicionMin Suspicion timeout if at least three nodes agree.
 * @param probePeriod Interval between probes of a random unlinked member.
 * @param deadRetention How long dead and departed members stay listed.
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
