package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.transport.LinkConfig;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How soon a silent peer counts as lost.
 *
 * @param idleTimeout Silence after which a link to an active peer counts as lost.
 * @param redialBound How long a redial of a lost active peer may take. By default five round-trip times, at least 500 ms
 *     and at most 3 s.
 * @param channelIdleTimeout Silence after which a link to any other peer is closed.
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
