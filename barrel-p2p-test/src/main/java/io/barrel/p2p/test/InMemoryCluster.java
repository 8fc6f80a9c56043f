package io.barrel.p2p.test;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.test.internal.TestHost;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A cluster under virtual time: something happens only during {@link #advance}, {@link #advanceUntil} and methods that
 * wait, such as {@link #stop}, or while the test waits for a future of a node. The same seed and the same calls give
 * the same run.
 *
 * <p>The nodes are real, except for the network: an in-memory transport with latency, loss and the keep-alives of the
 * QUIC transport, over which the real handshakes run.
 */
public final class InMemoryCluster extends TestCluster {

    private static final int PORT = 9_100;

    private final MemoryNetwork network;
    private int hostCount;

    private InMemoryCluster(ClusterBuilder settings) {
        super(settings);
        network = new MemoryNetwork(settings.seed());
    }

    static InMemoryCluster start(ClusterBuilder settings) {
        InMemoryCluster cluster = new InMemoryCluster(settings);
        cluster.startNodes();
        return cluster;
    }

    static InMemoryCluster startAround(BarrelP2pConfig application) {
        InMemoryCluster cluster = new InMemoryCluster(ClusterBuilder.forPeersOf(application));
        cluster.addApplicationNode(application);
        return cluster;
    }

    /**
     * Lets time pass. If it is more than an hour and a node has a {@linkplain BarrelP2p#schedules scheduled job}, only
     * the first 15 minutes pass in full. After that, time in which no job is due is skipped: clocks and jobs behave as
     * if it had passed, but nothing else happens. So three days take about a second, unless jobs run all the time.
     */
    public void advance(Duration duration) {
        waitFor(() -> false, duration);
    }

    /** Lets time pass until the condition is true, and no longer. Does the same as {@link #await}. */
    public void advanceUntil(BooleanSupplier condition, Duration atMost) {
        await(condition, atMost);
    }

    /** Virtual time since the cluster was created. */
    @Override
    public Duration now() {
        return Duration.ofMillis(network.time().wall());
    }

    /**
     * Lets the calling thread advance the time, instead of the thread that created the cluster. Needed by tests that
     * share a cluster and run on different threads, one after the other.
     */
    public void moveToCurrentThread() {
        network.time().moveToCurrentThread();
    }

    MemoryNetwork memoryNetwork() {
        return network;
    }

    /** The wall clock of the nodes. */
    public Clock clock() {
        return network.time().clock();
    }

    /**
     * Sets the wall clock of a node. The difference remains when the node is restarted.
     *
     * @param ahead how far it is ahead of {@link #clock}; if negative, it is behind
     */
    public void clock(TestNode node, Duration ahead) {
        ((MemoryHost) node.host()).clockAhead(ahead);
    }

    /**
     * Sets how long each packet takes: a random time between these bounds, in whole milliseconds. The default is 1 to 5
     * ms.
     */
    public void latency(Duration min, Duration max) {
        network.latency(min.toMillis(), max.toMillis());
    }

    @Override
    boolean waitFor(BooleanSupplier condition, Duration atMost) {
        return new IdleTimeSkipper(network.time(), nodes()).advanceUntil(condition, atMost);
    }

    @Override
    TestHost newHost() {
        int number = ++hostCount;
        return network.host(new PeerAddress("10.0." + number / 256 + "." + number % 256, PORT));
    }

    @Override
    void cut(TestHost from, TestHost to) {
        network.cut((MemoryHost) from, (MemoryHost) to);
    }

    @Override
    void setLoss(double share) {
        network.loss(share);
    }

    @Override
    void healNetwork() {
        network.heal();
    }

    @Override
    void releaseHost(TestHost testHost) {}

    @Override
    void closeNetwork() {}
}
