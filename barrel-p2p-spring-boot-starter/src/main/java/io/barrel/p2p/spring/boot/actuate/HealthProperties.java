package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * When the node is healthy.
 *
 * @param minimumPeers Number of active peers below which the node is out of service; peers that left in order still count. With 0 a single node is
 *     up.
 * @param isolated Health of a node whose peers have all fallen silent, as in a network partition: down, or up to keep serving alone.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".health")
public record HealthProperties(
        @DefaultValue("0") int minimumPeers,
        @DefaultValue("down") Isolated isolated) {

    /** The health of an isolated node. */
    public enum Isolated {
        /** It gets no requests if {@code p2p} is in the readiness group. */
        DOWN,
        /** It keeps serving, whatever the minimum of peers is. */
        UP
    }
}
