package io.barrel.p2p.spring.boot.internal.endpoint;

import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.cloud.WebServiceNames;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.PropertyResolver;

/**
 * Finds the addresses of members' consoles: in the pair {@value #KEY} of their metadata, or else from the web endpoint
 * that an application with Spring Cloud announces. Only plain HTTP and HTTPS addresses are accepted. Any thread.
 */
public final class ConsoleAddresses {

    /** The metadata key of a URL; without a host, as in {@code http://:8080/actuator/p2p}, the node's own is used. */
    public static final String KEY = "console";

    private static final int MAX_LENGTH = 500;
    private static final Pattern ADDRESS = Pattern.compile(
            "(https?://)([A-Za-z0-9._-]*|\\[[0-9A-Fa-f:.]+])((?::[0-9]{1,5})?(?:/[A-Za-z0-9._~%/-]*)?)");

    private final String endpointPath;

    /**
     * Creates the addresses, on the assumption that members have their endpoint at the same path as this application.
     *
     * @param endpointPath path below the base path of all endpoints, such as {@code p2p}
     */
    public ConsoleAddresses(String endpointPath) {
        this.endpointPath = endpointPath;
    }

    /** The path of this application's endpoint below the base path, according to the properties. */
    public static String endpointPath(PropertyResolver properties) {
        return properties.getProperty("management.endpoints.web.path-mapping.p2p", "p2p");
    }

    /** The metadata that applications of members announce for Spring Cloud, by member. */
    public static Map<NodeId, Map<String, String>> webEndpoints(ServiceRegistry registry) {
        Map<NodeId, Map<String, String>> endpoints = new HashMap<>();
        for (String service : registry.services()) {
            if (WebServiceNames.application(service) != null) {
                for (ServiceInstance instance : registry.lookup(service)) {
                    endpoints.putIfAbsent(instance.node(), instance.metadata());
                }
            }
        }
        return endpoints;
    }

    /**
     * The address of a member's console; null if the member is dead or left, or did not publish one.
     *
     * @param web the member's entry in {@link #webEndpoints}
     */
    public @Nullable String of(Member member, @Nullable Map<String, String> web) {
        if (member.status() == MemberStatus.DEAD || member.status() == MemberStatus.LEFT) {
            return null;
        }
        String advertised = member.metadata().get(KEY);
        if (advertised == null && web != null && web.containsKey("management.context-path")) {
            advertised = "%s://%s:%s%s/%s"
                    .formatted(
                            web.getOrDefault("management.scheme", web.getOrDefault("scheme", "http")),
                            web.getOrDefault("management.address", inUrl(web.getOrDefault("host", ""))),
                            web.getOrDefault("management.port", web.getOrDefault("port", "")),
                            web.get("management.context-path"),
                            endpointPath);
        }
        return advertised == null
                ? null
                : address(advertised, inUrl(member.address().host()));
    }

    private static @Nullable String address(String advertised, String host) {
        Matcher parts = ADDRESS.matcher(advertised);
        if (advertised.length() > MAX_LENGTH || !parts.matches()) {
            return null;
        }
        return parts.group(1) + (parts.group(2).isEmpty() ? host : parts.group(2)) + parts.group(3);
    }

    private static String inUrl(String host) {
        return host.indexOf(':') < 0 || host.startsWith("[") ? host : "[" + host + "]";
    }
}
