package io.barrel.p2p.internal.runtime.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.internal.protocol.rpc.TestBatches;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.ManualExecutor;
import io.barrel.p2p.internal.runtime.metrics.RequestStatistics;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.wire.NodeId;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplicationMessagesTests {

    private static final int SIZE = 100_000;

    private final ManualLoop loop = new ManualLoop();
    private final ManualExecutor threads = new ManualExecutor();
    private final LoopCallQueue requests = new LoopCallQueue(loop, new CompletionBatcher(threads, loop));
    private final NodeMemory memory = new NodeMemory(0, Long.MAX_VALUE);
    private double fullest;
    private final List<OutboundCall> calls = new ArrayList<>();
    private final ApplicationMessages messages = new ApplicationMessages(
            new MessagingDependencies(
                    MessagingConfig.DEFAULT,
                    memory,
                    new HandlerRegistry(),
                    threads,
                    threads,
                    threads,
                    new FailureReporter(new Problems(() -> 0))),
            requests,
            this::handle,
            new RequestStatistics(),
            loop,
            () -> fullest);

    private void handle(ExchangeInput input) {
        if (input instanceof ExchangeInput.Submit submit) {
            calls.add(submit.call());
        }
    }

    /** Sends a request and answers it. */
    private WeakReference<ByteBuffer> answered() {
        CompletableFuture<ByteBuffer> reply =
                messages.submit(NodeId.of("a@test"), "x", ByteBuffer.allocate(1), Map.of(), true, 1_000);
        loop.advance(0);
        messages.onCompleted(calls.get(0), ByteBuffer.allocate(SIZE));
        assertThat(memory.received().used()).isEqualTo(SIZE);
        threads.runAll();
        assertThat(memory.received().used()).isZero();
        return new WeakReference<>(reply.join());
    }

    /** The exchange keeps the call while the other node is busy with earlier ones. */
    @Test
    void replyIsNotKeptWhenTheApplicationHasHadIt() {
        WeakReference<ByteBuffer> reply = answered();
        await().until(() -> {
            System.gc();
            return reply.get() == null;
        });
        assertThat(calls).hasSize(1);
    }

    private CompletableFuture<ByteBuffer> send(String address, boolean wantsReply) {
        return messages.submit(NodeId.of("a@test"), address, ByteBuffer.allocate(1), Map.of(), wantsReply, 1_000);
    }

    /** Sends small messages behind one that goes alone, as the first of a burst does, and has arrived. */
    private List<CompletableFuture<ByteBuffer>> burst(int count) {
        CompletableFuture<ByteBuffer> first = send("x", false);
        List<CompletableFuture<ByteBuffer>> sent =
                Stream.generate(() -> send("x", false)).limit(count).toList();
        loop.advance(0);
        messages.onCompleted(calls.remove(0), ByteBuffer.allocate(0));
        threads.runAll();
        assertThat(first).isCompleted();
        return sent;
    }

    @Test
    void smallMessagesAreBatchedUntilTheLoopTakesThem() {
        List<CompletableFuture<ByteBuffer>> sent = burst(100);
        CompletableFuture<ByteBuffer> later = send("x", false);
        loop.advance(0);
        assertThat(calls).extracting(OutboundCall::messageCount).containsExactly(100, 1);

        messages.onCompleted(calls.get(0), ByteBuffer.allocate(0));
        threads.runAll();
        assertThat(sent).allMatch(CompletableFuture::isDone);
        assertThat(later).isNotDone();
        assertThat(messages.status().pending()).isEqualTo(1);
        assertThat(memory.sent().used()).isEqualTo(NodeMemory.MESSAGE_OVERHEAD_BYTES + 1);
    }

    @Test
    void thoseBehindARequestOrToAnotherAddressDoNotJoinEarlierOnes() {
        List<CompletableFuture<ByteBuffer>> sent = List.of(
                send("x", false),
                send("x", true),
                send("x", false),
                send("x", false),
                send("x", false),
                send("y", false));
        loop.advance(0);
        assertThat(calls).extracting(OutboundCall::messageCount).containsExactly(1, 1, 1, 2, 1);
        assertThat(sent).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void splitBatchKeepsItsFutures() {
        List<CompletableFuture<ByteBuffer>> sent = burst(3);
        messages.splitBatch(calls.remove(0), TestBatches.of(Collections.nCopies(3, new byte[1])));
        assertThat(calls).extracting(OutboundCall::messageCount).containsExactly(1, 1, 1);

        messages.onCompleted(calls.get(1), ByteBuffer.allocate(0));
        threads.runAll();
        assertThat(sent).extracting(CompletableFuture::isDone).containsExactly(false, true, false);
        assertThat(messages.status().pending()).isEqualTo(2);
    }

    @Test
    void buffersAreTakenOnlyWhileMessagesComeFasterThanTheLoopTakesThem() {
        burst(2);
        for (int i = 0; i < 10; i++) {
            assertThat(send("x", false)).isNotDone();
            loop.advance(0);
        }

        assertThat(messages.pool().inUse())
                .as("for the burst, and for the message after it")
                .isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void messageThatIsRefusedIsNotCopied(boolean wantsReply) {
        ByteBuffer payload = ByteBuffer.allocate(Messaging.MAX_PAYLOAD);
        memory.sent().forceReserve(memory.sent().max());
        ThreadMXBean allocations = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Supplier<CompletableFuture<ByteBuffer>> send =
                () -> messages.submit(NodeId.of("a@test"), "x", payload, Map.of(), wantsReply, 1_000);
        assertThat(send.get()).as("loads the classes").isCompletedExceptionally();
        long before = allocations.getCurrentThreadAllocatedBytes();

        CompletableFuture<ByteBuffer> refused = send.get();

        assertThat(allocations.getCurrentThreadAllocatedBytes() - before).isLessThan(payload.capacity() / 4);
        assertThat(refused).isCompletedExceptionally();
    }

    @Test
    void fullestQueueIsSampledWhileMessagesAreInFlight() {
        fullest = 0.5;
        CompletableFuture<ByteBuffer> reply = send("x", true);
        loop.advance(ApplicationMessages.SAMPLE_MILLIS);
        assertThat(messages.maxQueueUtilization()).isEqualTo(0.5);

        messages.onCompleted(calls.get(0), ByteBuffer.allocate(0));
        threads.runAll();
        fullest = 0;
        loop.advance(ApplicationMessages.SAMPLE_MILLIS);
        assertThat(reply).isCompleted();
        assertThat(messages.maxQueueUtilization()).isZero();
        assertThat(loop.isIdle()).isTrue();
    }

    @Test
    void allFailWhenTheNodeStops() {
        List<CompletableFuture<ByteBuffer>> sent =
                Stream.generate(() -> send("x", false)).limit(3).toList();
        loop.advance(0);
        CompletableFuture<ByteBuffer> waiting = send("x", false);
        requests.close();
        CompletableFuture<ByteBuffer> late = send("x", false);
        threads.runAll();
        assertThat(Stream.concat(sent.stream(), Stream.of(waiting, late)))
                .allSatisfy(future -> assertThat(future).isCompletedExceptionally());
        assertThat(messages.status().pending()).isZero();
    }
}
