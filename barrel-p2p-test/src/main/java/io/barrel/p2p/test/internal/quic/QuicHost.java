package io.barrel.p2p.test.internal.quic;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.test.internal.TestHost;
import io.barrel.p2p.test.udp.UdpFaultProxy;
import io.barrel.p2p.wire.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The host of a QUIC test node: a loopback port behind a proxy. The node advertises the address of the proxy. */
public final class QuicHost implements TestHost {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final UdpFaultProxy proxy;
    private final NodeRuntime real = new QuicRuntime();
    private final Runnable onChange;
    private volatile @Nullable InetSocketAddress socket;
    private volatile boolean dead;
    private volatile PauseGate gate = new PauseGate();

    /**
     * Creates a host behind a proxy with that seed.
     *
     * @param onChange called when the node was bound to another port, was crashed, or is prepared for its next start
     */
    public QuicHost(long seed, Runnable onChange) {
        this.proxy = UdpFaultProxy.open(new InetSocketAddress(LOOPBACK, 0), seed);
        this.onChange = onChange;
    }

    private void onBound(PeerAddress address) {
        InetSocketAddress bound = new InetSocketAddress(LOOPBACK, address.port());
        socket = bound;
        proxy.target(bound);
        onChange.run();
    }

    /** The proxy at which others dial the node. */
    public UdpFaultProxy proxy() {
        return proxy;
    }

    /** The address from which the node sends packets; null before its first start. */
    public @Nullable InetSocketAddress socket() {
        return socket;
    }

    /** Whether the node has crashed since it was last revived. */
    public boolean isDead() {
        return dead;
    }

    @Override
    public PeerAddress address() {
        return new PeerAddress(LOOPBACK.getHostAddress(), proxy.address().getPort());
    }

    @Override
    public void configure(BarrelP2pConfig.Builder node) {
        node.bindAddress(LOOPBACK.getHostAddress())
                .listenPort(0)
                .advertiseHost(address().host())
                .advertisePort(address().port());
    }

    @Override
    public void pause() {
        gate.pause();
    }

    @Override
    public void resume() {
        gate.resume();
    }

    @Override
    public void crash() {
        dead = true;
        onChange.run();
        gate.kill();
    }

    @Override
    public void revive() {
        dead = false;
        gate = new PauseGate();
        onChange.run();
    }

    @Override
    public BoundTransport bind(TransportConfig config) {
        PauseGate currentGate = gate;
        BoundTransport opened = real.bind(config);
        Transport transport = opened.transport();
        currentGate.add(transport.loop());
        onBound(transport.boundAddress());
        return new BoundTransport(
                new GatedTransport(transport, currentGate),
                (authenticator, listener) ->
                        opened.opener().open(authenticator, new GatedListener(listener, currentGate)));
    }

    @Override
    public ExecutorService executor(String name, int threads, int capacity, @Nullable ThreadFactory factory) {
        ExecutorService executor = real.executor(name, threads, capacity, factory);
        gate.add(executor);
        return executor;
    }

    @Override
    public boolean isForTests() {
        return true;
    }

    @Override
    public Clock clock() {
        return real.clock();
    }

    @Override
    public RandomGenerator random() {
        return real.random();
    }

    @Override
    public SecureRandom secureRandom() {
        return real.secureRandom();
    }

    @Override
    public void await(CompletableFuture<?> future, Duration atMost)
            throws InterruptedException, ExecutionException, TimeoutException {
        real.await(future, gate.isDead() ? Duration.ZERO : atMost);
    }
}
