package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;

import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;

/** For tests of messages between whole nodes over real QUIC on loopback. */
abstract class MessagesTest extends LocalNodesTest {

    static final Duration TIMEOUT = Duration.ofSeconds(20);

    final CountDownLatch blocked = new CountDownLatch(1);

    @AfterEach
    void unblock() {
        blocked.countDown();
    }

    /** Two nodes: the first calls, the second handles. */
    final void two() {
        start(2, UnaryOperator.identity());
    }

    final Messaging caller() {
        return nodes.get(0).p2p.messaging();
    }

    final Messaging handling() {
        return nodes.get(1).p2p.messaging();
    }

    final NodeId there() {
        return nodes.get(1).name;
    }

    static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(AWAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    static MessagingException failure(CompletionStage<?> stage) {
        try {
            get(stage);
        } catch (CompletionException e) {
            if (e.getCause() instanceof MessagingException failure) {
                return failure;
            }
            throw e;
        }
        throw new AssertionError("it did not fail");
    }

    final CompletionStage<ByteBuffer> request(String address, String text) {
        return caller().request(there(), address, bytes(text), TIMEOUT);
    }

    final MessageHandler blocking() {
        return message -> {
            blocked.await();
            return CompletableFuture.completedFuture(message.payload());
        };
    }
}
