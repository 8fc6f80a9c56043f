package io.barrel.p2p.internal.protocol.swim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LocalHealthMonitorTests {

    private static final long HOLD_OFF = 3_000;

    private final LocalHealthMonitor guard = new LocalHealthMonitor(HOLD_OFF);

    @Test
    void tickThatIsALittleLateIsNoPause() {
        guard.start(0);

        assertThat(guard.detectPause(1_500)).isZero();
        assertThat(guard.isHeldOff(1_500)).isFalse();
    }

    @Test
    void processThatWasStoppedHoldsOffForAWhile() {
        guard.start(0);

        assertThat(guard.detectPause(20_000)).isEqualTo(20_000);
        assertThat(guard.isHeldOff(20_000)).isTrue();
        assertThat(guard.isHeldOff(20_000 + HOLD_OFF)).isFalse();
    }

    @Test
    void onePauseIsReportedOnce() {
        guard.start(0);
        guard.detectPause(20_000);

        assertThat(guard.detectPause(20_000)).isZero();
        guard.onTick(20_000);
        assertThat(guard.detectPause(21_400)).isZero();
    }

    @Test
    void nothingIsAPauseBeforeTheStart() {
        assertThat(guard.detectPause(1_000_000)).isZero();
    }
}
