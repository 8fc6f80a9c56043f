package io.barrel.p2p.test;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.test.internal.quic.GatedRuntime;
import io.barrel.p2p.test.udp.UdpFaultProxy;
import io.barrel.p2p.wire.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** The host of a QUIC test node: a loopback port behind a proxy. The node advertises the address of the proxy. */
final class QuicHost implements TestHost {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final UdpFaultProxy proxy;
    private final GatedRuntime runtime = new GatedRuntime(this::onBound);
    private final Runnable onChange;
    private volatile @Nullable InetSocketAddress socket;
    private volatile boolean dead;

    /**
     * Creates a host behind a proxy with that seed.
     *
     * @param onChange called when the node was bound to another port, was crashed, or is prepared for its next start
     */
    QuicHost(long seed, Runnable onChange) {
        this.proxy = UdpFaultProxy.open(new InetSocketAddress(LOOPBACK, 0), seed);
        this.onChange = onChange;
    }

    private void onBound(PeerAddress address) {
        InetSocketAddress real = new InetSocketAddress(LOOPBACK, address.port());
        socket = real;
        proxy.target(real);
        onChange.run();
    }

    UdpFaultProxy proxy() {
        return proxy;
    }

    /** The address from which the node sends packets; null before its first start. */
    @Nullable
    InetSocketAddress socket() {
        return socket;
    }

    boolean isDead() {
        return dead;
    }

    @Override
    public PeerAddress address() {
        return new PeerAddress(LOOPBACK.getHostAddress(), proxy.address().getPort());
    }

    @Override
    public NodeRuntime runtime() {
        return runtime;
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
        runtime.pause();
    }

    @Override
    public void resume() {
        runtime.resume();
    }

    @Override
    public void crash() {
        dead = true;
        onChange.run();
        runtime.kill();
    }

    @Override
    public void revive() {
        dead = false;
        runtime.revive();
        onChange.run();
    }
}
