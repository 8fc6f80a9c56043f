package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryPingsTests {

    @ParameterizedTest
    @CsvSource({"0, 250", "3000, 3000"})
    void nextPingWaitsForThePeriodOrTheBackoff(long backoffMillis, long dueAt) {
        RecoveryPings pings = new RecoveryPings();

        assertThat(pings.pollDue(0, backoffMillis)).isTrue();

        assertThat(pings.pollDue(dueAt - 1, 0)).isFalse();
        assertThat(pings.pollDue(dueAt, 0)).isTrue();
    }
}
