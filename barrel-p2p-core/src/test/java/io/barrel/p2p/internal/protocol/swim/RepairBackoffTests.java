package io.barrel.p2p.internal.protocol.swim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The rules of docs/contributing/protocol.md, Overload. */
class RepairBackoffTests {

    private int members = 17;
    private long rtt;
    private final RepairBackoff backoff = new RepairBackoff(() -> members, () -> rtt);

    @Test
    void slowResponsesStretchWavesTimeoutsAndSuspicions() {
        rtt = 400;
        backoff.onTimer(40, 0);

        assertThat(backoff.probeWaveMillis(0, 0)).isEqualTo(2_000);
        assertThat(backoff.pingMillis(0)).isEqualTo(800);
        assertThat(backoff.idleMillis(0)).isEqualTo(3_200);
        assertThat(backoff.suspicionMillis(0)).isEqualTo(6_400);
    }

    @Test
    void longRoundTripsAloneCauseNoBackoff() {
        rtt = 1_000;

        assertNoBackoff(0);
    }

    @Test
    void smallClusterNeverBacksOff() {
        members = 16;
        rtt = 1_000;
        backoff.onTimer(1_000, 0);

        assertNoBackoff(0);
    }

    @Test
    void backoffIsBoundedAndEndsWhenResponsesHaveBeenFastForAWhile() {
        rtt = 60_000;
        backoff.onTimer(40, 0);
        assertThat(backoff.idleMillis(0)).isEqualTo(12_000);

        rtt = 1;

        assertThat(backoff.idleMillis(5_000)).isEqualTo(12_000);
        assertThat(backoff.idleMillis(10_000)).isEqualTo(6_000);
        assertNoBackoff(18_000);
    }

    @Test
    void lateTimerDelaysOnlyWaves() {
        rtt = 250;
        backoff.onTimer(39, 0);
        assertNoBackoff(0);

        backoff.onTimer(40, 0);

        assertThat(backoff.waveMillis(1_999, 1_999)).isEqualTo(1_250);
        assertThat(backoff.idleMillis(1_999)).isZero();
        assertThat(backoff.suspicionMillis(1_999)).isZero();
        assertNoBackoff(2_000);
    }

    @Test
    void lateTimersDelayOnlyTheFirstTwoSecondsOfARepair() {
        backoff.onTimer(100, 1_900);

        assertThat(backoff.waveMillis(0, 1_999)).isPositive();
        assertThat(backoff.waveMillis(0, 2_000)).isZero();
    }

    @Test
    void quorumLeavesOnlySuspicionsAndTheWavesOfALeaveToBackOff() {
        backoff.setMayHaveQuorum(() -> true);
        rtt = 400;
        backoff.onTimer(40, 0);

        assertThat(backoff.probeWaveMillis(0, 0)).isZero();
        assertThat(backoff.waveMillis(0, 0)).isEqualTo(2_000);
        assertThat(backoff.idleMillis(0)).isZero();
        assertThat(backoff.suspicionMillis(0)).isEqualTo(6_400);
    }

    private void assertNoBackoff(long now) {
        assertThat(backoff.waveMillis(now, now)).isZero();
        assertThat(backoff.pingMillis(now)).isZero();
        assertThat(backoff.idleMillis(now)).isZero();
        assertThat(backoff.suspicionMillis(now)).isZero();
    }
}
