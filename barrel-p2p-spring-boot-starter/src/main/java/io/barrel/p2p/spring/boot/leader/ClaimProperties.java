package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.PartitionPolicy;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Parameters of elections, shards and schedules.
 *
 * @param arrivalTimeout How long a starting or resumed node looks for peers before it leads and runs jobs alone. A
 *     higher value delays leaders, jobs and readiness when no seed node answers, as for the first node of a cluster.
 * @param stopTimeout How long a graceful shutdown waits for leader methods, shard listeners and jobs to end. With a
 *     higher value, slow or hanging work delays the shutdown, and so a rollout, for longer.
 * @param duringPartition Who works during a network partition. With consistency, only the side that holds the lease in
 *     the database does, and without a database an isolated node stops. With availability, every side works.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".claim")
public record ClaimProperties(
        @DefaultValue("20s") Duration arrivalTimeout,
        @DefaultValue("20s") Duration stopTimeout,
        @DefaultValue("consistency") PartitionPolicy duringPartition)
        implements AopInfrastructureBean {

    /** The defaults. */
    public static final ClaimProperties DEFAULT =
            new ClaimProperties(Duration.ofSeconds(20), Duration.ofSeconds(20), PartitionPolicy.CONSISTENCY);

    public ClaimConfig config() {
        ConfigChecks.range("claim.stop-timeout", stopTimeout, Duration.ZERO, Duration.ofHours(1));
        return ClaimConfig.builder()
                .arrivalTimeout(arrivalTimeout)
                .duringPartition(duringPartition)
                .build();
    }
}
