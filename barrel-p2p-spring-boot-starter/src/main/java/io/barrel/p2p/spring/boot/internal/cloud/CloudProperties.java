package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of an application with Spring Cloud.
 *
 * @param enabled Whether Spring Cloud finds the web endpoints of members, and this application announces its own.
 * @param register Whether this application's web endpoint is announced.
 * @param serviceName Name the web endpoint is found by. By default spring.application.name.
 * @param host Host of the web endpoint. By default the one that the node advertises.
 * @param port Port of the web endpoint. By default that of the web server.
 * @param secure Whether the web endpoint is called over HTTPS. By default whether the web server has a certificate.
 * @param metadata Key-value pairs that callers of the web endpoint receive.
 * @param order Order among the discovery clients of the application; the first that knows a service is used.
 * @param shutdownDelay How long the web server still accepts requests after the endpoint was withdrawn, if there are other members; at most
 *     20s.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".cloud")
public record CloudProperties(
        @DefaultValue("true") boolean enabled,
        @DefaultValue("true") boolean register,
        @Nullable String serviceName,
        @Nullable String host,
        @Nullable Integer port,
        @Nullable Boolean secure,
        @DefaultValue Map<String, String> metadata,
        @DefaultValue("0") int order,
        @DefaultValue("1s") Duration shutdownDelay) {

    /** Takes a copy of the metadata. */
    public CloudProperties {
        metadata = Map.copyOf(metadata);
    }
}
