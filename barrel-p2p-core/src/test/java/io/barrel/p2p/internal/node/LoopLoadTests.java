package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For how long a loop counts as busy. */
class LoopLoadTests {

    @ParameterizedTest(name = "{0} of every 10 ms")
    @CsvSource({"0, -10", "4, -2", "5, 0", "8, 998", "10, 1000"})
    void workAddsUpOnlyAboveHalfOfTheTimeAndToASecondAtMost(int workMillis, long busyMillis) {
        LoopLoad load = new LoopLoad();
        for (long now = 0; now < 5_000; now += 10) {
            load.onWork(now, now + workMillis);
        }
        assertThat(load.busyUntil() - 5_000).isEqualTo(busyMillis);
    }
}
