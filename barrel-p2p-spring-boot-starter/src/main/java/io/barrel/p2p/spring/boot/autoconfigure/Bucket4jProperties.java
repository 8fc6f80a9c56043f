package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Rate limits with Bucket4j.
 *
 * @param enabled Whether the starter provides Bucket4j's ProxyManager, if the application has Bucket4j and no proxy
 *     manager of its own.
 * @param heapPercent Share of the heap for the buckets that this node owns, in percent.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".bucket4j")
public record Bucket4jProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("20") int heapPercent) {

    /** Checks the bounds. */
    public Bucket4jProperties {
        ConfigChecks.range("bucket4j.heap-percent", heapPercent, 1, 50);
    }
}
