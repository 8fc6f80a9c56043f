package io.barrel.p2p.test;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.MessagingConfig;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class InternalHandlerTests {

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // their handlers hang
    void nodeAnswersItsOwnMessagesWhileAllHandlerThreadsHang() {
        int threads = MessagingConfig.DEFAULT.handlerThreads();
        Semaphore hanging = new Semaphore(0);
        try (QuicCluster cluster = TestCluster.quic(2)) {
            cluster.awaitConnected();
            BarrelP2p caller = cluster.node(0).p2p();
            TestNode busy = cluster.node(1);
            MessageHandler handler = MessageHandler.consuming(message -> hanging.acquireUninterruptibly());
            busy.p2p().messaging().handle("orders", MessageHandler.unordered(handler));
            for (int i = 0; i < threads; i++) {
                caller.messaging().send(busy.name(), "orders", ByteBuffer.allocate(1));
            }
            cluster.await(() -> hanging.getQueueLength() == threads, AWAIT_TIMEOUT);

            assertThat(caller.neighbours(busy.name(), Duration.ofSeconds(30))).succeedsWithin(AWAIT_TIMEOUT);
        } finally {
            hanging.release(threads);
        }
    }
}
