package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.internal.state.service.ServiceNames;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an application announces about its web endpoint.
 *
 * @param application name under which it is found
 * @param host host at which it is called; null for the one that the node advertises
 * @param port port at which it is called; null for that of the web server
 * @param secure whether it is called over HTTPS
 * @param servers addresses that its web servers are bound to
 * @param metadata further pairs to announce
 * @param shutdownDelay how long the web server still accepts requests after the endpoint was withdrawn
 */
public record WebAnnouncement(
        String application,
        @Nullable String host,
        @Nullable Integer port,
        boolean secure,
        WebServers servers,
        WebPaths paths,
        Map<String, String> metadata,
        Duration shutdownDelay) {

    /** Less than the 30 s that Spring allows for a phase of the shutdown. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(20);

    /**
     * Checks the delay.
     *
     * @throws InvalidConfigurationException if it is out of bounds
     */
    public WebAnnouncement {
        ConfigChecks.range("cloud.shutdown-delay", shutdownDelay, Duration.ZERO, MAX_DELAY);
        metadata = Map.copyOf(metadata);
    }

    /** Compose service names may have underscores, but the {@link java.net.URI} of a Spring Cloud instance may not. */
    private static void requireNoUnderscore(String property, String host) {
        if (host.indexOf('_') >= 0) {
            throw new InvalidConfigurationException(
                    property,
                    host,
                    "must not contain an underscore if this application is announced to Spring Cloud, because"
                            + " java.net.URI does not allow one in a host name; set barrel.p2p.cloud.host to another"
                            + " name of the host, or set barrel.p2p.cloud.register=false");
        }
    }

    /**
     * Creates the instance to announce when the web servers are up.
     *
     * @param node the node that announces it
     * @param advertised the host that the node advertises
     * @param web the port of the application's server
     * @param management the port of the actuator's own server; null if it has none
     * @throws InvalidConfigurationException if other members could not use it
     */
    P2pServiceInstance instance(NodeId node, String advertised, int web, @Nullable Integer management) {
        Map<String, String> more = new HashMap<>(metadata);
        if (!paths.context().isEmpty()) {
            more.putIfAbsent(P2pServiceInstance.CONTEXT_PATH, paths.context());
        }
        int called = port == null ? web : port;
        String host = host(advertised);
        String origin = this.host == null ? "advertise-address" : "cloud.host";
        requireNoUnderscore(origin, host);
        if (management == null) {
            actuator(more, paths.actuator(), called);
        } else if (isCallable(servers.managementAddress(), host)) {
            actuator(more, paths.ownActuator(), management);
            ownActuator(more, host);
        }
        Map<String, String> announced = P2pServiceInstance.metadata(host, called, secure, more);
        try {
            ServiceNames.require(WebServiceNames.of(application), announced);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationException(
                    "cloud.metadata", announced.size() + " pairs", "must be shorter or fewer: " + e.getMessage(), e);
        }
        try {
            return P2pServiceInstance.of(application, node, announced);
        } catch (MalformedInputException e) {
            throw new InvalidConfigurationException(
                    origin,
                    host + ":" + called,
                    "must be a host and port that others can call, such as 192.0.2.7:8080; " + e.getMessage(),
                    e);
        }
    }

    /** Whether the application's name can be the host of a URL; a name with an underscore cannot. */
    boolean isHost() {
        try {
            return new URI("lb", application, null, null).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    /** The host of the application: the configured one, else that of its web server, else that of its node. */
    String host(String advertised) {
        if (host != null) {
            return host;
        }
        return servers.address() == null ? advertised : servers.address();
    }

    /** Whether a server that is bound to the address can be called at the host, also from other machines. */
    static boolean isCallable(@Nullable String address, String host) {
        return address == null || !isLoopback(address) || isLoopback(host);
    }

    private static boolean isLoopback(String host) {
        return host.startsWith("127.")
                || host.equals("::1")
                || host.equals("0:0:0:0:0:0:0:1")
                || host.equals("localhost");
    }

    private static void actuator(Map<String, String> more, @Nullable String path, int at) {
        if (path != null) {
            more.putIfAbsent(P2pServiceInstance.MANAGEMENT_PORT, String.valueOf(at));
            more.putIfAbsent(P2pServiceInstance.MANAGEMENT_PATH, path);
        }
    }

    /** Adds the scheme and the host of the actuator's own server if they differ from the application's. */
    private void ownActuator(Map<String, String> more, String called) {
        String address = servers.managementAddress();
        if (paths.ownActuator() != null && address != null && !address.equals(called)) {
            more.putIfAbsent(
                    P2pServiceInstance.MANAGEMENT_ADDRESS, address.indexOf(':') < 0 ? address : "[" + address + "]");
        }
        if (paths.ownActuator() != null && servers.managementSecure() != secure) {
            more.putIfAbsent(P2pServiceInstance.MANAGEMENT_SCHEME, servers.managementSecure() ? "https" : "http");
        }
    }
}
