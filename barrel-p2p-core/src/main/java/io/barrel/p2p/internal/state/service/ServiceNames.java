package io.barrel.p2p.internal.state.service;

import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.service.ServiceRegistry;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Checks names and metadata of services, and derives their addresses. */
public final class ServiceNames {

    private static final String ADDRESS = Messaging.RESERVED_PREFIX + "service:";

    private ServiceNames() {}

    /**
     * Checks a service that an application wants to register.
     *
     * @throws IllegalArgumentException if the name or the metadata is out of bounds
     */
    public static void require(String service, Map<String, String> metadata) {
        if (!isName(service)) {
            throw new IllegalArgumentException("a service's name has 1 to " + ServiceRegistry.MAX_NAME
                    + " bytes of UTF-8 and no control characters, unlike " + LogSafeText.of(service));
        }
        int bytes = Bounds.bytes(metadata);
        if (bytes > ServiceRegistry.MAX_METADATA) {
            throw new IllegalArgumentException("the metadata of a service has at most " + ServiceRegistry.MAX_METADATA
                    + " bytes, that of " + service + " has " + bytes);
        }
    }

    static boolean isName(String service) {
        for (int i = 0; i < service.length(); i++) {
            if (Character.isISOControl(service.charAt(i))) {
                return false;
            }
        }
        int length = service.getBytes(StandardCharsets.UTF_8).length;
        return length > 0 && length <= ServiceRegistry.MAX_NAME;
    }

    /** The address at which calls of a service are handled. */
    public static String address(String service) {
        return ADDRESS + service;
    }
}
