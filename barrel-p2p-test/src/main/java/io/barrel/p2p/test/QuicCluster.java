package io.barrel.p2p.test;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.test.internal.TestHost;
import io.barrel.p2p.test.internal.quic.QuicHost;
import io.barrel.p2p.test.udp.Direction;
import io.barrel.p2p.test.udp.UdpFaultProxy;
import io.barrel.p2p.test.udp.UdpFaults;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A cluster of real nodes in this process, over QUIC on loopback. Each node is behind its own {@link UdpFaultProxy} and
 * advertises the address of the proxy, so an application outside the cluster can join through {@link #contacts}, too.
 * It runs in real time. The seed determines what the proxies do to packets, but not the order of the packets.
 */
public final class QuicCluster extends TestCluster {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final long start = System.nanoTime();
    private final List<QuicHost> hosts = new ArrayList<>();
    private final Set<Cut> cuts = new HashSet<>();
    private double loss;

    /** One direction between two nodes. */
    private record Cut(QuicHost from, QuicHost to) {}

    private QuicCluster(ClusterBuilder settings) {
        super(settings);
    }

    static QuicCluster start(ClusterBuilder settings) {
        QuicCluster cluster = new QuicCluster(settings);
        cluster.startNodes();
        return cluster;
    }

    static QuicCluster startAround(BarrelP2pConfig application) {
        QuicCluster cluster = new QuicCluster(ClusterBuilder.forPeersOf(application));
        cluster.addApplicationNode(application);
        return cluster;
    }

    /** The proxy of a node, for delay, jitter, reordering, NAT rebinding and counts. */
    public UdpFaultProxy proxy(TestNode node) {
        return ((QuicHost) node.host()).proxy();
    }

    @Override
    Duration now() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    @Override
    boolean waitFor(BooleanSupplier condition, Duration atMost) {
        long begin = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - begin > atMost.toNanos()) {
                return condition.getAsBoolean();
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    @Override
    TestHost newHost() {
        QuicHost host = new QuicHost(seed() + hosts.size(), this::apply);
        hosts.add(host);
        setLoss(loss);
        return host;
    }

    @Override
    void cut(TestHost from, TestHost to) {
        cuts.add(new Cut((QuicHost) from, (QuicHost) to));
        apply();
    }

    @Override
    void setLoss(double share) {
        loss = share;
        for (QuicHost host : hosts) {
            for (Direction direction : Direction.values()) {
                host.proxy().faults(direction, UdpFaults.NONE.withLoss(share));
            }
        }
    }

    @Override
    void healNetwork() {
        cuts.clear();
        loss = 0;
        hosts.forEach(host -> host.proxy().heal());
        apply();
    }

    @Override
    void releaseHost(TestHost testHost) {
        QuicHost host = (QuicHost) testHost;
        hosts.remove(host);
        cuts.removeIf(cut -> cut.from() == host || cut.to() == host);
        host.proxy().close();
    }

    @Override
    void closeNetwork() {
        hosts.forEach(host -> host.proxy().close());
    }

    /** Tells each proxy which of its clients are cut off. */
    private void apply() {
        for (QuicHost server : hosts) {
            for (QuicHost client : hosts) {
                InetSocketAddress socket = client.socket();
                if (socket != null) {
                    block(server, socket, Direction.TO_TARGET, isCut(client, server));
                    block(server, socket, Direction.TO_CLIENT, isCut(server, client));
                }
            }
        }
    }

    private boolean isCut(QuicHost from, QuicHost to) {
        return from.isDead() || to.isDead() || cuts.contains(new Cut(from, to));
    }

    private static void block(QuicHost server, InetSocketAddress client, Direction direction, boolean blocked) {
        if (blocked) {
            server.proxy().faults(client, direction, UdpFaults.BLOCKED);
        } else {
            server.proxy().clear(client, direction);
        }
    }
}
