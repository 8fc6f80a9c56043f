package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.engine.ChannelGcConfig;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * When unused links are closed.
 *
 * @param sweepPeriod How often the node looks for unused links to peers that are no neighbours.
 * @param minAge How old an unused link to a peer that is no neighbour must be before the node closes it. A higher value
 *     saves handshakes, but keeps more unused links in memory.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".channel-gc")
public record ChannelGcProperties(
        @DefaultValue("60s") Duration sweepPeriod,
        @DefaultValue("5m") Duration minAge) {

    ChannelGcConfig config() {
        return new ChannelGcConfig(sweepPeriod, minAge);
    }
}
