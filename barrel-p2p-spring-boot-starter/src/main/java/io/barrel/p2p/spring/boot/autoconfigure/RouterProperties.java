package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Relay routes to nodes without a direct path.
 *
 * @param maxInFlight Maximum concurrent route lookups in each direction.
 * @param cacheSweepPeriod How long relay routes are cached before retrying the direct path.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".router")
public record RouterProperties(
        @DefaultValue("256") int maxInFlight,
        @DefaultValue("60s") Duration cacheSweepPeriod) {}
