package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of the health indicator.
 *
 * @param minimumPeers Number of neighbours that the node needs; with fewer, its health is OUT_OF_SERVICE. This is no
 *     quorum. A node seldom counts more neighbours than membership.active-size, so a higher value keeps it out of
 *     service. A neighbour that is known to have stopped still counts. The first pod has no peer yet, so if the minimum
 *     is 1 and DNS lists only this pod for 30 s, it becomes ready anyway.
 * @param isolated Health of a node whose neighbours have all fallen silent, as in a network partition. With up, such a
 *     node keeps serving requests alone. This does not affect jobs and leaders.
 * @param readyDnsName DNS name that lists only the ready instances, such as that of a second headless service. It tells
 *     a new node whether another instance is serving. If one is, the node waits for its peers; if none is, it may start
 *     the cluster. This needs a minimum of 1 peer.
 * @param bootstrapTimeout How long a starting node waits for former members and silent seed nodes, before it starts
 *     with the data that it has. The default is longer than the backoff of a crashing pod, which may have newer data. A
 *     higher value prolongs the outage if no such node returns.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".health")
public record HealthProperties(
        @DefaultValue("0") int minimumPeers,
        @DefaultValue("down") Isolated isolated,
        @Nullable String readyDnsName,
        @DefaultValue("6m") Duration bootstrapTimeout) {

    /** Creates the properties. */
    @ConstructorBinding
    public HealthProperties {}

    /** Creates properties without a name for the ready instances. */
    public HealthProperties(int minimumPeers, Isolated isolated) {
        this(minimumPeers, isolated, null, Duration.ofMinutes(6));
    }

    /** The health of an isolated node. */
    public enum Isolated {
        /** The node gets no traffic if {@code p2p} is in the readiness group. */
        DOWN,
        /** A node that has been ready keeps serving, regardless of {@code minimum-peers}. */
        UP
    }
}
