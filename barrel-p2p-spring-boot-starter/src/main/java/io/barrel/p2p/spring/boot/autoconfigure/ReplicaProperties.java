package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Parameters of anti-entropy, by which nodes compare what they replicate.
 *
 * @param antiEntropyPeriod Interval between comparisons with a random neighbour's data.
 * @param maxClockSkew How far in the future a replicated timestamp may be.
 * @param tombstoneRetention How long removals are remembered. After a longer downtime, a node resynchronizes from
 *     scratch.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".replica")
public record ReplicaProperties(
        @DefaultValue("30s") Duration antiEntropyPeriod,
        @DefaultValue("1m") Duration maxClockSkew,
        @DefaultValue("10d") Duration tombstoneRetention) {

    ReplicaConfig config() {
        return ReplicaConfig.builder()
                .antiEntropyPeriod(antiEntropyPeriod)
                .maxClockSkew(maxClockSkew)
                .tombstoneRetention(tombstoneRetention)
                .build();
    }
}
