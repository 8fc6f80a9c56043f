package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Parameters of jobs.
 *
 * @param enabled Whether this node runs jobs and reminder listeners.
 * @param threads Maximum number of jobs and reminder listeners that run at once on this node.
 * @param stopTimeout How long a graceful shutdown waits for running jobs before it interrupts them. Keep it below
 *     claim.stop-timeout. With a higher value, a job that hangs delays the shutdown for longer, and another node
 *     repeats its run later.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".schedule")
public record ScheduleProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("8") int threads,
        @DefaultValue("15s") Duration stopTimeout) {

    ScheduleConfig config() {
        return ScheduleConfig.builder()
                .enabled(enabled)
                .threads(threads)
                .stopTimeout(stopTimeout)
                .build();
    }
}
