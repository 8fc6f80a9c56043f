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
 * @param enabled Whether to enable Spring Cloud discovery and registration.
 * @param register Whether to register this instance.
 * @param serviceName Service ID. Defaults to spring.application.name.
 * @param host Registered host. Defaults to the advertised one.
 * @param port Registered port. Defaults to the web server's.
 * @param secure Whether callers use HTTPS. Defaults to the web server's setting.
 * @param metadata Metadata of the service instance.
 * @param order Order among the discovery clients. The first that knows a service is used.
 * @param shutdownDelay How long to keep accepting requests after deregistration, if other members exist.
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
