package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.ClosedPortDetector;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.HandshakeBacklog;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.internal.protocol.handshake.Authenticator;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReporter;
import io.barrel.p2p.transport.TransportStatistics;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.security.PrivateKey;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The transport of one run of a node. It uses virtual time. */
final class MemoryTransport implements Transport {

    private static final int INITIAL_PACKET_BYTES = 1_200;

    private static final Logger log = LoggerFactory.getLogger(MemoryTransport.class);

    private final MemoryNetwork network;
    private final MemoryHost host;
    private final SimulatedProcess process;
    private final MemoryLoop loop;
    private final TransportConfig config;
    private final HandshakeReporter reports;
    private volatile byte[] certificate;
    private final Set<MemoryConnection> open = new LinkedHashSet<>();
    private final Set<MemoryDial> dials = new LinkedHashSet<>();
    private final Map<MemoryConnection, MemoryConnection> accepted = new LinkedHashMap<>();
    private final HandshakeBacklog backlog = new HandshakeBacklog();

    private @Nullable Authenticator authenticator;
    private @Nullable TransportListener listener;
    private boolean closing;
    private boolean finishing;
    private boolean closed;
    private long bytesSent;
    private long bytesReceived;
    private long shed;

    MemoryTransport(MemoryNetwork network, MemoryHost host, SimulatedProcess process, TransportConfig config) {
        this.network = network;
        this.host = host;
        this.process = process;
        this.loop = new MemoryLoop(process);
        this.config = config;
        this.reports =
                new HandshakeReporter(loop::schedule, config.handshakeTimeout().toMillis(), this::reportHandshake);
        this.certificate = encoded(config.certificate());
    }

    private static byte[] encoded(X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (CertificateEncodingException e) {
            throw new IllegalArgumentException("The certificate cannot be encoded", e);
        }
    }

    void open(Authenticator with, TransportListener transportListener) {
        authenticator = with;
        listener = transportListener;
    }

    Authenticator authenticator() {
        return Objects.requireNonNull(authenticator, "not open");
    }

    /** Reports how each handshake ended. */
    HandshakeReporter reports() {
        return reports;
    }

    private void reportHandshake(HandshakeReport report) {
        log.atDebug()
                .addKeyValue("peer", report.node())
                .addKeyValue("reason", report.failure())
                .log("Authentication {}: {}", report.failure() == null ? "succeeded" : "failed", report.detail());
        authenticator().onHandshakeCompleted(report);
    }

    TransportListener listener() {
        return Objects.requireNonNull(listener, "not open");
    }

    SimulatedProcess process() {
        return process;
    }

    MemoryLoop memoryLoop() {
        return loop;
    }

    TransportConfig config() {
        return config;
    }

    Clock clock() {
        return host.clock();
    }

    /** This node's certificate, as new connections show it to peers; the same array until it changes. */
    byte[] certificate() {
        return certificate;
    }

    @Override
    public void certificate(PrivateKey key, X509Certificate changed) {
        certificate = encoded(changed);
    }

    boolean isClosing() {
        return closing;
    }

    @Override
    public PeerAddress boundAddress() {
        return host.address();
    }

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public void dial(DialRequest request) {
        if (closing || request.route().isPresent()) {
            DialFailure failure = new DialFailure(
                    DialFailure.Kind.REFUSED,
                    null,
                    closing ? "the transport is closing" : "in-memory nodes cannot be relayed through other nodes");
            loop.execute(() -> listener().dialFailed(request, failure));
            return;
        }
        network.onDial(request);
        MemoryDial dial = new MemoryDial(this, request);
        dials.add(dial);
        dial.start();
    }

    @Override
    public void receive(Route route, ByteBuffer packet) {
        throw new UnsupportedOperationException("in-memory nodes cannot be relayed through other nodes");
    }

    /** Opens a probe of that port; null if the network carries no ICMP. */
    ClosedPortDetector.@Nullable Probe openProbe(PeerAddress port) {
        return network.openProbe(boundAddress(), port);
    }

    void dialEnded(MemoryDial dial) {
        dials.remove(dial);
    }

    /**
     * Sends the first packet of a connection, which is repeated because it may be lost.
     *
     * @param newAttempt whether it stands for a QUIC connection of its own, which costs both ends a TLS handshake
     */
    void sendInitial(MemoryConnection client, boolean newAttempt) {
        MemoryTransport server = network.at(client.remoteAddress());
        if (server != null && !client.isConnected()) {
            send(server, INITIAL_PACKET_BYTES, () -> server.accept(client, newAttempt));
        }
    }

    private void accept(MemoryConnection client, boolean newAttempt) {
        received(INITIAL_PACKET_BYTES);
        if (listener == null || closing) {
            return;
        }
        if (backlog.sheds(loop.now(), this::sendMarker)) {
            shed++;
            return;
        }
        MemoryConnection server = accepted.get(client);
        boolean handshakes = newAttempt || server == null;
        if (server == null) {
            if (pendingInbound() >= config.maxPendingHandshakes()) {
                shed++;
                return;
            }
            server = new MemoryConnection(this, client.transport().boundAddress(), null);
            accepted.put(client, server);
            server.setPeer(client);
        }
        MemoryConnection answering = server;
        chargeHandshake(handshakes);
        send(client.transport(), INITIAL_PACKET_BYTES, () -> {
            client.transport().chargeHandshake(handshakes);
            client.connected(answering);
        });
    }

    private void sendMarker(long number) {
        process.charge(Cost.PACKET);
        process.receive(() -> {
            process.charge(Cost.PACKET);
            backlog.onMarker(number);
        });
    }

    private void chargeHandshake(boolean handshakes) {
        if (handshakes) {
            process.charge(Cost.HANDSHAKE);
        }
    }

    private long pendingInbound() {
        return open.stream()
                .filter(connection -> !connection.dialled() && !connection.isLink())
                .count();
    }

    void send(MemoryTransport to, int bytes, Runnable packet) {
        bytesSent += bytes;
        boolean ownDatagram = process.send(to);
        network.send(this, to, bytes, () -> {
            if (ownDatagram) {
                to.process.charge(Cost.PACKET);
            }
            packet.run();
        });
    }

    void received(int bytes) {
        bytesReceived += bytes;
    }

    void opened(MemoryConnection connection) {
        open.add(connection);
    }

    void closed(MemoryConnection connection) {
        open.remove(connection);
        if (!connection.dialled()) {
            // The accepted connection is remembered until no repeated first packet can open it again.
            loop.schedule(() -> accepted.remove(connection.other()), MemoryDial.INITIAL_PACKET_LIFETIME);
        }
    }

    @Override
    public TransportStatistics statistics() {
        int links = (int) open.stream().filter(MemoryConnection::isLink).count();
        return new TransportStatistics(
                bytesSent, bytesReceived, links, open.size() - links, dials.size(), 0, 0, shed, 0, 0, 0, 0);
    }

    @Override
    public void close(CloseReason reason, long graceMillis) {
        if (loop.inLoop()) {
            throw new IllegalStateException("close would wait for the loop it is called on");
        }
        if (!closed && !loop.isDead()) {
            loop.execute(() -> beginClose(reason, graceMillis));
            // One loop iteration more than the grace period, in which the listener is notified of how each link ended.
            network.time().advanceUntil(() -> closed, Duration.ofMillis(graceMillis + 1));
        }
        release();
    }

    private void beginClose(CloseReason reason, long graceMillis) {
        if (closing) {
            return;
        }
        closing = true;
        loop.schedule(this::finishClose, graceMillis);
        DialFailure failure = new DialFailure(DialFailure.Kind.REFUSED, null, "the transport is closing");
        List.copyOf(dials).forEach(dial -> dial.abandon(failure));
        List.copyOf(open).forEach(connection -> connection.closeGracefully(reason));
        checkClosed();
    }

    /** Stops waiting for the peers when there is none left. */
    void checkClosed() {
        if (closing && open.stream().noneMatch(MemoryConnection::isLink)) {
            loop.execute(this::finishClose);
        }
    }

    private void finishClose() {
        if (!finishing) {
            finishing = true;
            List.copyOf(open).forEach(connection -> connection.close(CloseReason.SHUTDOWN, "the transport closes"));
            loop.execute(this::release);
        }
    }

    private void release() {
        if (!closed) {
            closed = true;
            loop.close();
            network.unbind(host.address(), this);
        }
    }
}
