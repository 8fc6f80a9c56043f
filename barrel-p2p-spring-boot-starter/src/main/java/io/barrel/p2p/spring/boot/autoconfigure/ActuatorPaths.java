package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.cloud.WebPaths;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Reads from Spring Boot's properties at which paths an application and its actuator are. */
final class ActuatorPaths {

    private static final String ACTUATOR =
            "org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties";

    private ActuatorPaths() {}

    static WebPaths servlet(Environment environment) {
        return paths(
                environment, "server.servlet.context-path", environment.getProperty("spring.mvc.servlet.path", ""));
    }

    static WebPaths reactive(Environment environment) {
        return paths(environment, "spring.webflux.base-path", "");
    }

    /**
     * Builds the paths.
     *
     * @param property property with the prefix of all paths of the application
     * @param servlet further prefix with Spring MVC; it applies to the actuator too, unless that has its own server
     */
    private static WebPaths paths(Environment environment, String property, String servlet) {
        String context = path(environment.getProperty(property, ""));
        boolean actuator = ClassUtils.isPresent(ACTUATOR, null)
                && environment.getProperty("management.server.port", Integer.class, 0) >= 0;
        String base = path(environment.getProperty("management.endpoints.web.base-path", "/actuator"));
        String own = path(environment.getProperty("management.server.base-path", "")) + base;
        return new WebPaths(context, actuator ? context + path(servlet) + base : null, actuator ? own : null);
    }

    /** Adds a leading slash and removes a trailing one, as Spring Boot does; empty for the root. */
    private static String path(String given) {
        String path = StringUtils.trimTrailingCharacter(given.strip(), '/');
        return path.isEmpty() || path.startsWith("/") ? path : "/" + path;
    }
}
