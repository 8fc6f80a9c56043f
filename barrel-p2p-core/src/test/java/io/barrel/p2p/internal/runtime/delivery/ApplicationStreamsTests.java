package io.barrel.p2p.internal.runtime.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.internal.protocol.stream.StreamChannel;
import io.barrel.p2p.internal.protocol.stream.StreamKey;
import io.barrel.p2p.internal.protocol.stream.StreamParameters;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.loop.ManualExecutor;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What an application writes without waiting takes memory, while the other node reads nothing. */
class ApplicationStreamsTests {

    private static final int SIZE = 256 << 10;

    private final ManualLoop loop = new ManualLoop();
    private final ManualExecutor threads = new ManualExecutor();
    private final MemoryBudget memory = new MemoryBudget(16 << 20, "the memory of the test is taken already");
    private final ApplicationStreams streams = new ApplicationStreams(
            NodeId.of("a@test"),
            memory,
            node -> Optional.empty(),
            node -> new CompletableFuture<>(),
            loop,
            Clock.systemUTC(),
            new LoopCallQueue(loop, new CompletionBatcher(threads, loop)),
            new NodeStatistics().streams());
    private final StreamChannel stream = begin();

    private StreamChannel begin() {
        StreamKey key = new StreamKey(NodeId.of("b@test"), 1, true);
        CompletableFuture<StreamChannel> begun = streams.begin(new StreamParameters(key, "t", 0, 60_000, 60_000));
        runAll();
        return begun.join();
    }

    private void runAll() {
        loop.advance(0);
        threads.runAll();
    }

    private CompletableFuture<Void> write() {
        return stream.write(ByteBuffer.allocate(SIZE));
    }

    @Test
    void asynchronousWritesCountUntilTheStreamEnds() {
        long begun = memory.used();
        List<CompletableFuture<Void>> writes = new ArrayList<>(List.of(write(), write()));
        assertThat(memory.used()).as("taken when the stream began").isEqualTo(begun);
        writes.add(write());
        assertThat(memory.used()).isEqualTo(begun + SIZE);
        runAll();
        assertThat(memory.used()).isEqualTo(begun + SIZE);

        stream.reset(0);
        runAll();
        assertThat(memory.used()).isZero();
        assertThat(writes).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void writeThatIsCancelledCountsWhileItsBytesWait() {
        List<CompletableFuture<Void>> writes = List.of(write(), write(), write());
        runAll();
        long used = memory.used();

        writes.forEach(write -> write.cancel(true));
        runAll();
        assertThat(memory.used()).isEqualTo(used);

        stream.reset(0);
        runAll();
        assertThat(memory.used()).isZero();
    }

    @Test
    void writerThatWaitsNeedsNoMoreThanItsStreamHas() {
        assertThat(memory.tryReserve(memory.max() - memory.used())).isTrue();
        CompletableFuture<Void> second = write().thenCombine(write(), (one, two) -> null);
        runAll();
        assertThat(second).isNotDone();

        CompletableFuture<Void> third = write();
        runAll();
        assertThat(third)
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        StreamException.class, e -> assertThat(e.failure()).isEqualTo(StreamFailure.OVERLOADED));
        assertThat(second).isCompletedExceptionally();
    }
}
