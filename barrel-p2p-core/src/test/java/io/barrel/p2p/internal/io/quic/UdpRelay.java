package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Carries datagrams between one client and one server and drops those a rule names. As a firewall or NAT would, it lets
 * in only what comes from the very address of the server.
 */
public final class UdpRelay implements AutoCloseable {

    /** Which datagrams are lost. */
    public interface Loss {
        boolean drops(boolean toServer, int number, byte[] datagram);
    }

    private final DatagramSocket front = socket();
    private final SocketAddress server;
    private volatile DatagramSocket back;
    private final AtomicInteger forwarded = new AtomicInteger();
    private volatile Loss loss;
    private volatile @Nullable SocketAddress client;

    /** A relay to that server; the rule is asked with numbers from 0, counted over both directions. */
    public UdpRelay(PeerAddress server, Loss loss) {
        this.server = new InetSocketAddress(server.host(), server.port());
        this.back = connected();
        this.loss = loss;
        start("relay-to-server", this::toServer);
        start("relay-to-client", this::toClient);
    }

    public PeerAddress address() {
        return new PeerAddress("127.0.0.1", front.getLocalPort());
    }

    /** From now on nothing passes. */
    void cut() {
        loss = (toServer, number, datagram) -> true;
    }

    /** The server sees another port of the client from now on. */
    void rebind() {
        DatagramSocket before = back;
        back = connected();
        before.close();
    }

    private void toServer() throws IOException {
        DatagramPacket packet = packet();
        front.receive(packet);
        client = packet.getSocketAddress();
        if (!drops(true, packet)) {
            packet.setSocketAddress(server);
            back.send(packet);
        }
    }

    private void toClient() throws IOException {
        DatagramPacket packet = packet();
        back.receive(packet);
        SocketAddress to = client;
        if (to != null && !drops(false, packet)) {
            packet.setSocketAddress(to);
            front.send(packet);
        }
    }

    private boolean drops(boolean toServer, DatagramPacket packet) {
        return loss.drops(toServer, forwarded.getAndIncrement(), Arrays.copyOf(packet.getData(), packet.getLength()));
    }

    private static DatagramPacket packet() {
        return new DatagramPacket(new byte[65_536], 65_536);
    }

    private static DatagramSocket socket() {
        try {
            return new DatagramSocket(0, InetAddress.getLoopbackAddress());
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    private DatagramSocket connected() {
        DatagramSocket socket = socket();
        try {
            socket.connect(server);
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
        return socket;
    }

    private interface Step {
        void run() throws IOException;
    }

    private void start(String name, Step step) {
        Thread thread = new Thread(
                () -> {
                    while (!front.isClosed()) {
                        try {
                            step.run();
                        } catch (IOException e) {
                            // Closed: the loop's condition ends it.
                            Thread.onSpinWait();
                        }
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        front.close();
        back.close();
    }
}
