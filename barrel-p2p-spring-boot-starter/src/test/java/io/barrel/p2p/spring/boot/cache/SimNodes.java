package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Three applications with one database, on a cluster in memory. All seeds share them. One thread at a time. */
final class SimNodes implements AutoCloseable {

    static final int COUNT = 3;

    /** More than a batch of evictions waits and takes. */
    private static final Duration TRANSFER = Duration.ofMillis(60);

    private final InMemoryCluster cluster = TestCluster.builder(COUNT).seed(1).inMemory();
    private final SimDatabase database = new SimDatabase();
    private final List<SimNode> nodes = new ArrayList<>();
    private boolean sent;

    /** Each application has its own configuration. */
    SimNodes(Class<?> first, Class<?> second, Class<?> third) {
        cluster.latency(Duration.ofMillis(1), Duration.ofMillis(1));
        cluster.awaitConnected();
        cluster.advance(Duration.ofSeconds(10));
        for (Class<?> configuration : List.of(first, second, third)) {
            nodes.add(new SimNode(
                    nodes.size(), configuration, cluster.node(nodes.size()).p2p(), this));
        }
    }

    /** Advances the clock of the caches. The cluster has its own, so that waiting costs nothing. */
    void elapse(Duration duration) {
        CacheClock.advance(duration);
    }

    void beforeSend() {
        cluster.moveToCurrentThread();
        sent = true;
    }

    List<SimNode> all() {
        return nodes;
    }

    SimDatabase database() {
        return database;
    }

    /** Lets what the nodes have sent {@linkplain SimEvictions#arrived arrive}. */
    void transfer() {
        if (sent) {
            sent = false;
            cluster.moveToCurrentThread();
            cluster.advance(TRANSFER);
            // The order of arrival depends on the cluster's timers, and so on former seeds.
            nodes.forEach(node -> node.arrived().sort(Comparator.comparing(SimEvictions.Delivery::description)));
        }
    }

    /** Afterwards nothing of the former seed is cached, recent or on its way. */
    void reset() {
        nodes.forEach(SimNode::reset);
        transfer();
        nodes.forEach(node -> node.arrived().clear());
        elapse(Duration.ofHours(1));
    }

    @Override
    public void close() {
        nodes.forEach(SimNode::close);
        cluster.moveToCurrentThread();
        cluster.close();
    }
}
