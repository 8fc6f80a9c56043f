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
 * @param minimumPeers Number of neighbours below which health is OUT_OF_SERVICE. Neighbours known to have stopped still
 *     count. With 1, a node that DNS lists alone for 30 s needs none.
 * @param isolated Health when all neighbours are silent, as in a network partition. Use up to keep serving alone.
 * @param readyDnsName DNS name that lists only the ready instances, such as a second headless service. With a minimum
 *     of 1 peer, a new node then waits for its peers only while another instance serves.
 * @param bootstrapTimeout How long a node without data waits while no instance serves, before it starts the cluster.
 *     The default outlasts the backoff of a crashing pod.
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
