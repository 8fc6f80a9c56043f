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
 * @param idleTimeout How long a neighbour may be silent before its link counts as lost. A higher value tolerates longer
 *     pauses, but delays the failover after a crash or a network failure.
 * @param redialBound How long a node tries to reconnect after it has lost the link to a neighbour. Defaults to five
 *     round trips, but at least 500ms and at most 3s.
 * @param channelIdleTimeout How long a peer that is no neighbour may be silent before its link is closed.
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
