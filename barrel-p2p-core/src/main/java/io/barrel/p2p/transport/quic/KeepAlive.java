package io.barrel.p2p.transport.quic;

import io.barrel.p2p.transport.Hearing;
import io.barrel.p2p.transport.LinkStatistics;
import io.barrel.p2p.transport.Liveness;
import io.barrel.p2p.transport.Passage;
import io.barrel.p2p.wire.NodeId;
import io.netty.buffer.ByteBuf;
import io.netty.incubator.codec.quic.QuicChannel;
import io.netty.incubator.codec.quic.QuicConnectionPathStats;
import io.netty.incubator.codec.quic.QuicConnectionStats;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors a link: each quarter of the idle timeout it sends a keep-alive if nothing was received since the last
 * tick, and closes the link when nothing comes back. While frames are in flight it checks for stalls, on unwatched
 * links too. Also keeps the link's statistics.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what fails shows in the events of its channel
final class KeepAlive {

    private static final Logger log = LoggerFactory.getLogger(KeepAlive.class);

    private final QuicConnection connection;
    private final QuicChannel channel;
    private final NodeId peer;
    private final Duration idleTimeout;
    private final BooleanSupplier waits;
    private final Instant since = Instant.now();

    private final Hearing hearing = new Hearing(now());
    private final Passage passage;

    private @Nullable Liveness liveness;
    private final Runnable check = this::tick;
    private KeepAliveTurns.@Nullable Turn turn;
    private long arrived;
    private long repeated;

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
     * @param waits whether frames wait that QUIC has not taken
     */
    KeepAlive(QuicConnection connection, NodeId peer, Duration idleTimeout, BooleanSupplier waits) {
        this.peer = peer;
        this.connection = connection;
        this.channel = connection.channel();
        this.idleTimeout = idleTimeout;
        this.waits = waits;
        this.passage = new Passage(idleTimeout.toMillis());
    }

    /** Starts or stops watching. */
    void watch(boolean on) {
        if (!on || connection.hasEnded()) {
            liveness = null;
        } else if (liveness == null) {
            liveness = new Liveness(idleTimeout.toMillis(), now(), sample());
            say(LinkDatagram.ALIVE, 0);
            cancel();
            schedule();
        }
    }

    void close() {
        liveness = null;
        cancel();
        QuicConnectionStats last = channel.collectStats().getNow();
        if (last != null) {
            count(last);
        }
    }

    /** When the link came up. */
    Instant since() {
        return since;
    }

    private void cancel() {
        if (turn != null) {
            turn.leave(check);
            turn = null;
        }
    }

    private void schedule() {
        if (turn == null && !connection.hasEnded()) {
            turn = connection.connections().turns().join(check);
        }
    }

    private void tick() {
        if (connection.hasEnded()) {
            return;
        }
        long received = sample();
        if (liveness != null && liveness.tick(now(), received)) {
            connection.lost("no keep-alive was answered for " + idleTimeout);
            return;
        }
        boolean asks = passage.isOpen() && follow(passage.tick(now(), repeated, received, waits.getAsBoolean()));
        if (connection.hasEnded()) {
            return;
        }
        if (asks) {
            ask(0);
        } else if (liveness != null && liveness.isSilent()) {
            say(LinkDatagram.ALIVE, 0);
        }
        if (liveness == null && !passage.isOpen()) {
            cancel();
        }
    }

    /** Applies an action of the stall detector; returns whether to probe the peer. */
    private boolean follow(Passage.Advice advice) {
        if (advice == Passage.Advice.SHRINK) {
            log.atDebug()
                    .addKeyValue("peer", peer)
                    .log("Frames do not get through; datagrams have {} bytes from now on", PathSize.UNPROBED);
            SmallPackets.of(channel).shrink();
            say(LinkDatagram.NARROW, 0);
        } else if (advice == Passage.Advice.REPLACE) {
            log.atWarn()
                    .addKeyValue("peer", peer)
                    .log(
                            "Small packets reach {}, frames do not; the link is replaced. The path to it must carry an"
                                    + " MTU of 1,280 bytes",
                            peer);
            connection.lost("small packets arrive, frames do not");
        } else if (advice == Passage.Advice.UNBLOCK) {
            log.atInfo()
                    .addKeyValue("peer", peer)
                    .log("QUIC takes no more frames for {}, which answers; the link is replaced", peer);
            connection.lost("QUIC takes no more frames");
        }
        return advice == Passage.Advice.ASK;
    }

    /** Sends a probe with that number. */
    void ask(long number) {
        say(LinkDatagram.QUESTION, number);
    }

    /** A DATAGRAM of the peer. */
    void heard(ByteBuf content) {
        hearing.heard(now());
        LinkDatagram datagram = LinkDatagram.decode(content);
        if (datagram.kind() == LinkDatagram.QUESTION) {
            QuicLink link = connection.link();
            // Echoing a challenge proves that this node can be reached at its new port.
            if (datagram.number() == 0 || link == null || !link.migration().isUnheard()) {
                say(LinkDatagram.ANSWER, datagram.number());
            }
        } else if (datagram.kind() == LinkDatagram.ANSWER) {
            passage.answered(datagram.arrived());
            connection.answered(datagram.number());
        } else if (datagram.kind() == LinkDatagram.NARROW) {
            SmallPackets.of(channel).shrink();
        }
    }

    /** Lets the peer know where packets come from now, even if nothing else is to be sent. */
    void ping() {
        say(LinkDatagram.ALIVE, 0);
    }

    private void say(int kind, long number) {
        channel.writeAndFlush(new LinkDatagram(kind, number, arrived).encode(channel.alloc()));
    }

    /** Bytes of frames have arrived. */
    void arrived(int bytes) {
        arrived += bytes;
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
        QuicConnectionStats stats = channel.collectStats().getNow();
        if (stats == null) {
            return 0;
        }
        bytesSent = stats.sentBytes();
        bytesReceived = stats.recvBytes();
        repeated = stats.retrans();
        count(stats);
        hearing.count(stats.recv(), now());
        return stats.recv();
    }

    /** Adds the packets since the last count to those of all links. */
    private void count(QuicConnectionStats stats) {
        connection.connections().packets(stats.sent() - packetsSent, stats.lost() - packetsLost);
        packetsSent = stats.sent();
        packetsLost = stats.lost();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void frameSent() {
        framesSent++;
        passage.sent();
        schedule();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // written on the loop only
    void frameReceived() {
        framesReceived++;
        hearing.heard(now());
    }

    /** See {@link io.barrel.p2p.transport.Link#silence}. */
    long silence() {
        sampleIfOpen();
        return hearing.silence(now());
    }

    /** Any thread. On the loop the statistics are current; elsewhere they are those of the last tick or call. */
    LinkStatistics statistics() {
        if (channel.eventLoop().inEventLoop()) {
            sampleIfOpen();
        } else if (sampleDue.compareAndSet(false, true)) {
            try {
                connection.connections().execute(() -> {
                    sampleDue.set(false);
                    sampleIfOpen();
                });
            } catch (RejectedExecutionException e) {
                // The transport is closed; the last statistics are returned.
                return figures();
            }
        }
        return figures();
    }

    private void sampleIfOpen() {
        if (!connection.hasEnded()) {
            sample();
        }
    }

    private LinkStatistics figures() {
        return new LinkStatistics(since, rttNanos, bytesSent, bytesReceived, framesSent, framesReceived);
    }
}
