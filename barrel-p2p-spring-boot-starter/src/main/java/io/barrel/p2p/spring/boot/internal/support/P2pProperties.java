package io.barrel.p2p.spring.boot.internal.support;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the node itself; those of a capability are in a class of its package. The core checks the bounds: a value out of bounds
 * stops the start with a message that names the property.
 *
 * @param enabled Whether this application runs a node.
 * @param nodeName Name of the node, as name@host. By default derived at the first start from the application's name, the
 *     node's key and the host's name, and kept in the data directory.
 * @param clusterName Name of the cluster; nodes of other clusters are refused.
 * @param bindAddress Address the UDP socket is bound to.
 * @param listenPort UDP port of the node, 0 for any free one.
 * @param advertiseAddress Host name or IP address that peers dial, as host or host:port. By default the address of the network interface
 *     with the default route; without a port, the one that the node listens on.
 * @param dataDir Directory of the node's keys, certificate, pins and state; one node uses it at a time.
 * @param contactNodes Nodes to join through, each as name@host[:port], host:port or dns:name[:port].
 * @param cookie Secret that all nodes of the cluster share. The default is publicly known and gives no protection.
 * @param previousCookies Former cookies, at most 3. Peers that still use one of them are accepted.
 * @param metadata Key-value pairs that peers and their admission policies receive, at most 4096 bytes of keys and values.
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
