package io.barrel.p2p.spring.boot.actuate;

import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the {@code p2p} endpoint besides those that every endpoint has.
 *
 * @param roles Roles that may call write operations over HTTP. If not set, every caller may.
 */
@ConfigurationProperties("management.endpoint.p2p")
public record EndpointProperties(@DefaultValue Set<String> roles) {

    /** Takes a copy of the roles. */
    public EndpointProperties {
        roles = Set.copyOf(roles);
    }
}
