package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class PortProbeTests {

    @Test
    @Requires(HostFeature.ICMP_PORT_UNREACHABLE)
    void portIsRefusedOnlyWhenItsSocketIsClosed() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        PortProbe probe;
        try (DatagramChannel peer = DatagramChannel.open().bind(new InetSocketAddress(loopback, 0))) {
            probe = Objects.requireNonNull(PortProbe.open(loopback, (InetSocketAddress) peer.getLocalAddress()));
            probe.send();
            peer.receive(ByteBuffer.allocate(1));

            assertThat(probe.isRefused()).isFalse();
        }

        try {
            probe.send();

            await().until(probe::isRefused);
        } finally {
            probe.close();
        }
    }
}
