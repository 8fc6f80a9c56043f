package io.barrel.p2p.spring.boot.internal.support;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the node itself; those of a capability are in a class of its package. The core checks the bounds: a
 * value out of bounds stops the start with a message that names the property.
 *
 * @param enabled Whether to run a node.
 * @param nodeName Unique name, as name@host. By default derived at first startup from the application name, key and
 *     host name, and kept in the data directory.
 * @param clusterName Name that keeps clusters apart, such as staging and production.
 * @param bindAddress Address of the UDP socket.
 * @param listenPort UDP port of the node; 0 picks a free one.
 * @param advertiseAddress Address that peers connect to, as host[:port] or [ipv6]:port. Defaults to the default route's
 *     interface and the listen port.
 * @param dataDir Directory for the keys, pins and stored data of one node.
 * @param contactNodes Seed nodes to join through, each as host:port, name@host[:port] or dns:name[:port].
 * @param cookie Shared secret of the cluster; the default is public and protects nothing.
 * @param previousCookies Former cookies that are still accepted.
 * @param metadata Key-value pairs sent to peers and their admission policies.
 */
@ConfigurationProperties(P2pProperties.PREFIX)
public record P2pProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String nodeName,
        @DefaultValue("default") String clusterName,
        @DefaultValue("0.0.0.0") String bindAddress,
        @DefaultValue("0") int listenPort,
        @Nullable String advertiseAddress,
        @DefaultValue(DEFAULT_DATA_DIR) String dataDir,
        @DefaultValue List<String> contactNodes,
        @DefaultValue("barrel_p2p") String cookie,
        @DefaultValue List<String> previousCookies,
        @DefaultValue Map<String, String> metadata) {

    /** The prefix of all properties. */
    public static final String PREFIX = "barrel.p2p";

    public static final String DEFAULT_DATA_DIR = "data";

    /** Takes copies of the collections. */
    public P2pProperties {
        contactNodes = List.copyOf(contactNodes);
        previousCookies = List.copyOf(previousCookies);
        metadata = Map.copyOf(metadata);
    }

    /** The properties with the cookies masked. */
    @Override
    public String toString() {
        return "P2pProperties[enabled=" + enabled + ", nodeName=" + nodeName + ", clusterName=" + clusterName
                + ", bindAddress=" + bindAddress + ", listenPort=" + listenPort + ", advertiseAddress="
                + advertiseAddress + ", dataDir=" + dataDir + ", contactNodes=" + contactNodes
                + ", cookie=******, previousCookies=******, metadata=" + metadata + "]";
    }
}
