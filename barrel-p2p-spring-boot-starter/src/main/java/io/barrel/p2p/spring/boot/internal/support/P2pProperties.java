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
 * @param enabled Whether the application runs a node. If false, the starter's beans do not exist.
 * @param nodeName Name of this node, as name@host, which must be unique in the cluster. By default, the first start
 *     derives a name from the application's name, the node's key and the host name, and keeps it in the data directory.
 * @param clusterName Name of the cluster. Nodes with different names refuse each other, which keeps staging and
 *     production apart.
 * @param bindAddress Local address to which the node binds its UDP socket. Defaults to all interfaces, or to
 *     loopback if the node has no secret cookie.
 * @param listenPort UDP port on which the node listens. With 0, the node picks a free port.
 * @param advertiseAddress Address at which peers reach this node, as host[:port] or [ipv6]:port. Set it behind NAT. It
 *     defaults to the address of the interface with the default route, and the listen port.
 * @param dataDir Directory in which the node keeps its keys, its peers' pinned keys and its stored data. Each node
 *     needs its own. On a container's own file system, an application with maps or reminders and without a database
 *     must set it.
 * @param contactNodes Seed nodes through which this node joins the cluster, each as host:port, name@host[:port] or
 *     dns:name[:port].
 * @param cookie Secret that all nodes of the cluster share. The default is public, so it works only on
 *     loopback.
 * @param previousCookies Former cookies that the node still accepts, so that you can change the cookie in a rolling
 *     update.
 * @param adoptDataOf Former owner whose stored data the node takes over although it has another cluster name or cookie.
 *     Copy the value from the node's message, such as shop/3fa2.
 * @param metadata Key-value pairs that describe this node. Other members and their admission policies can read them.
 * @param forceStart Whether the node starts with the data that it has, instead of waiting for nodes that may have newer
 *     data. Set it for one start of one node; a problem is reported while it stays set.
 */
@ConfigurationProperties(P2pProperties.PREFIX)
public record P2pProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String nodeName,
        @DefaultValue("default") String clusterName,
        @Nullable String bindAddress,
        @DefaultValue("0") int listenPort,
        @Nullable String advertiseAddress,
        @DefaultValue(DEFAULT_DATA_DIR) String dataDir,
        @DefaultValue List<String> contactNodes,
        @DefaultValue("barrel_p2p") String cookie,
        @DefaultValue List<String> previousCookies,
        @Nullable String adoptDataOf,
        @DefaultValue Map<String, String> metadata,
        @DefaultValue("false") boolean forceStart) {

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
                + ", cookie=******, previousCookies=******, adoptDataOf=" + adoptDataOf + ", metadata=" + metadata
                + ", forceStart=" + forceStart + "]";
    }
}
