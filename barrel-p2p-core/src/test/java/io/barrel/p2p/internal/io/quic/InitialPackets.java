package io.barrel.p2p.internal.io.quic;

import static io.barrel.p2p.internal.io.quic.LoadAttackFixture.eventually;

import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** First packets of genuine QUIC clients, each of a connection of its own. */
final class InitialPackets {

    private static final int TIMEOUT_MILLIS = 20_000;
    private static final int CONNECTION_ID = 6;
    private static final int CONNECTION_ID_LENGTH = 5;

    private final List<byte[]> packets;
    private int next;

    private InitialPackets(List<byte[]> packets) {
        this.packets = packets;
    }

    /** So many clients dial somebody who only listens. */
    static InitialPackets capture(int count) throws IOException {
        List<byte[]> packets = new ArrayList<>();
        Set<String> connections = new HashSet<>();
        try (DatagramSocket unresponsive = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                RawPeer client = new RawPeer(TestCertificate.fresh())) {
            unresponsive.setSoTimeout(TIMEOUT_MILLIS);
            PeerAddress address = new PeerAddress("127.0.0.1", unresponsive.getLocalPort());
            for (int i = 0; i < count; i++) {
                // A dial takes 1 MB of native memory, so a packet that is skipped must not cause another.
                client.dial(address);
                packets.add(eventually()
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> receive(unresponsive), packet -> connections.add(connectionId(packet))));
            }
        }
        return new InitialPackets(packets);
    }

    private static byte[] receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
        socket.receive(packet);
        return Arrays.copyOf(packet.getData(), packet.getLength());
    }

    private static String connectionId(byte[] packet) {
        return HexFormat.of().formatHex(packet, CONNECTION_ID, CONNECTION_ID + packet[CONNECTION_ID_LENGTH]);
    }

    /** The next of them; after the last, the first again. */
    byte[] fresh() {
        return packets.get(next++ % packets.size());
    }
}
