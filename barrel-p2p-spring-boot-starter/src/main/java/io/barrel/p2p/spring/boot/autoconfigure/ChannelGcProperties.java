package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.engine.ChannelGcConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * When unused links are closed.
 *
 * @param sweepPeriod Time between two checks for unused links: those to peers outside the active view with nothing in progress.
 * @param minAge Age from which an unused link is closed.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".channel-gc")
public record ChannelGcProperties(
        @DefaultValue("60s") Duration sweepPeriod,
        @DefaultValue("5m") Duration minAge) {

    ChannelGcConfig config() {
        return new ChannelGcConfig(sweepPeriod, minAge);
    }
}
