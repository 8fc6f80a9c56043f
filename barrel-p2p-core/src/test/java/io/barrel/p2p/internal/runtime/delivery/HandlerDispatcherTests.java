package io.barrel.p2p.internal.runtime.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barrel.p2p.internal.base.concurrent.ApplicationExecutor;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.rpc.Exchange;
import io.barrel.p2p.internal.protocol.rpc.ExchangeInput;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.protocol.rpc.ExchangePorts;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame;
import io.barrel.p2p.internal.protocol.rpc.MessageFrame.Kind;
import io.barrel.p2p.internal.protocol.rpc.TestBatches;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.ManualExecutor;
import io.barrel.p2p.internal.runtime.metrics.RequestStatistics;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.Timeouts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Messages of several nodes, and one thread for their handlers. */
class HandlerDispatcherTests implements ExchangePorts {

    private static final NodeId A = NodeId.of("a@test");
    private static final NodeId B = NodeId.of("b@test");

    private final ManualLoop loop = new ManualLoop();
    private final ManualExecutor thread = new ManualExecutor();
    private final NodeMemory memory = new NodeMemory(Long.MAX_VALUE, Long.MAX_VALUE);
    private final HandlerRegistry handlers = new HandlerRegistry();
    private final Exchange exchange = new Exchange(MessagingConfig.DEFAULT, this, new RecordingEffects<>(this::act));
    private final ApplicationMessages messages = new ApplicationMessages(
            new MessagingDependencies(
                    MessagingConfig.builder().handlerThreads(1).build(),
                    memory,
                    handlers,
                    new ApplicationExecutor(thread, 1),
                    thread,
                    thread,
                    new FailureReporter(new Problems(() -> 0))),
            new LoopCallQueue(loop, new CompletionBatcher(thread, loop)),
            input -> exchange.handle(input, loop.now()),
            new RequestStatistics(),
            loop,
            exchange::maxQueueUtilization);
    private final List<String> handled = new ArrayList<>();

    private void act(Object output) {
        if (output instanceof ExchangeOutput.Deliver deliver) {
            messages.deliver(deliver.delivery());
        }
    }

    /** A handler that takes so long for each message. */
    private void handle(long millis) {
        handlers.add("x", taking(millis));
    }

    private MessageHandler taking(long millis) {
        return message -> {
            handled.add(message.from().name() + message.payload().get(0));
            loop.pass(millis);
            return CompletableFuture.completedFuture(message.payload());
        };
    }

    private static ByteBuffer payload(int number) {
        return ByteBuffer.allocate(1).put(0, (byte) number);
    }

    private void receive(NodeId from, Kind kind, long number, ByteBuffer payload, int count) {
        MessageFrame frame = new MessageFrame(
                kind, true, "x", 1, number, 0, 0, 0, 10_000, null, "", Map.of(), payload, "", 0, 0, count, null);
        messages.feed(new ExchangeInput.Received(from, frame));
    }

    private void receive(NodeId from, int count) {
        for (int i = 1; i <= count; i++) {
            receive(from, Kind.REQUEST, i, payload(i), 1);
        }
    }

    private void receiveTogether(NodeId from, int count) {
        List<byte[]> payloads = IntStream.rangeClosed(1, count)
                .mapToObj(i -> payload(i).array())
                .toList();
        receive(from, Kind.CASTS, 1, TestBatches.of(payloads), count);
    }

    private void runAll() {
        loop.advance(0);
        thread.runAll();
        loop.advance(0);
        thread.runAll();
    }

    @Test
    void slowHandlersShareAThread() {
        handle(1_000);
        receive(A, 3);
        receive(B, 2);
        runAll();
        assertThat(handled).containsExactly("a1", "b1", "a2", "b2", "a3");
    }

    @Test
    void slowHandlersYieldWithinABatch() {
        handle(1_000);
        receiveTogether(A, 3);
        receiveTogether(B, 2);
        runAll();
        assertThat(handled).containsExactly("a1", "b1", "a2", "b2", "a3");
        assertThat(messages.status().handling()).isZero();
        assertThat(memory.received().used()).isZero();
    }

    @Test
    void senderWhoseMessagesAreHandledInAnyOrderGetsNoMoreTurnsThanAnother() {
        handlers.add("x", MessageHandler.unordered(taking(1_000)));
        receive(A, 4);
        receive(B, 2);

        runAll();

        assertThat(handled).containsExactly("a1", "b1", "a2", "b2", "a3", "a4");
    }

    @Test
    void messagesWithoutAReplyGetTheirThreadWhenTheLoopHasReadAllThatCame() {
        handle(1);
        receive(A, Kind.CAST, 1, payload(1), 1);
        receive(B, 1);
        thread.runAll();
        assertThat(handled).containsExactly("b1");

        receive(A, Kind.CAST, 2, payload(2), 1);
        runAll();

        assertThat(handled).containsExactly("b1", "a1", "a2");
    }

    @Test
    void fastHandlerKeepsItsThread() {
        handle(1);
        receive(A, 6);
        receive(B, 1);
        runAll();
        assertThat(handled).containsExactly("a1", "a2", "a3", "a4", "a5", "b1", "a6");
    }

    @Test
    void conversationForWhichNoExtraThreadStartsKeepsItsTurn() {
        handle(1);
        handlers.add("asking", message -> {
            CompletableFuture<ByteBuffer> reply = messages.submit(B, "y", payload(1), Map.of(), true, 10_000);
            loop.advance(0);
            receiveRequest(B, "x", 1);
            thread.withoutMemory = true;
            handled.add(catchThrowable(messages::preventStarvation).getClass().getSimpleName());
            thread.withoutMemory = false;
            return reply;
        });
        receiveRequest(A, "asking", 0);

        assertThat(CompletableFuture.runAsync(thread::runAll)).succeedsWithin(Timeouts.AWAIT_TIMEOUT);

        assertThat(handled).containsExactly("OutOfMemoryError", "b1");
    }

    private void receiveRequest(NodeId from, String to, int depth) {
        MessageFrame frame = new MessageFrame(
                Kind.REQUEST, true, to, 1, 1, 0, 0, 0, 10_000, null, "", Map.of(), payload(1), "", depth, 0, 1, null);
        messages.feed(new ExchangeInput.Received(from, frame));
    }

    @Test
    void interruptOfAHandlerDoesNotReachTheNextMessage() {
        List<Boolean> interrupted = new ArrayList<>();
        handlers.add("x", message -> {
            interrupted.add(Thread.currentThread().isInterrupted());
            Thread.currentThread().interrupt();
            return CompletableFuture.completedFuture(message.payload());
        });
        receive(A, 2);
        receiveTogether(B, 2);

        runAll();

        Thread.interrupted();
        assertThat(interrupted).containsExactly(false, false, false, false);
    }

    @Test
    void interruptOfAStopIsKept() {
        handlers.add("x", message -> {
            thread.shutdown();
            Thread.currentThread().interrupt();
            return CompletableFuture.completedFuture(message.payload());
        });
        receive(A, 1);

        thread.runAll();

        assertThat(Thread.interrupted()).isTrue();
    }

    @Override
    public int lanes() {
        return 1;
    }

    @Override
    public boolean isWritable(NodeId peer, int lane) {
        return true;
    }

    @Override
    public boolean canRetransmit(NodeId peer) {
        return true;
    }

    @Override
    public boolean acceptsBatches(NodeId peer) {
        return true;
    }

    @Override
    public boolean isPresent(NodeId peer) {
        return true;
    }

    @Override
    public boolean hasHandler(String address) {
        return true;
    }

    @Override
    public NodeMemory memory() {
        return memory;
    }
}
