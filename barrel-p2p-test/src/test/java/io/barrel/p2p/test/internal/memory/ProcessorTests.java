package io.barrel.p2p.test.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Computing takes virtual time, and calls that wait for it can overlap. */
class ProcessorTests {

    private final VirtualTime time = new VirtualTime();
    private final Cores cores = new Cores(1);
    private final List<Long> done = new ArrayList<>();

    /** Queues packets that take a second of CPU time together. */
    private void receiveASecondOfWork(Processor processor) {
        for (int i = 0; i < 1_000_000 / Cost.HANDSHAKE.micros; i++) {
            processor.receive(() -> processor.charge(Cost.HANDSHAKE));
        }
        processor.receive(() -> done.add(time.now()));
    }

    @Test
    void workTakesAsLongAsTheShareAllows() {
        receiveASecondOfWork(new Processor(time, cores, 0.1));

        time.advance(Duration.ofMinutes(1));

        assertThat(done).singleElement().satisfies(at -> assertThat(at).isBetween(9_900L, 10_100L));
    }

    @Test
    void busyProcessesShareTheirCores() {
        for (int i = 0; i < 4; i++) {
            receiveASecondOfWork(new Processor(time, cores, 1));
        }

        time.advance(Duration.ofMinutes(1));

        assertThat(done).hasSize(4).allSatisfy(at -> assertThat(at).isBetween(3_800L, 4_100L));
    }

    @Test
    void timerOfAThrottledNodeIsLateButDoesNotWaitForAllPackets() {
        Processor processor = new Processor(time, cores, 0.1);
        receiveASecondOfWork(processor);
        processor.after(20, () -> done.add(time.now()));
        VirtualTime.Task cancelled = processor.after(20, () -> done.add(-1L));
        time.after(50, cancelled::cancel);

        time.advance(Duration.ofSeconds(1));

        assertThat(done).singleElement().satisfies(at -> assertThat(at).isBetween(100L, 110L));
    }

    @Test
    void fullReceiveBufferDropsPackets() {
        Processor processor = new Processor(time, cores, 1);
        for (int i = 0; i < Processor.SOCKET_PACKETS + 10; i++) {
            processor.receive(() -> done.add(time.now()));
        }

        time.advance(Duration.ofSeconds(1));

        assertThat(done).hasSize(Processor.SOCKET_PACKETS);
    }

    @Test
    void coroutinesWaitSideBySide() {
        for (int seconds : List.of(1, 3, 2)) {
            CompletableFuture<Void> call = Coroutine.launch(time, () -> time.advance(Duration.ofSeconds(seconds)));
            assertThat(call.thenRun(() -> done.add(time.now()))).isNotDone();
        }

        time.advance(Duration.ofSeconds(5));

        assertThat(done).containsExactly(1_000L, 2_000L, 3_000L);
    }
}
