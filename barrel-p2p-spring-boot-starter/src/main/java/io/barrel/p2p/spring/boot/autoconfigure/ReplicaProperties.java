package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Parameters of anti-entropy, by which nodes compare what they replicate.
 *
 * @param antiEntropyPeriod Time between two comparisons with a random neighbour.
 * @param maxClockSkew How far a timestamp from another node may be ahead of this node's clock.
 * @param tombstoneRetention How long a node remembers a removal. A node that was down for longer copies maps and reminders afresh.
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
