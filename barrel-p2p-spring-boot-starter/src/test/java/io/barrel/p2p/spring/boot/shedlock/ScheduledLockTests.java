package io.barrel.p2p.spring.boot.shedlock;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** A task of 10 ms without {@code lockAtLeastFor} that Spring's scheduler calls on each node. */
@Tag("long")
@Tag("extended")
class ScheduledLockTests {

    @AutoClose
    private final LockCluster cluster = new LockCluster(3);

    private final TestNode a = cluster.node(0);
    private final TestNode b = cluster.node(1);
    private final TestNode c = cluster.node(2);
    private final List<Integer> runs = new ArrayList<>();
    private Duration start = ZERO;

    /** Public for the scheduler. */
    public final class Task {

        private final TestNode node;
        private final int tick;

        Task(TestNode node, int tick) {
            this.node = node;
            this.tick = tick;
        }

        public void send() {
            cluster.lock(node).ifPresent(lock -> {
                runs.add(tick);
                cluster.advance(ofMillis(10));
                lock.unlock();
            });
        }

        public void clean() {
            send();
        }
    }

    /** Has the election over, and the clocks of all nodes settled. */
    private void begin() {
        cluster.advance(ofSeconds(5));
        cluster.nodes.nodes().forEach(cluster::assertFree);
        start = cluster.nodes.now();
    }

    private void call(long atMillis, TestNode node, int tick) throws NoSuchMethodException {
        call(atMillis, node, tick, "send");
    }

    private void call(long atMillis, TestNode node, int tick, String method) throws NoSuchMethodException {
        cluster.advanceTo(start, ofMillis(atMillis));
        new ScheduledMethodRunnable(new Task(node, tick), method).run();
    }

    private static List<Integer> upTo(int ticks) {
        return IntStream.range(0, ticks).boxed().toList();
    }

    @ParameterizedTest
    @CsvSource({"2000, 0", "2000, 1000", "1000, 900", "60000, 1000", "60000, 20000"})
    void eachTickRunsOnceIfClocksDifferAndWhenItsNodeStops(long period, long behind) throws Exception {
        cluster.nodes.clock(b, ofMillis(-behind));
        begin();
        for (int tick = 0; tick < 6; tick++) {
            if (tick < 3) {
                call(tick * period, a, tick);
            } else if (tick == 3) {
                cluster.provider(a).close();
            }
            call(tick * period + behind, b, tick);
        }

        assertThat(runs).isEqualTo(upTo(6));
    }

    @Test
    void busySchedulerNeitherKeepsTicksFromOthersNorRepeatsThem() throws Exception {
        begin();
        for (int tick = 0; tick < 6; tick++) {
            if (tick == 0 || tick == 5) {
                call(tick * 10_000L, a, tick);
            }
            call(tick * 10_000L, b, tick);
            for (int missed = 1; tick == 4 && missed <= 4; missed++) {
                call(47_000, a, missed);
            }
        }

        assertThat(runs).isEqualTo(upTo(6));
    }

    @Test
    void fixedRateRunsOnceInEachPeriodWhateverThePhasesOfTheNodes() throws Exception {
        begin();
        for (int tick = 0; tick < 5; tick++) {
            call(tick * 10_000L, a, tick);
            call(tick * 10_000L + 3_300, b, tick);
            call(tick * 10_000L + 6_600, c, tick);
        }

        assertThat(runs).isEqualTo(upTo(5));
    }

    @Test
    void firstCallOfANewNodeRunsTheNextTick() throws Exception {
        begin();
        call(0, a, 0);
        call(10_000, a, 1);
        call(20_000, b, 2);
        cluster.nodes.stop(b);
        call(30_000, c, 3);

        assertThat(runs).isEqualTo(upTo(4));
    }

    @ParameterizedTest
    @CsvSource({"4000, false", "60000, false", "3600000, false", "3600000, true"})
    void lateCallDoesNotRepeatTheTickOfANodeThatHasStopped(long period, boolean calledBefore) throws Exception {
        begin();
        call(0, calledBefore ? b : a, 0);
        call(period, a, 1);
        cluster.nodes.stop(a);
        call(period + 2_300, b, 1);
        call(2 * period, b, 2);

        assertThat(runs).isEqualTo(upTo(3));
    }

    @Test
    void fixedRateRunsAtOnceOnANodeThatStartedAfterTheLastRun() throws Exception {
        begin();
        call(0, a, 0);
        call(60_000, a, 1);
        cluster.nodes.stop(a);
        cluster.nodes.restart(b);
        call(70_000, b, 2);

        assertThat(runs).isEqualTo(upTo(3));
    }

    @Test
    void otherCallersAndOtherTasksGetTheFreeLock() throws Exception {
        begin();
        call(0, a, 0);
        new Task(b, 1).send();
        call(1_000, c, 2, "clean");

        assertThat(runs).isEqualTo(upTo(3));
    }
}
