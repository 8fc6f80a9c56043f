package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The leases of the scope, and of exclusive elections and jobs.
 *
 * @param duration How long the lease of the scope, or of an exclusive election or job, lasts unless it is renewed.
 *     Failover after a crash of its holder can take this long.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".lease")
public record LeaseProperties(@DefaultValue("15s") Duration duration) {}
