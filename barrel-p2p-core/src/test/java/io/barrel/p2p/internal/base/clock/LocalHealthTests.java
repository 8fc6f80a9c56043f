package io.barrel.p2p.internal.base.clock;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The arithmetic of docs/contributing/protocol.md, Local health. Peers need 4 s to mark the node dead. */
class LocalHealthTests {

    private static final long DETECTION_MILLIS = 4_000;

    private final LocalHealth health = new LocalHealth();
    private long now;

    /** Returns whether the pauses are too long. */
    private boolean pause(long millis) {
        if (!health.isDegraded()) {
            health.degrade(now + DETECTION_MILLIS);
        }
        now += millis;
        return health.advance(millis, 0, now);
    }

    private void run(long millis) {
        for (long end = now + millis; now < end; ) {
            now += 25;
            health.advance(0, 25, now);
        }
    }

    private boolean mayBeReplaced(long time) {
        health.checkDeadline(time);
        return health.mayBeReplaced();
    }

    @Test
    void onePauseOfTwoAndAHalfSecondsIsTooLong() {
        assertThat(pause(2_499)).isFalse();
        assertThat(health.mayBeReplaced()).isFalse();
        health.recover();

        assertThat(pause(2_500)).isTrue();
        assertThat(health.mayBeReplaced()).isTrue();
    }

    @Test
    void pausesThatAddUpCountOnlyWhenPeersCanHaveNoticed() {
        pause(1_500);
        pause(1_000);
        run(1_475);
        assertThat(health.mayBeReplaced()).isFalse();

        run(25);
        assertThat(health.mayBeReplaced()).isTrue();
    }

    @Test
    void nodeThatRunsAsLongAsItPausesKeepsItsWork() {
        for (int i = 0; i < 10; i++) {
            pause(1_000);
            assertThat(health.isStarved()).isTrue();
            run(1_000);
            assertThat(health.isStarved()).isFalse();
        }
        assertThat(health.mayBeReplaced()).isFalse();
    }

    @Test
    void acknowledgementCancelsThePausesBeforeItsPing() {
        for (int i = 0; i < 10; i++) {
            pause(2_000);
            health.onAcknowledged(now, DETECTION_MILLIS, now);
        }
        assertThat(health.mayBeReplaced()).isFalse();
    }

    @Test
    void whatAnotherThreadHasSeenDuringAPauseHoldsUntilTheNodeHasCaughtUp() {
        pause(2_000);
        assertThat(mayBeReplaced(DETECTION_MILLIS)).isTrue();

        health.onAcknowledged(now, DETECTION_MILLIS, now);
        assertThat(health.mayBeReplaced()).isTrue();

        health.onCaughtUp(now);
        assertThat(health.mayBeReplaced()).isFalse();
        assertThat(health.isDegraded()).isTrue();
    }

    @Test
    void runsWaitForAnAcknowledgementForTwoAndAHalfSecondsOfRunningTime() {
        pause(1_000);
        run(2_475);
        pause(1_000);
        assertThat(health.awaitsAcknowledgement()).isTrue();

        run(25);
        assertThat(health.awaitsAcknowledgement()).isFalse();
    }

    @Test
    void degradedNodeHasReadOnlyUpToItsLastAcknowledgedPing() {
        pause(1_000);
        run(100);
        health.onAcknowledged(1_050, DETECTION_MILLIS, now);
        assertThat(health.readUntil(now)).isEqualTo(1_050);
        assertThat(health.awaitsAcknowledgement()).isFalse();

        health.recover();
        assertThat(health.readUntil(now)).isEqualTo(1_100);
        assertThat(mayBeReplaced(Long.MAX_VALUE - 1)).isFalse();
    }
}
