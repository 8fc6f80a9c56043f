package io.barrel.p2p.test;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Callbacks of replies that wait for other calls of their node. */
class WaitingCallbackTests {

    /** More than may wait without counting against the limit. */
    private static final int MANY = 1_000;

    @Test
    void callbacksWaitForMapWritesInVirtualTime() {
        try (InMemoryCluster cluster = TestCluster.builder(2).seed(1).inMemory()) {
            ReplicatedMap<String, String> map = map(cluster);

            afterReplies(cluster, 300, i -> join(map.put("key" + i, "value"))).join();

            assertThat(map.size()).isEqualTo(300);
        }
    }

    @Test
    @Tag("long")
    void manyCallbacksWaitForEachKindOfCall() {
        try (QuicCluster cluster = TestCluster.quic(2)) {
            ReplicatedMap<String, String> map = map(cluster);
            Messaging messaging = cluster.node(0).p2p().messaging();

            CompletableFuture<Void> all = afterReplies(cluster, MANY, i -> {
                join(map.put("one" + i, "value"));
                join(map.putAll(Map.of("batch" + i, "value", "pair" + i, "value")));
                join(messaging.send(cluster.node(1).name(), "echo", ByteBuffer.allocate(1)));
                CompletableFuture.allOf(map.put("all" + i, "value").toCompletableFuture())
                        .join();
            });

            assertThat(all).succeedsWithin(AWAIT_TIMEOUT);
            assertThat(map.size()).isEqualTo(4 * MANY);
        }
    }

    private static ReplicatedMap<String, String> map(TestCluster cluster) {
        return cluster.node(0).p2p().maps().map("map", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void join(CompletionStage<Void> stage) {
        stage.toCompletableFuture().join();
    }

    /** The replies are held back until all callbacks are chained, so that none runs on this thread. */
    private static CompletableFuture<Void> afterReplies(TestCluster cluster, int count, IntConsumer callback) {
        cluster.awaitConnected();
        CompletableFuture<Void> chained = new CompletableFuture<>();
        MessageHandler echo = message -> chained.thenApply(done -> ByteBuffer.allocate(0));
        cluster.node(1).p2p().messaging().handle("echo", echo);
        Messaging messaging = cluster.node(0).p2p().messaging();
        CompletionStage<Void> all = IntStream.range(0, count)
                .mapToObj(i -> messaging
                        .request(cluster.node(1).name(), "echo", ByteBuffer.allocate(1), AWAIT_TIMEOUT)
                        .thenRun(() -> callback.accept(i)))
                .reduce((first, second) -> first.runAfterBoth(second, () -> {}))
                .orElseThrow();
        chained.complete(null);
        return all.toCompletableFuture();
    }
}
