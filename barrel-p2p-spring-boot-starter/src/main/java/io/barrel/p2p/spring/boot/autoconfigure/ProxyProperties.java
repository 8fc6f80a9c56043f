package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Messages that go over other nodes.
 *
 * @param castMaxInFlight Number of messages without a reply that may be on their way to one node over other nodes; further ones are
 *     refused.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".proxy")
public record ProxyProperties(@DefaultValue("32") int castMaxInFlight) {}
