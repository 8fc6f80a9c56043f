package io.barrel.p2p.test.internal.quic;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** A transport that does not wait for its peers when it is closed for a dead node. */
final class GatedTransport implements Transport {

    private final Transport real;
    private final PauseGate gate;
    private final Loop loop;

    GatedTransport(Transport real, PauseGate gate) {
        this.real = real;
        this.gate = gate;
        this.loop = new GatedLoop(real.loop(), gate);
    }

    @Override
    public PeerAddress boundAddress() {
        return real.boundAddress();
    }

    @Override
    public Optional<String> quicCodec() {
        return real.quicCodec();
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void dial(DialRequest request) {
        real.dial(request);
    }

    @Override
    public void receive(Route route, ByteBuffer packet) {
        real.receive(route, packet);
    }

    @Override
    public void certificate(PrivateKey key, X509Certificate certificate) {
        real.certificate(key, certificate);
    }

    @Override
    public TransportStatistics statistics() {
        return real.statistics();
    }

    @Override
    public void close(CloseReason reason, long graceMillis) {
        real.close(reason, gate.isDead() ? 0 : graceMillis);
    }
}
