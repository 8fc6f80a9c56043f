package io.barrel.p2p.internal.io.quic;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.DatagramPacket;
import io.netty.incubator.codec.quic.QuicConnectionStats;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;

/**
 * A stable address for the peer of an inbound connection. The codec sees it as the sender of every packet, so it
 * never notices a migration. On a second path it would send much before the address is validated, not know the path
 * MTU, and retransmit what was in flight on the first path only a few packets at a time.
 *
 * <p>An observer could replay the peer's packets from another address (RFC 9000, section 9.3). So a new address from
 * which the codec has accepted a packet gets only probes and acknowledgements, until the peer responds from there.
 * Confined to the loop.
 */
@SuppressWarnings("serial") // never serialized
final class InboundPeerAddress extends InetSocketAddress {

    /** Maximum size of a packet to an unvalidated address: less than three times the smallest packet. */
    private static final int MAX_UNVALIDATED_BYTES = 120;

    /**
     * Minimum size of a packet with a probe (see {@link LinkDatagram}). Smaller ones are pure acknowledgements: they
     * leave first while QUIC may send nothing else.
     */
    private static final int MIN_PROBE_BYTES = 96;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final transient QuicConnection connection;
    private transient InetSocketAddress current;

    /** The sender of the packet that is being handled. */
    private transient InetSocketAddress sender;

    /** The other address from which a packet came last; null while the codec may see the real senders. */
    private transient @Nullable InetSocketAddress candidate;

    /** Packets from that address since the challenge was chosen. */
    private transient int candidatePackets;

    /** The challenge that the peer must echo from there; 0 if there is none. */
    private transient long challenge;

    /** Whether a probe to that address is still to be sent. */
    private transient boolean probePending;

    /** The unvalidated address that gets a copy of the next acknowledgement, if any. */
    private transient @Nullable InetSocketAddress awaitingAck;

    /** A peer that is where its connection began. */
    InboundPeerAddress(QuicConnection connection, InetSocketAddress first) {
        super(first.getAddress(), first.getPort());
        this.connection = connection;
        this.current = first;
        this.sender = first;
    }

    /** The current address of the peer. */
    InetSocketAddress current() {
        return current;
    }

    /** Hands a packet of the connection to the codec. */
    void receive(ChannelHandlerContext codec, DatagramPacket packet) {
        sender = packet.sender();
        if (sender.equals(current)) {
            current = sender; // An equal address may be bound to another local socket.
            codec.fireChannelRead(candidate == null ? packet : withStableSender(packet));
            return;
        }
        long before = acceptedPackets();
        codec.fireChannelRead(withStableSender(packet));
        if (acceptedPackets() > before && !sender.equals(current)) {
            onNewAddress();
        }
    }

    private DatagramPacket withStableSender(DatagramPacket packet) {
        return new DatagramPacket(packet.content(), packet.recipient(), this);
    }

    /** How many packets the codec has accepted as authentic and not duplicates. */
    private long acceptedPackets() {
        QuicConnectionStats stats = connection.channel().collectStats().getNow();
        return stats == null ? 0 : stats.recv();
    }

    private void onNewAddress() {
        QuicLink link = connection.link();
        if (link == null) {
            // The peer cannot answer a probe yet, and gets little data before it is authenticated.
            candidate = sender;
            current = sender;
            return;
        }
        if (challenge == 0 || !sender.equals(candidate)) {
            candidate = sender;
            candidatePackets = 0;
            do {
                challenge = RANDOM.nextLong();
            } while (challenge == 0);
        }
        // Probes may be lost, so they are repeated, with backoff: on a dead path little else should be lost with them.
        if (Integer.bitCount(++candidatePackets) == 1) {
            probePending = true;
            PacketSizeLimiter.of(connection.channel()).limitNext(MAX_UNVALIDATED_BYTES);
            link.keepAlive().probe(challenge);
        }
    }

    /**
     * The packet that is being handled contains a probe, so the peer is stalled. If this end's congestion window is
     * full too, the challenge waits for a probe timeout, which backs off beyond the idle timeout. An acknowledgement
     * does not wait, and lets both ends detect their losses. It is smaller than the probe.
     */
    void onProbe() {
        awaitingAck = sender.equals(current) ? null : sender;
    }

    /** The packet that is being handled contains a probe response. */
    void onProbeResponse(long response) {
        QuicLink link = connection.link();
        if (challenge != 0 && response == challenge && sender.equals(candidate) && link != null) {
            challenge = 0;
            current = sender;
            link.migration().onValidated();
        }
    }

    /** Where a copy of the codec's next packet goes, which has that size; null if nowhere. */
    @Nullable
    InetSocketAddress copyDestination(int size) {
        if (size >= MIN_PROBE_BYTES) {
            return null;
        }
        InetSocketAddress destination = awaitingAck;
        awaitingAck = null;
        return destination;
    }

    /** The destination of the codec's next packet, which has that size. */
    InetSocketAddress destination(int size) {
        if (!probePending || candidate == null || size < MIN_PROBE_BYTES) {
            return current;
        }
        probePending = false;
        PacketSizeLimiter.of(connection.channel()).limitNext(0);
        return candidate;
    }
}
