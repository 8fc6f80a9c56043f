package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.IdleDetector;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.internal.protocol.handshake.Authenticator;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReporter;
import io.barrel.p2p.transport.TransportStatistics;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connections of one transport, their shared services, and their counters. Confined to the loop; the counters are
 * volatile, and may be read by any thread.
 */
final class ConnectionRegistry {

    private final TransportConfig config;
    private final TlsContexts tls;
    private @Nullable Authenticator authenticator;
    private @Nullable TransportListener listener;
    private final EventLoop eventLoop;
    private final Loop loop;
    private final HandshakeLog handshakeLog;
    private final HandshakeReporter reports;
    private final Function<InetSocketAddress, Optional<Route>> routes;
    private final ConnectionDemux demux;
    private final AddressSockets sockets;
    private final KeepAliveScheduler keepAlives;
    private final ReadCompleteExecutor afterRead;

    private final Set<QuicConnection> open = new LinkedHashSet<>();
    private final Set<QuicLink> linked = new LinkedHashSet<>();
    private boolean closing;
    private Runnable onAllClosed = () -> {};

    private volatile int pendingInbound;
    private volatile int pending;
    private volatile int links;
    private volatile long framesIgnored;
    private volatile long framesMalformed;
    private volatile long handshakesShed;
    private volatile long preambleDropped;
    private volatile long packetsSent;
    private volatile long packetsLost;

    ConnectionRegistry(
            TransportConfig config,
            TlsContexts tls,
            EventLoop eventLoop,
            Loop loop,
            Function<InetSocketAddress, Optional<Route>> routes,
            ConnectionDemux demux,
            AddressSockets sockets,
            ReadCompleteExecutor afterRead) {
        this.routes = routes;
        this.demux = demux;
        this.sockets = sockets;
        this.afterRead = afterRead;
        this.config = config;
        this.tls = tls;
        this.handshakeLog = new HandshakeLog(loop);
        this.reports = new HandshakeReporter(
                (task, millis) -> loop.schedule(LinkageGuard.task(task), millis),
                config.handshakeTimeout().toMillis(),
                this::publishReport);
        this.eventLoop = eventLoop;
        this.loop = loop;
        this.keepAlives =
                new KeepAliveScheduler(loop, config.link().idleTimeout().toMillis() / IdleDetector.TICKS_PER_TIMEOUT);
    }

    void open(Authenticator authenticator, TransportListener listener) {
        this.authenticator = authenticator;
        this.listener = new GuardedListener(listener, config.failed());
    }

    TransportConfig config() {
        return config;
    }

    TlsContexts tls() {
        return tls;
    }

    Authenticator authenticator() {
        return Objects.requireNonNull(authenticator, "not open");
    }

    TransportListener listener() {
        return Objects.requireNonNull(listener, "not open");
    }

    Loop loop() {
        return loop;
    }

    /** Runs a task for one connection; see {@link LinkageGuard}. */
    void execute(Runnable task) {
        eventLoop.execute(LinkageGuard.task(task));
    }

    /** Runs a task for one connection after a delay; see {@link LinkageGuard}. */
    Future<?> schedule(Runnable task, long delayMillis) {
        return eventLoop.schedule(LinkageGuard.task(task), delayMillis, TimeUnit.MILLISECONDS);
    }

    /** Runs tasks that send something; see {@link ReadCompleteExecutor}. */
    ReadCompleteExecutor afterRead() {
        return afterRead;
    }

    /** Receives the result of each handshake. */
    HandshakeReporter reports() {
        return reports;
    }

    private void publishReport(HandshakeReport report) {
        handshakeLog.onCompleted(report);
        authenticator().onHandshakeCompleted(report);
    }

    /** The transport closes: logs what was counted but not logged yet. */
    void closeReports() {
        reports.close();
        handshakeLog.close();
    }

    /** Routes packets to connections. */
    ConnectionDemux demux() {
        return demux;
    }

    /** The sockets that packets leave from. */
    AddressSockets sockets() {
        return sockets;
    }

    /** Schedules the keep-alives of the links. */
    KeepAliveScheduler keepAlives() {
        return keepAlives;
    }

    /** The route that a remote address stands for. */
    Optional<Route> route(InetSocketAddress remote) {
        return routes.apply(remote);
    }

    boolean isClosing() {
        return closing;
    }

    void opened(QuicConnection connection) {
        open.add(connection);
        count(connection, 1);
    }

    void linked(QuicConnection connection, QuicLink link) {
        count(connection, -1);
        linked.add(link);
        links = linked.size();
    }

    /** A connection that had not become a link has ended. */
    void closed(QuicConnection connection) {
        if (open.remove(connection)) {
            count(connection, -1);
        }
    }

    /** A link has ended. */
    void closed(QuicConnection connection, QuicLink link) {
        open.remove(connection);
        linked.remove(link);
        links = linked.size();
        if (closing && linked.isEmpty()) {
            onAllClosed.run();
        }
    }

    /** Sends a goodbye on every link, drops what is pending; runs the task, at once or later, when no link is left. */
    void closeAll(CloseReason reason, Runnable task) {
        closing = true;
        onAllClosed = task;
        for (QuicConnection connection : List.copyOf(open)) {
            connection.closeGracefully(reason);
        }
        if (linked.isEmpty()) {
            task.run();
        }
    }

    /** Closes what is left, without a goodbye. */
    void dropAll(CloseReason reason) {
        for (QuicConnection connection : List.copyOf(open)) {
            connection.close(reason, "the transport closes");
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    private void count(QuicConnection connection, int change) {
        pending += change;
        if (!connection.dialled()) {
            pendingInbound += change;
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void frameIgnored() {
        framesIgnored++;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void frameMalformed() {
        framesMalformed++;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void handshakeShed() {
        handshakesShed++;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void preambleDropped() {
        preambleDropped++;
    }

    /** Links have sent more packets, and some of theirs were lost. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void packets(long sent, long lost) {
        packetsSent += sent;
        packetsLost += lost;
    }

    /** How many inbound connections are not authenticated. */
    int pendingInboundCount() {
        return pendingInbound;
    }

    /** Its counters, together with those that other parts of the transport keep. */
    TransportStatistics statistics(long bytesSent, long bytesReceived, int dials, long loopNanos) {
        return new TransportStatistics(
                bytesSent,
                bytesReceived,
                links,
                pending,
                dials,
                framesIgnored,
                framesMalformed,
                handshakesShed,
                preambleDropped,
                packetsSent,
                packetsLost,
                loopNanos);
    }
}
