package io.barrel.p2p.test;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ObjIntConsumer;

/** The settings of a {@link TestCluster}. {@link #inMemory} or {@link #quic} starts the nodes. */
public final class ClusterBuilder {

    /** The system property with the seed of every cluster that does not set one. */
    public static final String SEED_PROPERTY = "p2p.test.seed";

    private static final int MAX_NODES = 1_000;

    private final int nodes;
    private long seed = Long.getLong(SEED_PROPERTY, ThreadLocalRandom.current().nextInt(1 << 30));
    private String cookie = TestCluster.COOKIE;
    private ObjIntConsumer<BarrelP2pConfig.Builder> configure = (node, index) -> {};

    ClusterBuilder(int nodes) {
        if (nodes < 1 || nodes > MAX_NODES) {
            throw new IllegalArgumentException("a test cluster must have 1 to " + MAX_NODES + " nodes, not " + nodes);
        }
        this.nodes = nodes;
    }

    /**
     * Creates a builder for nodes that join the node of an application. While they are cut off, they look for it every
     * second.
     */
    static ClusterBuilder forPeersOf(BarrelP2pConfig application) {
        AuthConfig auth = AuthConfig.builder()
                .enabled(application.auth().enabled())
                .cookie(application.auth().cookie())
                .build();
        HyParViewConfig membership =
                HyParViewConfig.builder().healPeriod(Duration.ofSeconds(1)).build();
        return new ClusterBuilder(1)
                .configure((node, index) ->
                        node.clusterName(application.clusterName()).auth(auth).membership(membership));
    }

    /** Sets the seed of all randomness. The default is that of {@link #SEED_PROPERTY}, or a different one each time. */
    public ClusterBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    /** Sets the secret of the cluster. The default is {@link TestCluster#COOKIE}. */
    public ClusterBuilder cookie(String secret) {
        this.cookie = secret;
        return this;
    }

    /**
     * Changes the configuration of each node before the node is created. Name, data directory, contacts and cookie are
     * already set and may be changed. Addresses and ports are set afterwards.
     *
     * @param change gets the configuration of a node and its index, from 0
     */
    public ClusterBuilder configure(ObjIntConsumer<BarrelP2pConfig.Builder> change) {
        this.configure = change;
        return this;
    }

    /** Starts the nodes in memory, under virtual time. */
    public InMemoryCluster inMemory() {
        return InMemoryCluster.start(this);
    }

    /** Starts the nodes on loopback, over QUIC. */
    public QuicCluster quic() {
        return QuicCluster.start(this);
    }

    int nodes() {
        return nodes;
    }

    long seed() {
        return seed;
    }

    void configure(BarrelP2pConfig.Builder node, int index) {
        node.auth(AuthConfig.builder().cookie(Cookie.of(cookie)).build());
        configure.accept(node, index);
    }
}
