package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.engine.ChannelGcConfig;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingStatus;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that arrive. */
class MessagingTests extends MessagesTest {

    @Test
    @Tag("long")
    void everyNodeCallsEveryOtherThoughFewAreNeighbours() {
        start(7, builder -> builder.membership(LocalNode.withActive(2)));
        nodes.forEach(node ->
                node.p2p.messaging().handle("name", MessageHandler.replying(message -> bytes(node.name.value()))));
        for (LocalNode from : nodes) {
            for (LocalNode to : nodes) {
                assertThat(text(get(from.p2p.messaging().request(to.name, "name", bytes(""), TIMEOUT))))
                        .isEqualTo(to.name.value());
            }
        }
        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.activePeers()).hasSizeLessThanOrEqualTo(3);
            assertThat(node.p2p.connections()).hasSizeGreaterThanOrEqualTo(6);
            // A handler's place is given back after its reply.
            await().untilAsserted(
                            () -> assertThat(node.p2p.messaging().status()).isEqualTo(new MessagingStatus(0, 0, 10)));
        });
    }

    /** Small messages go together, others alone. */
    @Test
    @Tag("long")
    void messagesOfEachThreadArriveInTheOrderInWhichItSentThem() {
        two();
        int threads = 4;
        int each = 3_000;
        Map<String, List<Integer>> received = new ConcurrentHashMap<>();
        handling().handle("log", message -> {
            String[] words = text(message.payload()).split(" ", 3);
            received.computeIfAbsent(words[0], thread -> new ArrayList<>()).add(Integer.valueOf(words[1]));
            return CompletableFuture.completedFuture(message.payload());
        });
        List<CompletableFuture<Void>> senders = IntStream.range(0, threads)
                .mapToObj(thread -> CompletableFuture.runAsync(() -> {
                    SplittableRandom random = new SplittableRandom(thread);
                    List<CompletionStage<?>> sent = new ArrayList<>();
                    for (int i = 0; i < each; i++) {
                        String text = thread + " " + i + " ";
                        sent.add(
                                switch (random.nextInt(60)) {
                                    case 0 -> request("log", text);
                                    case 1 -> caller().send(there(), "log", bytes(text), Map.of("trace", "1"));
                                    case 2 -> caller().send(there(), "log", bytes(text + "x".repeat(40_000)));
                                    default -> caller().send(there(), "log", bytes(text));
                                });
                    }
                    sent.forEach(MessagesTest::get);
                }))
                .toList();
        senders.forEach(MessagesTest::get);
        List<Integer> inOrder = IntStream.range(0, each).boxed().toList();
        await().untilAsserted(() -> assertThat(received)
                .hasSize(threads)
                .allSatisfy((thread, numbers) -> assertThat(numbers).isEqualTo(inOrder)));
    }

    @Test
    void messagesArriveInTheOrderInWhichTheyWereSent() {
        two();
        List<String> received = new CopyOnWriteArrayList<>();
        List<String> said =
                IntStream.range(0, 3_000).mapToObj(Integer::toString).toList();
        handling().handle("log", MessageHandler.consuming(message -> received.add(text(message.payload()))));
        List<CompletionStage<Void>> sent = said.stream()
                .map(line -> caller().send(there(), "log", bytes(line)))
                .toList();
        sent.forEach(MessagesTest::get);
        await().atMost(AWAIT_TIMEOUT).until(() -> received.size() == said.size());
        assertThat(received).isEqualTo(said);
    }

    @Test
    @Tag("long")
    void requestsOfManyThreadsAreAllAnsweredAndThoseOfEachInOrder() throws InterruptedException {
        two();
        Map<String, List<Integer>> received = new ConcurrentHashMap<>();
        handling().handle("add", MessageHandler.replying(message -> {
            String[] words = text(message.payload()).split(" ", 2);
            received.computeIfAbsent(words[0], key -> new CopyOnWriteArrayList<>())
                    .add(Integer.valueOf(words[1]));
            return bytes("" + (Integer.parseInt(words[1]) + 1));
        }));
        AtomicInteger right = new AtomicInteger();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            String name = "t" + i;
            threads.add(new Thread(() -> {
                for (int number = 0; number < 500; number++) {
                    if (text(get(request("add", name + " " + number))).equals("" + (number + 1))) {
                        right.incrementAndGet();
                    }
                }
            }));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(right).hasValue(16 * 500);
        assertThat(received).hasSize(16);
        assertThat(received.values())
                .allSatisfy(numbers -> assertThat(numbers).hasSize(500).isSorted());
        await().until(() -> caller().status().pending() == 0);
    }

    @Test
    void largestPayloadsGoBothWays() {
        two();
        handling().handle("echo", MessageHandler.replying(message -> message.payload()));
        ByteBuffer largest =
                ByteBuffer.allocate(Messaging.MAX_PAYLOAD).putInt(0, 42).putInt(1 << 19, 43);
        List<CompletionStage<ByteBuffer>> replies = IntStream.range(0, 8)
                .mapToObj(i -> caller().request(there(), "echo", largest, TIMEOUT))
                .toList();
        assertThat(replies).allSatisfy(reply -> assertThat(get(reply)).isEqualTo(largest));
    }

    @Test
    void handlerThatBlocksDelaysItsOwnCallersOnly() {
        two();
        handling().handle("slow", blocking());
        handling().handle("quick", MessageHandler.replying(message -> message.payload()));
        CompletionStage<ByteBuffer> slow = request("slow", "x");
        CompletionStage<ByteBuffer> behind = request("slow", "y");
        for (int i = 0; i < 50; i++) {
            assertThat(text(get(request("quick", "" + i)))).isEqualTo("" + i);
        }
        CompletionStage<ByteBuffer> itself = handling().request(there(), "slow", bytes("z"), TIMEOUT);
        assertThat(List.of(slow, behind, itself))
                .allSatisfy(stage -> assertThat(stage.toCompletableFuture()).isNotDone());
        await().until(() -> handling().status().handling() > 0);
        blocked.countDown();
        assertThat(text(get(slow)) + text(get(behind)) + text(get(itself))).isEqualTo("xyz");
    }

    @Test
    void cancelledRequestIsNotHandledIfItHasNotBegun() {
        two();
        List<String> received = new CopyOnWriteArrayList<>();
        handling().handle("slow", message -> {
            received.add(text(message.payload()));
            blocked.await();
            return CompletableFuture.completedFuture(message.payload());
        });
        CompletionStage<ByteBuffer> first = request("slow", "first");
        CompletionStage<ByteBuffer> second = request("slow", "second");
        CompletionStage<ByteBuffer> third = request("slow", "third");
        await().atMost(AWAIT_TIMEOUT).until(() -> !received.isEmpty());
        second.toCompletableFuture().cancel(true);
        await().atMost(AWAIT_TIMEOUT).until(() -> caller().status().pending() == 2);
        // Behind the word that it was cancelled.
        handling().handle("echo", MessageHandler.replying(message -> message.payload()));
        get(request("echo", "x"));
        get(caller().send(there(), "slow", bytes("fourth")));
        blocked.countDown();
        get(first);
        get(third);
        await().atMost(AWAIT_TIMEOUT).until(() -> received.contains("fourth"));
        assertThat(received).containsExactly("first", "third", "fourth");
    }

    @Test
    void dependentStagesDoNotRunOnTheLoop() {
        two();
        handling().handle("echo", MessageHandler.replying(message -> message.payload()));
        List<String> threads = new CopyOnWriteArrayList<>();
        handling().handle("thread", MessageHandler.replying(message -> {
            threads.add(Thread.currentThread().getName());
            return message.payload();
        }));
        for (int i = 0; i < 20; i++) {
            get(request("echo", "x")
                    .thenAccept(reply -> threads.add(Thread.currentThread().getName())));
        }
        get(request("thread", "x"));
        assertThat(threads).isNotEmpty().allSatisfy(thread -> assertThat(thread).doesNotMatch("barrel-p2p-\\d+"));
    }

    @Test
    @Tag("long")
    void idleChannelIsClosedAndTheNextMessageOpensAnother() {
        start(
                5,
                builder -> builder.membership(LocalNode.withActive(1))
                        .channelGc(new ChannelGcConfig(Duration.ofMillis(200), Duration.ZERO)));
        nodes.forEach(
                node -> node.p2p.messaging().handle("echo", MessageHandler.replying(message -> message.payload())));
        LocalNode from = nodes.get(0);
        for (int round = 0; round < 3; round++) {
            for (LocalNode to : nodes) {
                assertThat(text(get(from.p2p.messaging().request(to.name, "echo", bytes("" + round), TIMEOUT))))
                        .isEqualTo("" + round);
            }
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(from.p2p.connections())
                            .allSatisfy(connection ->
                                    assertThat(connection.active()).isTrue()));
        }
        assertThat(from.events.stream().filter(event -> event.toString().startsWith("MemberDown")))
                .isEmpty();
    }

    @Test
    void addressesAndTimesAreChecked() {
        two();
        Messaging messaging = caller();
        MessageHandler echo = MessageHandler.replying(message -> message.payload());
        assertThatIllegalArgumentException().isThrownBy(() -> messaging.send(there(), "", bytes("x")));
        assertThatIllegalArgumentException().isThrownBy(() -> messaging.send(there(), "x".repeat(256), bytes("x")));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> messaging.request(there(), "x", bytes("x"), Duration.ZERO));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> messaging.request(there(), "x", bytes("x"), Duration.ofMinutes(11)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> messaging.request(there(), "x", bytes("x"), Map.of("k", "v".repeat(5_000)), TIMEOUT));
        assertThatIllegalArgumentException().isThrownBy(() -> messaging.handle("barrel_p2p:x", echo));
        Subscription first = messaging.handle("x", echo);
        assertThatIllegalStateException().isThrownBy(() -> messaging.handle("x", echo));
        first.close();
        messaging.handle("x", echo).close();
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 100_000, Messaging.MAX_PAYLOAD})
    @Tag("long")
    void payloadMayBeChangedAsSoonAsTheCallHasReturned(int size) {
        two();
        List<Integer> handled = new CopyOnWriteArrayList<>();
        nodes.get(1).p2p.messaging().handle("x", MessageHandler.replying(message -> {
            handled.add(message.payload().getInt(size - Integer.BYTES));
            return ByteBuffer.allocate(0);
        }));
        ByteBuffer payload = ByteBuffer.allocate(size);

        caller().send(nodes.get(1).name, "x", payload.putInt(size - Integer.BYTES, 1));
        CompletionStage<ByteBuffer> reply =
                caller().request(nodes.get(1).name, "x", payload.putInt(size - Integer.BYTES, 2), TIMEOUT);
        payload.putInt(size - Integer.BYTES, 3);

        assertThat(reply).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(handled).containsExactly(1, 2);
        assertThat(payload.position()).isZero();
    }

    /** The buffers into which payloads are copied are used again as soon as the messages have arrived. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void payloadThatAHandlerKeepsIsWhatWasSent(boolean toItself) {
        two();
        Messaging sender = toItself ? handling() : caller();
        Queue<ByteBuffer> kept = new ConcurrentLinkedQueue<>();
        handling().handle("keep", MessageHandler.consuming(message -> kept.add(message.payload())));
        SplittableRandom random = new SplittableRandom(1);
        List<ByteBuffer> payloads = new ArrayList<>();
        for (int burst = 0; burst < 20; burst++) {
            List<CompletionStage<Void>> sent = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                byte[] payload = new byte[random.nextInt(random.nextInt(30) == 0 ? 300_000 : 2_000)];
                random.nextBytes(payload);
                payloads.add(ByteBuffer.wrap(payload));
                sent.add(sender.send(there(), "keep", ByteBuffer.wrap(payload)));
            }
            sent.forEach(MessagesTest::get);
        }

        await().atMost(AWAIT_TIMEOUT).until(() -> kept.size() == payloads.size());
        assertThat(List.copyOf(kept)).isEqualTo(payloads);
    }
}
