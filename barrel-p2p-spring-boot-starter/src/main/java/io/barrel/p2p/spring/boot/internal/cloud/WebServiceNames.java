package io.barrel.p2p.spring.boot.internal.cloud;

import org.jspecify.annotations.Nullable;

/**
 * The names of web endpoints in the service registry: {@code web:} and the application's name, so that they cannot be
 * confused with the service of a {@code @P2pService} bean.
 */
public final class WebServiceNames {

    private static final String PREFIX = "web:";

    private WebServiceNames() {}

    /** The name of the service with an application's web endpoints. */
    static String of(String application) {
        return PREFIX + application;
    }

    /** The application whose web endpoints a service has; null if it is another kind of service. */
    public static @Nullable String application(String service) {
        return service.startsWith(PREFIX) ? service.substring(PREFIX.length()) : null;
    }
}
