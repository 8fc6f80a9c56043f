package io.barrel.p2p.transport.quic;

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
 * which the codec has accepted a packet gets only a probe, until the peer responds from there. Confined to the loop.
 */
@SuppressWarnings("serial") // never serialized
final class AcceptedPeer extends InetSocketAddress {

    /** Maximum size of a packet to an unvalidated address: less than three times the smallest packet. */
    private static final int MOST = 120;

    /**
     * Minimum size of a packet with a probe (see {@link LinkDatagram}). Smaller ones are pure acknowledgements: they
     * leave first while QUIC may send nothing else.
     */
    private static final int LEAST = 96;

    private static final SecureRandom RANDOM = new SecureRandom();

    private final transient QuicConnection connection;
    private transient InetSocketAddress present;

    /** Of the packet that is being handled. */
    private transient InetSocketAddress sender;

    /** The other address from which a packet came last; null while the codec may see the real senders. */
    private transient @Nullable InetSocketAddress elsewhere;

    /** Packets from that address since the challenge was chosen. */
    private transient int heard;

    /** The challenge that the peer must echo from there; 0 if there is none. */
    private transient long number;

    /** Whether a probe to that address is still to be sent. */
    private transient boolean asking;

    /** A peer that is where its connection began. */
    AcceptedPeer(QuicConnection connection, InetSocketAddress first) {
        super(first.getAddress(), first.getPort());
        this.connection = connection;
        this.present = first;
        this.sender = first;
    }

    /** The current address of the peer. */
    InetSocketAddress present() {
        return present;
    }

    /** Hands a packet of the connection to the codec. */
    void receive(ChannelHandlerContext codec, DatagramPacket packet) {
        sender = packet.sender();
        QuicLink link = connection.link();
        if (!sender.equals(present) && link != null && !link.migration().isKnownToPeer()) {
            // It does not support probes. So the codec sees the real address, and validates a path whose MTU it does
            // not know.
            SmallPackets packets = SmallPackets.of(connection.channel());
            packets.shrink();
            packets.next(0);
            asking = false;
            elsewhere = null;
            present = sender;
        }
        if (sender.equals(present)) {
            present = sender; // The socket that leads there may be another one.
            codec.fireChannelRead(elsewhere == null ? packet : shown(packet));
            return;
        }
        long before = accepted();
        codec.fireChannelRead(shown(packet));
        if (accepted() > before && !sender.equals(present)) {
            appeared();
        }
    }

    private DatagramPacket shown(DatagramPacket packet) {
        return new DatagramPacket(packet.content(), packet.recipient(), this);
    }

    /** How many packets the codec has accepted as authentic and not duplicates. */
    private long accepted() {
        QuicConnectionStats stats = connection.channel().collectStats().getNow();
        return stats == null ? 0 : stats.recv();
    }

    private void appeared() {
        QuicLink link = connection.link();
        if (link == null) {
            // It cannot answer yet, and gets little before it is authenticated.
            elsewhere = sender;
            present = sender;
            return;
        }
        if (number == 0 || !sender.equals(elsewhere)) {
            elsewhere = sender;
            heard = 0;
            do {
                number = RANDOM.nextLong();
            } while (number == 0);
        }
        // Probes may be lost, so they are repeated, with backoff: on a dead path little else should be lost with them.
        if (Integer.bitCount(++heard) == 1) {
            asking = true;
            SmallPackets.of(connection.channel()).next(MOST);
            link.keepAlive().ask(number);
        }
    }

    /** The packet that is being handled contains a probe response. */
    void answered(long answer) {
        QuicLink link = connection.link();
        if (number != 0 && answer == number && sender.equals(elsewhere) && link != null) {
            number = 0;
            present = sender;
            link.migration().proved();
        }
    }

    /** The destination of the codec's next packet, which has that size. */
    InetSocketAddress towards(int size) {
        if (!asking || elsewhere == null || size < LEAST) {
            return present;
        }
        asking = false;
        SmallPackets.of(connection.channel()).next(0);
        return elsewhere;
    }
}
