package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.ClosedPortDetector;
import io.barrel.p2p.internal.io.link.IdleDetector;
import io.barrel.p2p.internal.io.link.LastReceived;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.StallDetector;
import io.barrel.p2p.transport.LinkStatistics;
import io.barrel.p2p.wire.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.incubator.codec.quic.QuicChannel;
import io.netty.incubator.codec.quic.QuicConnectionPathStats;
import io.netty.incubator.codec.quic.QuicConnectionStats;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors a link: each quarter of the idle timeout it sends a keep-alive if nothing was received since the last
 * tick, and closes the link when nothing comes back. While frames are in flight it checks for stalls, on unwatched
 * links too. Ends a watched link at once if the peer's port is closed. Also keeps the link's statistics.
 *
 * <p>It is confined to the loop, except for {@link #statistics}: any thread reads the volatile counts, and an atomic
 * flag keeps it from queuing more than one refresh.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class KeepAlive {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.transport.quic.KeepAlive");

    private final QuicConnection connection;
    private final QuicChannel channel;
    private final NodeId peer;
    private final Duration idleTimeout;
    private final BooleanSupplier hasPending;
    private final Instant since = Instant.now();

    private final LastReceived lastReceived = new LastReceived(now());
    private final StallDetector stallDetector;
    private final ClosedPortDetector closedPort;

    private @Nullable IdleDetector idleDetector;
    private final Runnable check = this::tick;
    private KeepAliveScheduler.@Nullable Group group;
    private long deliveredBytes;
    private long retransmitted;

    private long packetsSent;
    private long packetsLost;
    private final AtomicBoolean sampleDue = new AtomicBoolean();
    private volatile long rttNanos;
    private volatile long bytesSent;
    private volatile long bytesReceived;
    private volatile long framesSent;
    private volatile long framesReceived;

    /**
     * For a new link.
     *
     * @param hasPending whether frames wait that QUIC has not taken
     */
    KeepAlive(QuicConnection connection, NodeId peer, Duration idleTimeout, BooleanSupplier hasPending) {
        this.peer = peer;
        this.connection = connection;
        this.channel = connection.channel();
        this.idleTimeout = idleTimeout;
        this.hasPending = hasPending;
        this.stallDetector = new StallDetector(idleTimeout.toMillis(), this::minIdleMillis);
        this.closedPort = new ClosedPortDetector(connection.connections().loop(), new PortOwner());
    }

    /** Starts or stops watching. */
    void watch(boolean on) {
        if (!on || connection.hasEnded()) {
            idleDetector = null;
            closedPort.stop();
        } else if (idleDetector == null) {
            idleDetector = new IdleDetector(idleTimeout.toMillis(), this::minIdleMillis, now(), sample());
            closedPort.start();
            ping();
            cancel();
            schedule();
        }
    }

    void close() {
        idleDetector = null;
        closedPort.stop();
        cancel();
        QuicConnectionStats last = channel.collectStats().getNow();
        if (last != null) {
            count(last);
        }
    }

    /** See {@link io.barrel.p2p.internal.io.link.Link#openProbe}. */
    ClosedPortDetector.@Nullable Probe openProbe() {
        return closedPort.openLateProbe();
    }

    /** When the link came up. */
    Instant since() {
        return since;
    }

    private void cancel() {
        if (group != null) {
            group.deregister(check);
            group = null;
        }
    }

    private void schedule() {
        if (group == null && !connection.hasEnded()) {
            group = connection.connections().keepAlives().register(check);
        }
    }

    private void tick() {
        if (connection.hasEnded()) {
            return;
        }
        long received = sample();
        if (idleDetector != null && idleDetector.tick(now(), received)) {
            closedPort.onIdleTimeout();
            connection.lost("no keep-alive was answered for " + idleTimeout);
            return;
        }
        boolean shouldProbe = stallDetector.isActive()
                && apply(stallDetector.tick(now(), retransmitted, received, hasPending.getAsBoolean()));
        if (connection.hasEnded()) {
            return;
        }
        if (shouldProbe) {
            closedPort.onSending();
            probe(0);
        } else if (idleDetector != null && idleDetector.isSilent()) {
            ping();
        }
        if (idleDetector == null && !stallDetector.isActive()) {
            cancel();
        }
    }

    /** Applies an action of the stall detector; returns whether to probe the peer. */
    private boolean apply(StallDetector.Action action) {
        if (action == StallDetector.Action.SHRINK) {
            log.atDebug()
                    .addKeyValue("peer", peer)
                    .log("Frames do not get through; datagrams have {} bytes from now on", PathMtu.UNPROBED);
            PacketSizeLimiter.of(channel).shrink();
            sendDatagram(LinkDatagram.SHRINK, 0);
        } else if (action == StallDetector.Action.REPLACE) {
            log.atWarn()
                    .addKeyValue("peer", peer)
                    .log(
                            "Small packets reach {}, frames do not; the link is replaced. The path to it must carry"
                                    + " an MTU of 1,280 bytes: check tunnels and firewalls. A node that is short of CPU"
                                    + " can also drop packets",
                            peer);
            connection.lost("small packets arrive, frames do not");
        } else if (action == StallDetector.Action.UNBLOCK) {
            log.atInfo()
                    .addKeyValue("peer", peer)
                    .log("QUIC accepts no more frames for {}, although the peer answers; the link is replaced", peer);
            connection.lost("QUIC accepts no more frames");
        }
        return action == StallDetector.Action.PROBE;
    }

    /** Sends a probe with that number. */
    void probe(long number) {
        sendDatagram(LinkDatagram.PROBE, number);
    }

    /** A DATAGRAM of the peer. */
    void onDatagram(ByteBuf content) {
        lastReceived.onReceived(now());
        LinkDatagram datagram = LinkDatagram.decode(content);
        if (datagram.kind() == LinkDatagram.PROBE) {
            connection.onProbe();
            QuicLink link = connection.link();
            // Echoing a challenge proves that this node can be reached at its new port.
            if (datagram.number() == 0 || link == null || !link.migration().isUnconfirmed()) {
                sendDatagram(LinkDatagram.PROBE_RESPONSE, datagram.number());
            }
        } else if (datagram.kind() == LinkDatagram.PROBE_RESPONSE) {
            stallDetector.onProbeResponse(datagram.deliveredBytes());
            connection.onProbeResponse(datagram.number());
        } else if (datagram.kind() == LinkDatagram.SHRINK) {
            PacketSizeLimiter.of(channel).shrink();
        }
    }

    /** Sends a keep-alive, which the peer acknowledges, and which shows it where packets come from now. */
    void ping() {
        closedPort.onSending();
        sendDatagram(LinkDatagram.KEEP_ALIVE, 0);
    }

    private void sendDatagram(int kind, long number) {
        channel.writeAndFlush(new LinkDatagram(kind, number, deliveredBytes).encode(channel.alloc()));
        connection.connections().afterRead().flush();
    }

    /** Bytes of frames have arrived. */
    void onBytesReceived(int bytes) {
        deliveredBytes += bytes;
    }

    private long minIdleMillis() {
        return connection.connections().listener().minIdleMillis();
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /**
     * Refreshes the statistics; returns the count of received packets. On the loop, where the codec responds
     * synchronously.
     */
    private long sample() {
        QuicConnectionPathStats path = channel.collectPathStats(0).getNow();
        if (path != null) {
            rttNanos = path.rtt();
        }
        return sampleCounts();
    }

    private long sampleCounts() {
        QuicConnectionStats stats = channel.collectStats().getNow();
        if (stats == null) {
            return 0;
        }
        bytesSent = stats.sentBytes();
        bytesReceived = stats.recvBytes();
        retransmitted = stats.retrans();
        count(stats);
        lastReceived.onPacketCount(stats.recv(), now());
        return stats.recv();
    }

    /** Adds the packets since the last count to those of all links. */
    private void count(QuicConnectionStats stats) {
        connection.connections().packets(stats.sent() - packetsSent, stats.lost() - packetsLost);
        packetsSent = stats.sent();
        packetsLost = stats.lost();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void onFrameSent() {
        framesSent++;
        stallDetector.onFrameSent();
        closedPort.onSending();
        schedule();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void onFrameReceived() {
        framesReceived++;
        lastReceived.onReceived(now());
    }

    /** See {@link io.barrel.p2p.internal.io.link.Link#silenceMillis}. */
    long silenceMillis() {
        sampleIfOpen();
        return lastReceived.silenceMillis(now());
    }

    /** Any thread. On the loop the statistics are current; elsewhere they are those of the last tick or call. */
    LinkStatistics statistics() {
        if (channel.eventLoop().inEventLoop()) {
            sampleIfOpen();
        } else if (sampleDue.compareAndSet(false, true)) {
            Tasks.executeOrDrop(connection.connections()::execute, () -> {
                sampleDue.set(false);
                sampleIfOpen();
            });
        }
        return new LinkStatistics(since, rttNanos, bytesSent, bytesReceived, framesSent, framesReceived);
    }

    void sampleIfOpen() {
        if (!connection.hasEnded()) {
            sample();
        }
    }

    /** Connects the detector of a closed port with this link. */
    private final class PortOwner implements ClosedPortDetector.Owner {

        @Override
        public long packetsReceived() {
            return connection.hasEnded() ? 0 : sampleCounts();
        }

        @Override
        public long rttNanos() {
            return rttNanos;
        }

        @Override
        public void sendKeepAlive() {
            sendDatagram(LinkDatagram.KEEP_ALIVE, 0);
        }

        @Override
        public ClosedPortDetector.@Nullable Probe openProbe() {
            return connection.openProbe(false);
        }

        @Override
        public ClosedPortDetector.@Nullable Probe openLinkFlowProbe() {
            return connection.openProbe(true);
        }

        @Override
        public void onPortClosed() {
            connection.end(
                    new LinkEnd(LinkEnd.By.HOST, CloseReason.NONE), CloseReason.NONE, "the peer's port is closed");
        }
    }
}
