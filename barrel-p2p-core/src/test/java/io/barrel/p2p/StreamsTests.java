package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.engine.MemoryConfig;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.stream.StreamHandler;
import io.barrel.p2p.stream.StreamOptions;
import io.barrel.p2p.stream.StreamStatus;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // the tests check what arrives
class StreamsTests extends LocalNodesTest {

    private static final int LARGE = 20 << 20;

    private static <T> T get(CompletionStage<T> stage) {
        assertThat(stage.toCompletableFuture()).succeedsWithin(AWAIT_TIMEOUT);
        return stage.toCompletableFuture().join();
    }

    private static StreamFailure failure(CompletionStage<?> stage) {
        ExecutionException failed = catchThrowableOfType(
                ExecutionException.class, () -> stage.toCompletableFuture().get());
        assertThat(failed).hasCauseInstanceOf(StreamException.class);
        return ((StreamException) Objects.requireNonNull(failed.getCause())).failure();
    }

    private static void echo(PeerStream stream) throws IOException {
        stream.input().transferTo(stream.output());
        stream.output().close();
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    /** The checksum of everything that comes. */
    private static long sum(InputStream in) throws IOException {
        CRC32C sum = new CRC32C();
        byte[] buffer = new byte[10_000];
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            sum.update(buffer, 0, read);
        }
        return sum.getValue();
    }

    private LocalNode a() {
        return nodes.get(0);
    }

    private LocalNode b() {
        return nodes.get(1);
    }

    private void startPair() {
        start(2, UnaryOperator.identity());
    }

    private PeerStream open(String tag) {
        return get(a().p2p.streams().open(b().name, tag));
    }

    @Test
    void applicationsSendInBothDirections() throws IOException {
        startPair();
        CompletableFuture<PeerStream> seen = new CompletableFuture<>();
        b().p2p.streams().accept("talk", stream -> {
            seen.complete(stream);
            echo(stream);
        });
        StreamOptions options =
                StreamOptions.builder().context(Map.of("trace", "7")).build();

        try (PeerStream stream = get(a().p2p.streams().open(b().name, "talk", options))) {
            stream.output().write("hello".getBytes(UTF_8));
            assertThat(stream.input().readNBytes(5)).isEqualTo("hello".getBytes(UTF_8));
            stream.output().write("again".getBytes(UTF_8));
            stream.output().close();
            assertThat(stream.input().readAllBytes()).isEqualTo("again".getBytes(UTF_8));
            assertThat(stream.input().read()).isEqualTo(-1);
            get(stream.finish());
            assertThat(stream.written()).isEqualTo(10);
            assertThat(stream.confirmed()).isEqualTo(10);
            assertThat(stream.arrived()).isEqualTo(10);
        }
        assertThat(seen.join().node()).isEqualTo(a().name);
        assertThat(seen.join().tag()).isEqualTo("talk");
        assertThat(seen.join().context()).containsEntry("trace", "7");
    }

    @Test
    void blockingCallsGoOnWhileCallbacksOccupyAllThreadsForReplies() throws Exception {
        startPair();
        CompletableFuture<Long> received = new CompletableFuture<>();
        CountDownLatch occupied = new CountDownLatch(4);
        CompletableFuture<Void> finished = new CompletableFuture<>();
        b().p2p.streams().accept("upload", stream -> {
            received.complete(sum(stream.input()));
            stream.output().write(7);
        });
        byte[] content = random(8 << 20);

        try (PeerStream stream = open("upload")) {
            for (long free = occupied.getCount(); free > 0; free--) {
                blockInCallback(occupied, finished);
            }
            FutureTask<Integer> upload = new FutureTask<>(() -> {
                for (int at = 0; at < content.length; at += 8_192) {
                    stream.output().write(content, at, 8_192);
                }
                stream.output().close();
                // Without a thread that waits for it, the answer is passed to the threads for replies.
                return ForkJoinPool.commonPool()
                        .submit(() -> stream.input().read())
                        .get();
            });
            new Thread(upload).start();

            assertThat(upload).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(7);
            assertThat(get(received)).isEqualTo(sum(new ByteArrayInputStream(content)));
        } finally {
            finished.complete(null);
        }
    }

    /** Returns when one more callback of a request blocks. */
    private void blockInCallback(CountDownLatch occupied, CompletableFuture<Void> until) {
        long free = occupied.getCount();
        CompletableFuture<ByteBuffer> reply = new CompletableFuture<>();
        b().p2p.messaging().handle("late" + free, message -> reply);
        a().p2p
                .messaging()
                .request(b().name, "late" + free, ByteBuffer.allocate(1), AWAIT_TIMEOUT)
                .thenRun(() -> {
                    occupied.countDown();
                    until.join();
                });
        reply.complete(ByteBuffer.allocate(0));
        await().atMost(AWAIT_TIMEOUT).until(() -> occupied.getCount() < free);
    }

    @Test
    void nodeOpensAStreamToItself() throws IOException {
        startPair();
        a().p2p.streams().accept("self", StreamsTests::echo);
        byte[] content = random(3 << 20);

        try (PeerStream stream = get(a().p2p.streams().open(a().name, "self"))) {
            CompletionStage<Void> written =
                    stream.write(ByteBuffer.wrap(content)).thenCompose(done -> stream.finish());
            assertThat(stream.input().readAllBytes()).isEqualTo(content);
            get(written);
        }
    }

    @Test
    void largeContentSurvivesLinksThatAreReplaced() throws IOException {
        startPair();
        CompletableFuture<Long> received = new CompletableFuture<>();
        b().p2p.streams().accept("large", stream -> received.complete(sum(stream.input())));
        byte[] content = random(LARGE);

        try (PeerStream stream = open("large")) {
            for (int part = 0; part < 10; part++) {
                stream.output().write(content, part * (LARGE / 10), LARGE / 10);
                if (part % 3 == 1) {
                    (part % 2 == 0 ? a() : b()).p2p.keyRotation().rotateCertificate();
                }
            }
            stream.output().close();
            get(stream.finish());
            assertThat(stream.confirmed()).isEqualTo(LARGE);
        }
        assertThat(received).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(sum(new ByteArrayInputStream(content)));
    }

    @Test
    void publishersAndSubscribersKeepThePaceOfTheReader() {
        startPair();
        List<ByteBuffer> taken = new ArrayList<>();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        b().p2p
                .streams()
                .accept(
                        "flow",
                        StreamHandler.asynchronous(
                                stream -> stream.received().subscribe(new CollectingSubscriber(taken, ended))));
        PeerStream stream = open("flow");

        try (SubmissionPublisher<ByteBuffer> source = new SubmissionPublisher<>(Runnable::run, 4)) {
            source.subscribe(stream.sender());
            for (int i = 0; i < 100; i++) {
                source.submit(ByteBuffer.wrap(random(10_000 + i)));
            }
        }

        assertThat(ended).succeedsWithin(AWAIT_TIMEOUT);
        ByteBuffer all = ByteBuffer.allocate(100 * 10_000 + 4_950);
        taken.forEach(all::put);
        assertThat(all.hasRemaining()).isFalse();
        assertThat(all.slice(0, 10_000)).isEqualTo(ByteBuffer.wrap(random(10_000)));
        assertThat(all.slice(all.limit() - 10_099, 10_099)).isEqualTo(ByteBuffer.wrap(random(10_099)));
    }

    @Test
    void streamsThatNobodyReadsDelayNeitherMessagesNorOthers() throws IOException {
        startPair();
        CountDownLatch end = new CountDownLatch(1);
        b().p2p.streams().accept("unread", stream -> end.await());
        b().p2p.streams().accept("read", StreamsTests::echo);
        b().p2p.messaging().handle("hello", MessageHandler.replying(Message::payload));
        List<PeerStream> unread = new ArrayList<>();
        try {
            for (int i = 0; i < 40; i++) {
                PeerStream stream = open("unread");
                unread.add(stream);
                stream.write(ByteBuffer.allocate(1 << 20));
            }

            await().atMost(AWAIT_TIMEOUT).until(() -> unread.stream().allMatch(stream -> stream.written() > 300_000));
            get(a().p2p.messaging().request(b().name, "hello", ByteBuffer.allocate(10), AWAIT_TIMEOUT));
            try (PeerStream stream = open("read")) {
                stream.output().write(random(1 << 20));
                stream.output().close();
                assertThat(stream.input().readAllBytes()).isEqualTo(random(1 << 20));
            }
            assertThat(unread)
                    .allSatisfy(stream -> assertThat(stream.confirmed()).isZero());
        } finally {
            end.countDown();
        }
    }

    @Test
    void resetReachesTheOtherApplicationWithItsCode() {
        startPair();
        CompletableFuture<StreamException> seen = new CompletableFuture<>();
        b().p2p
                .streams()
                .accept(
                        "reset",
                        stream -> seen.complete(catchThrowableOfType(
                                StreamException.class, () -> stream.input().readAllBytes())));

        open("reset").reset(42);

        assertThat(seen).succeedsWithin(AWAIT_TIMEOUT).satisfies(failure -> {
            assertThat(failure.failure()).isEqualTo(StreamFailure.RESET);
            assertThat(failure.code()).isEqualTo(42);
            assertThat(failure.node()).isEqualTo(a().name);
        });
    }

    @Test
    void failureOfTheHandlerResetsTheStream() {
        startPair();
        b().p2p.streams().accept("defect", stream -> {
            throw new IllegalStateException("a defect");
        });

        PeerStream stream = open("defect");

        StreamException failure =
                catchThrowableOfType(StreamException.class, () -> stream.input().readAllBytes());
        assertThat(failure.failure()).isEqualTo(StreamFailure.RESET);
        assertThat(failure.code()).isEqualTo(PeerStream.FAILED);
    }

    @Test
    void streamIsNotOpenedWithoutAHandler() {
        startPair();
        Subscription accepting = b().p2p.streams().accept("gone", StreamsTests::echo);
        assertThatIllegalStateException()
                .isThrownBy(() -> b().p2p.streams().accept("gone", StreamsTests::echo))
                .withMessageContaining("close its subscription first");
        accepting.close();

        assertThat(failure(a().p2p.streams().open(b().name, "gone"))).isEqualTo(StreamFailure.NO_HANDLER);
        assertThat(failure(a().p2p.streams().open(NodeId.of("nobody@test"), "gone")))
                .isEqualTo(StreamFailure.UNREACHABLE);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> a().p2p.streams().open(b().name, "x".repeat(101)))
                .withMessageContaining("101");
    }

    @Test
    void nodeWithoutMemoryRefusesStreams() {
        start(2, builder -> builder.with(MemoryConfig.builder().heapPercent(5).build()));
        b().p2p.streams().accept("many", StreamHandler.asynchronous(stream -> {}));
        List<PeerStream> open = new ArrayList<>();
        CompletableFuture<PeerStream> next = openMany();
        while (!next.isCompletedExceptionally()) {
            open.add(next.join());
            next = openMany();
        }

        assertThat(failure(next)).isEqualTo(StreamFailure.OVERLOADED);
        assertThat(get(a().p2p.streams().all())).hasSameSizeAs(open).allSatisfy(status -> {
            assertThat(status.node()).isEqualTo(b().name);
            assertThat(status.tag()).isEqualTo("many");
            assertThat(status.openedHere()).isTrue();
        });
        assertThat(get(b().p2p.streams().all())).hasSameSizeAs(open).noneMatch(StreamStatus::openedHere);

        open.get(0).reset(1);
        await().atMost(AWAIT_TIMEOUT).until(() -> !openMany().isCompletedExceptionally());
    }

    private CompletableFuture<PeerStream> openMany() {
        CompletableFuture<PeerStream> opened =
                a().p2p.streams().open(b().name, "many").toCompletableFuture();
        assertThat(opened.handle((stream, refused) -> true)).succeedsWithin(AWAIT_TIMEOUT);
        return opened;
    }

    @Test
    void stopOfTheOtherNodeReportsHowMuchItHasRead() throws IOException {
        startPair();
        CountDownLatch end = new CountDownLatch(1);
        b().p2p.streams().accept("lost", stream -> {
            stream.input().readNBytes(100_000);
            end.await();
        });
        PeerStream stream = open("lost");
        OutputStream out = stream.output();
        out.write(new byte[100_000]);
        await().atMost(AWAIT_TIMEOUT).until(() -> stream.confirmed() == 100_000);

        b().close();

        StreamException failure =
                catchThrowableOfType(StreamException.class, () -> stream.input().readAllBytes());
        assertThat(failure.failure()).isIn(StreamFailure.STOPPED, StreamFailure.LOST);
        assertThat(failure.confirmedBytes()).isEqualTo(100_000);
        end.countDown();
    }

    @Test
    void stoppedNodeHasNoStreams() {
        startPair();
        b().p2p.streams().accept("stop", StreamHandler.asynchronous(stream -> {}));
        PeerStream stream = open("stop");

        a().close();

        assertThat(failure(stream.finish())).isEqualTo(StreamFailure.STOPPED);
        assertThat(failure(a().p2p.streams().open(b().name, "stop"))).isEqualTo(StreamFailure.STOPPED);
    }

    @Test
    @Tag("long")
    void streamsThatHaveEndedLeaveNothingBehind() throws IOException {
        startPair();
        b().p2p.streams().accept("short", StreamsTests::echo);
        for (int i = 0; i < 100; i++) {
            CompletableFuture<PeerStream> cancelled =
                    a().p2p.streams().open(b().name, "short").toCompletableFuture();
            if (!cancelled.cancel(true)) {
                // It was opened before.
                cancelled.join().reset(i);
            }
            open("short").reset(i);
            try (PeerStream stream = open("short")) {
                stream.output().write(i);
                stream.output().close();
                assertThat(stream.input().readAllBytes()).containsExactly(i);
            }
        }

        for (LocalNode node : nodes) {
            MeterRegistry registry = new SimpleMeterRegistry();
            node.p2p.metrics().bindTo(registry);
            Gauge memory =
                    registry.get("barrel.p2p.memory.used").tag("kind", "sent").gauge();
            await().atMost(AWAIT_TIMEOUT).until(() -> memory.value() == 0);
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(get(node.p2p.streams().all())).isEmpty());
        }
    }

    @Test
    void writerThatNeverWaitsHasItsStreamFail() {
        startPair();
        b().p2p.streams().accept("flood", StreamHandler.asynchronous(stream -> {}));
        PeerStream stream = open("flood");
        List<CompletionStage<Void>> written = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            written.add(stream.write(ByteBuffer.allocate(200_000)));
        }

        assertThat(failure(written.get(99))).isEqualTo(StreamFailure.OVERLOADED);
        assertThat(failure(stream.finish())).isEqualTo(StreamFailure.OVERLOADED);
    }
}
