package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Handlers that take the messages of one sender in any order, over real QUIC on loopback. */
class UnorderedHandlersTests extends LocalNodesTest {

    private static final int CALLS = 40;

    private List<CompletionStage<ByteBuffer>> call(NodeId to, int calls) {
        List<CompletionStage<ByteBuffer>> replies = new ArrayList<>();
        for (int i = 0; i < calls; i++) {
            ByteBuffer payload = ByteBuffer.allocate(4).putInt(0, i);
            replies.add(nodes.get(0).p2p.messaging().request(to, "meet", payload, AWAIT_TIMEOUT));
        }
        return replies;
    }

    /** Each handler returns only when all have begun: one after the other they never would. */
    private static MessageHandler meeting(CountDownLatch together) {
        return MessageHandler.unordered(message -> {
            together.countDown();
            together.await();
            return CompletableFuture.completedFuture(message.payload());
        });
    }

    @Test
    void messagesOfOneSenderAreHandledAtTheSameTime() {
        start(2, UnaryOperator.identity());
        nodes.get(1).p2p.messaging().handle("meet", meeting(new CountDownLatch(CALLS)));

        List<CompletionStage<ByteBuffer>> replies = call(nodes.get(1).name, CALLS);

        for (int i = 0; i < CALLS; i++) {
            assertThat(replies.get(i))
                    .succeedsWithin(AWAIT_TIMEOUT)
                    .isEqualTo(ByteBuffer.allocate(4).putInt(0, i));
        }
    }

    @Test
    void messagesThatCameTogetherAreHandledAtTheSameTime() {
        start(2, UnaryOperator.identity());
        NodeId other = nodes.get(1).name;
        CountDownLatch together = new CountDownLatch(CALLS);
        nodes.get(1).p2p.messaging().handle("meet", meeting(together));

        Messaging caller = nodes.get(0).p2p.messaging();
        List<CompletionStage<Void>> sent = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            sent.add(caller.send(other, "meet", ByteBuffer.allocate(1)));
        }

        sent.forEach(message -> assertThat(message).succeedsWithin(AWAIT_TIMEOUT));
        await().atMost(AWAIT_TIMEOUT).until(() -> together.getCount() == 0);
    }

    @Test
    void asManyRunAsThereAreThreads() {
        start(
                2,
                builder -> builder.messaging(
                        MessagingConfig.builder().handlerThreads(3).build()));
        Messaging handling = nodes.get(1).p2p.messaging();
        CountDownLatch three = new CountDownLatch(3);
        CountDownLatch four = new CountDownLatch(4);
        handling.handle("meet", MessageHandler.unordered(message -> {
            four.countDown();
            three.countDown();
            three.await();
            long missing = four.getCount();
            return CompletableFuture.completedFuture(ByteBuffer.allocate(8).putLong(0, missing));
        }));

        List<CompletionStage<ByteBuffer>> replies = call(nodes.get(1).name, 3);

        replies.forEach(reply -> assertThat(reply)
                .succeedsWithin(AWAIT_TIMEOUT)
                .satisfies(missing -> assertThat(missing.getLong(0)).isEqualTo(1)));
    }

    /** They wait for handlers that need a thread of the same node. */
    @Test
    void handlersThatCallTheLocalNodeGetExtraThreads() {
        start(
                2,
                builder -> builder.messaging(
                        MessagingConfig.builder().handlerThreads(2).build()));
        NodeId other = nodes.get(1).name;
        Messaging handling = nodes.get(1).p2p.messaging();
        handling.handle(
                "end", MessageHandler.unordered(message -> CompletableFuture.completedFuture(message.payload())));
        handling.handle(
                "meet",
                MessageHandler.unordered(message -> CompletableFuture.completedFuture(
                        handling.request(other, "end", message.payload(), AWAIT_TIMEOUT)
                                .toCompletableFuture()
                                .get())));

        call(other, CALLS).forEach(reply -> assertThat(reply).succeedsWithin(AWAIT_TIMEOUT));
    }
}
