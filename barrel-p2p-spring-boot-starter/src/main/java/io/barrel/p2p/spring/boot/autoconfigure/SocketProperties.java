package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Limits that protect the socket.
 *
 * @param maxPendingHandshakes Maximum unauthenticated inbound connections.
 * @param retryAbove Pending handshakes above which QUIC validates client addresses.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".transport")
public record SocketProperties(
        @DefaultValue("256") int maxPendingHandshakes,
        @DefaultValue("64") int retryAbove) {}
