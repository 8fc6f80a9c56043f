package io.barrel.p2p.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RestartLimitTests {

    @Test
    void restartCountsForOnePeriod() {
        RestartLimit limit = new RestartLimit();
        for (int time = 0; time < RestartLimit.MAX_RESTARTS; time++) {
            assertThat(limit.tryAcquire(time)).isTrue();
        }

        assertThat(limit.tryAcquire(RestartLimit.PERIOD_NANOS - 1)).isFalse();
        assertThat(limit.tryAcquire(RestartLimit.PERIOD_NANOS)).isTrue();
        assertThat(limit.tryAcquire(RestartLimit.PERIOD_NANOS)).isFalse();
    }
}
