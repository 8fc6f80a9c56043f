package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Routes to nodes that cannot be dialled.
 *
 * @param maxInFlight Number of route requests from other nodes that are handled at the same time, and as many of this node.
 * @param cacheSweepPeriod How long a route is remembered, and how often the direct path is tried again.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".router")
public record RouterProperties(
        @DefaultValue("256") int maxInFlight,
        @DefaultValue("60s") Duration cacheSweepPeriod) {}
