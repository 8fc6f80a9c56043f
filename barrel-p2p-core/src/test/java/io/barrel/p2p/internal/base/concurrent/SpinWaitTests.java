package io.barrel.p2p.internal.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** In virtual time, which passes while the condition is checked. */
class SpinWaitTests {

    private static final long MICROSECOND = 1_000;
    private static final long MILLISECOND = 1_000_000;

    private long now;
    private long spun;
    private SpinWait spin = new SpinWait(SpinWait.MAX_NANOS, true, () -> now);

    /** Waits that often for something that takes that long, and returns how often a spin saw it. */
    private long waitFor(int times, long nanos, long nanosPerYield) {
        return IntStream.range(0, times)
                .filter(wait -> waitFor(nanos, nanosPerYield))
                .count();
    }

    private boolean waitFor(long nanos, long nanosPerYield) {
        long start = now;
        boolean[] yielded = {false};
        boolean seen = spin.until(() -> {
            now += yielded[0] ? nanosPerYield : 0;
            yielded[0] = true;
            return now - start >= nanos;
        });
        spun += now - start;
        now = Math.max(now, start + nanos);
        return seen;
    }

    private long shortWaits(int times) {
        return waitFor(times, 50 * MICROSECOND, 50 * MICROSECOND);
    }

    @Test
    void spinsOnceManyWaitsFollowEachOther() {
        assertThat(shortWaits(200)).isZero();
        assertThat(shortWaits(100)).isEqualTo(99);
    }

    @Test
    void neverSpinsAtRestEvenAfterLoad() {
        shortWaits(600);
        now += 20 * MILLISECOND;
        spun = 0;
        for (int burst = 0; burst < 100; burst++) {
            shortWaits(20);
            now += 20 * MILLISECOND;
        }
        assertThat(spun).isZero();
    }

    @Test
    void waitsThatAreTooLongCostAboutAMicrosecondEach() {
        assertThat(waitFor(10_000, MILLISECOND, 100 * MICROSECOND)).isZero();
        assertThat(spun).isBetween(1L, 10_000 * MICROSECOND);
    }

    @Test
    void spinningEndsWhereOtherThreadsTakeTheCoreAndResumesLater() {
        shortWaits(600);
        assertThat(waitFor(3_000, 50 * MICROSECOND, 3 * MILLISECOND)).isBetween(1L, 5L);
        shortWaits(3_000);
        assertThat(shortWaits(10)).isEqualTo(10);
    }

    @Test
    void oneThreadSpinsAtATime() {
        shortWaits(300);
        assertThat(spin.until(() -> !spin.until(() -> true))).isTrue();
    }

    @Test
    void neverSpinsIfNotAllowed() {
        spin = new SpinWait(SpinWait.MAX_NANOS, false, () -> now);
        assertThat(shortWaits(1_000)).isZero();
    }
}
