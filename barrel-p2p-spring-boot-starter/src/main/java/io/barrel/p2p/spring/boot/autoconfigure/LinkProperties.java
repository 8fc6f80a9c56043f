package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.transport.LinkConfig;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Timeouts of links.
 *
 * @param idleTimeout Silence after which a neighbour's link is lost.
 * @param redialBound Timeout for reconnecting to a neighbour. Defaults to five round trips, between 500ms and 3s.
 * @param channelIdleTimeout Silence after which other links are closed.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".link")
public record LinkProperties(
        @DefaultValue("1500ms") Duration idleTimeout,
        @Nullable Duration redialBound,
        @DefaultValue("30s") Duration channelIdleTimeout) {

    LinkConfig config() {
        return new LinkConfig(idleTimeout, redialBound, channelIdleTimeout);
    }
}
