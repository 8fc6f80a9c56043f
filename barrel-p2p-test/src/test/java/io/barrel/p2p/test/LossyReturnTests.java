package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.test.udp.Direction;
import io.barrel.p2p.test.udp.UdpFaults;
import io.barrel.testsupport.node.PatientNodes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Much is sent one way, and half of the receiver's feedback is lost. */
@Tag("long")
@Tag("extended")
@Tag("real-nodes")
class LossyReturnTests {

    private static final int ADDRESSES = 64;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @AutoClose
    private final QuicCluster cluster = TestCluster.builder(2)
            .configure((node, index) -> PatientNodes.configure(node, TestCluster.COOKIE))
            .quic();

    private final TestNode sender = cluster.node(0);
    private final TestNode receiver = cluster.node(1);

    /** A lost flow-control credit must not make QUIC pause. */
    @Test
    void messagesKeepArriving() {
        for (int i = 0; i < ADDRESSES; i++) {
            receiver.p2p().messaging().handle("sink-" + i, MessageHandler.consuming(message -> {}));
        }
        cluster.awaitConnected();
        UdpFaults half = UdpFaults.NONE.withLoss(0.5);
        cluster.proxy(receiver).faults(Direction.TO_CLIENT, half);
        cluster.proxy(sender).faults(Direction.TO_TARGET, half);

        for (int round = 0; round < 2; round++) {
            assertThat(sendToAll()).succeedsWithin(TIMEOUT);
        }
    }

    private CompletableFuture<?> sendToAll() {
        return CompletableFuture.allOf(IntStream.range(0, ADDRESSES)
                .mapToObj(i -> sender.p2p()
                        .messaging()
                        .request(receiver.name(), "sink-" + i, ByteBuffer.allocate(1 << 20), TIMEOUT)
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    }
}
