package io.barrel.p2p.internal.base.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HybridClockTests {

    private static final long START = 1_800_000_000_000L;
    private static final Duration SKEW = Duration.ofMinutes(1);

    private final AtomicLong wall = new AtomicLong(START);
    private final HybridClock clock = new HybridClock(wall::get, SKEW);

    @Test
    void timestampHoldsTheWallClockAndACounter() {
        long first = clock.now();
        long second = clock.now();

        assertThat(HybridClock.millis(first)).isEqualTo(START);
        assertThat(HybridClock.counter(first)).isZero();
        assertThat(HybridClock.millis(second)).isEqualTo(START);
        assertThat(HybridClock.counter(second)).isEqualTo(1);
    }

    @Test
    void wallClockThatStepsBackDoesNotTakeTimestampsBack() {
        long before = clock.now();
        wall.addAndGet(-3_600_000);

        assertThat(clock.now()).isEqualTo(before + 1);
    }

    @Test
    void preciseTimesOrderTheTimestampsOfTwoClocksWithinAMillisecond() {
        Instant start = Instant.ofEpochMilli(START);
        clock.now();
        long first = clock.at(start.plusNanos(100_000));
        long second = new HybridClock(wall::get, SKEW).at(start.plusNanos(999_999));

        assertThat(second).isGreaterThan(first);
        assertThat(HybridClock.millis(second)).isEqualTo(START);
        assertThat(clock.at(start)).isEqualTo(first + 1);
    }

    @Test
    void fullCounterCarriesIntoTheMilliseconds() {
        clock.advanceTo(HybridClock.timestamp(START) | 0xFFFF);

        long next = clock.now();

        assertThat(HybridClock.millis(next)).isEqualTo(START + 1);
        assertThat(HybridClock.counter(next)).isZero();
    }

    @Test
    void observedTimestampIsSucceeded() {
        long remote = HybridClock.timestamp(START + 30_000) | 7;

        assertThat(clock.observe(remote)).isEqualTo(remote + 1);
        assertThat(clock.now()).isEqualTo(remote + 2);
    }

    @Test
    void observingAnOlderTimestampStillMakesANewOne() {
        long local = clock.now();

        assertThat(clock.observe(local - 5)).isEqualTo(local + 1);
    }

    @Test
    void timestampAtTheSkewLimitIsAcceptedAndOneBeyondIsRefusedWithoutMovingTheClock() {
        long limit = HybridClock.timestamp(START + SKEW.toMillis()) | 0xFFFF;
        long beyond = limit + 1;
        long before = clock.now();

        assertThat(clock.isAcceptable(limit)).isTrue();
        assertThat(clock.isAcceptable(beyond)).isFalse();
        assertThatExceptionOfType(ClockSkewException.class)
                .isThrownBy(() -> clock.observe(beyond))
                .withMessageContaining("60001 ms ahead")
                .withMessageContaining("max-clock-skew");
        assertThat(clock.now()).isEqualTo(before + 1);
    }

    @Test
    void negativeTimestampIsRefused() {
        assertThat(clock.isAcceptable(-1)).isFalse();
        assertThatExceptionOfType(ClockSkewException.class)
                .isThrownBy(() -> clock.observe(Long.MIN_VALUE))
                .withMessageContaining("not a timestamp");
        assertThatIllegalArgumentException().isThrownBy(() -> clock.advanceTo(-1));
    }

    @Test
    void timestampSeenBeforeTheWallClockSteppedBackStaysAcceptable() {
        long seen = clock.observe(HybridClock.timestamp(START + 50_000));
        wall.addAndGet(-600_000);

        assertThat(clock.isAcceptable(seen)).isTrue();
        assertThat(clock.isAcceptable(seen + 1)).isFalse();
    }

    @Test
    void clockResumesFromAKeptTimestampHoweverFarAhead() {
        long kept = HybridClock.timestamp(START + Duration.ofDays(400).toMillis());
        clock.advanceTo(kept);
        clock.advanceTo(kept - 1);

        assertThat(clock.highWater()).isEqualTo(kept);
        assertThat(clock.now()).isEqualTo(kept + 1);
    }

    @Test
    void exhaustedClockThrowsInsteadOfGoingBack() {
        clock.advanceTo(Long.MAX_VALUE);

        assertThatIllegalStateException().isThrownBy(clock::now).withMessageContaining("exhausted");
        assertThat(clock.highWater()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void absurdWallClocksStillGiveTimestampsThatIncrease() {
        wall.set(Long.MIN_VALUE);
        long early = clock.now();
        wall.set(0);
        long zero = clock.now();

        assertThat(early).isPositive();
        assertThat(zero).isGreaterThan(early);
        assertThat(HybridClock.timestamp(Long.MAX_VALUE)).isPositive();
    }

    @Test
    void negativeSkewIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new HybridClock(wall::get, Duration.ofMillis(-1)))
                .withMessageContaining("maxSkew");
    }

    @Property
    void timestampsIncreaseWhateverTheWallClockAndTheOthersDo(Inputs inputs) {
        List<Long> steps = inputs.list(1, 200, () -> inputs.longBetween(-100_000, 100_000));
        AtomicLong time = new AtomicLong(START);
        HybridClock tested = new HybridClock(time::get, SKEW);
        long previous = 0;
        for (long step : steps) {
            time.addAndGet(step);
            long remote = HybridClock.timestamp(time.get() + 2 * step) | (step & 0xFFFF);
            boolean taken = step % 2 == 0 && tested.isAcceptable(remote);
            long timestamp = taken ? tested.observe(remote) : tested.now();
            assertThat(timestamp).isGreaterThan(previous);
            if (taken) {
                assertThat(timestamp).isGreaterThan(remote);
            }
            previous = timestamp;
        }
    }

    @Property
    void clockNeverRunsAheadOfTheGreatestWallTimeByMoreThanTheSkew(Inputs inputs) {
        List<Long> steps = inputs.list(1, 200, () -> inputs.longBetween(-100_000, 100_000));
        AtomicLong time = new AtomicLong(START);
        HybridClock tested = new HybridClock(time::get, SKEW);
        long greatestWall = START;
        for (long step : steps) {
            greatestWall = Math.max(greatestWall, time.addAndGet(step));
            long remote = HybridClock.timestamp(time.get() + 3 * step);
            if (tested.isAcceptable(remote)) {
                tested.observe(remote);
            }
            tested.now();
            // One millisecond more for the carry of a full counter.
            assertThat(HybridClock.millis(tested.highWater())).isLessThanOrEqualTo(greatestWall + SKEW.toMillis() + 1);
        }
    }

    @Test
    void threadsNeverGetTheSameTimestampAndEachSeesItsOwnIncrease() throws Exception {
        int threads = 4;
        int each = 50_000;
        ExecutorService executor = Executors.newFixedThreadPool(threads);
        try {
            List<Callable<long[]>> tasks = new ArrayList<>();
            for (int i = 0; i < threads; i++) {
                tasks.add(() -> take(each));
            }
            List<Long> all = new ArrayList<>();
            boolean increased = true;
            for (Future<long[]> future : executor.invokeAll(tasks)) {
                long[] timestamps = future.get();
                for (int i = 0; i < timestamps.length; i++) {
                    if (i > 0) {
                        increased &= timestamps[i] > timestamps[i - 1];
                    }
                    all.add(timestamps[i]);
                }
            }
            assertThat(increased).isTrue();
            assertThat(all.stream().distinct().count()).isEqualTo((long) threads * each);
        } finally {
            executor.shutdownNow();
        }
    }

    private long[] take(int count) {
        long[] timestamps = new long[count];
        for (int i = 0; i < count; i++) {
            if (i % 100 == 0) {
                wall.addAndGet(i % 200 == 0 ? 5 : -3);
            }
            timestamps[i] = i % 10 == 9 ? clock.observe(timestamps[i - 1]) : clock.now();
        }
        return timestamps;
    }
}
