package io.barrel.p2p.internal.io.link;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IdleDetectorTests {

    private static final long IDLE = 1_000;
    private static final long TICK = 250;

    private final IdleDetector liveness = new IdleDetector(IDLE, () -> 0, 0, 10);

    @Test
    void peerThatAnswersIsNeverLost() {
        for (int tick = 1; tick < 100; tick++) {
            assertThat(liveness.tick(tick * TICK, 10 + tick)).isFalse();
        }
    }

    @Test
    void peerIsLostWhenAllKeepAlivesOfAnIdleTimeoutWentUnanswered() {
        assertThat(liveness.tick(250, 10)).isFalse();
        assertThat(liveness.tick(500, 10)).isFalse();
        assertThat(liveness.tick(750, 10)).isFalse();
        assertThat(liveness.tick(1_000, 10)).isTrue();
    }

    @Test
    void peerIsSilentFromTheFirstTickWithoutAPacket() {
        liveness.tick(250, 11);
        assertThat(liveness.isSilent()).isFalse();
        liveness.tick(500, 11);
        assertThat(liveness.isSilent()).isTrue();
        liveness.tick(750, 12);
        assertThat(liveness.isSilent()).isFalse();
    }

    @Test
    void onePacketStartsTheCountAfresh() {
        liveness.tick(250, 10);
        liveness.tick(500, 10);
        assertThat(liveness.tick(750, 11)).isFalse();
        assertThat(liveness.tick(1_000, 11)).isFalse();
        assertThat(liveness.tick(1_250, 11)).isFalse();
        assertThat(liveness.tick(1_500, 11)).isFalse();
        assertThat(liveness.tick(1_750, 11)).isTrue();
    }

    @Test
    void localPauseLeavesThePeerTimeToRespond() {
        liveness.tick(250, 10);
        liveness.tick(500, 10);
        liveness.tick(750, 10);
        assertThat(liveness.tick(60_000, 10)).isFalse();
        assertThat(liveness.tick(60_250, 10)).isFalse();
        assertThat(liveness.tick(60_500, 10)).isTrue();
    }

    @Test
    void processThatKeepsPausingSendsKeepAlivesAndNoticesADeadLink() {
        for (int tick = 1; tick <= IdleDetector.TICKS_PER_TIMEOUT; tick++) {
            assertThat(liveness.tick(tick * 2_000L, 10)).isFalse();
            assertThat(liveness.isSilent()).isTrue();
        }
        assertThat(liveness.tick(10_000, 10)).isTrue();
    }

    @Test
    void answerAfterAPauseKeepsThePeer() {
        liveness.tick(750, 10);
        assertThat(liveness.tick(60_000, 10)).isFalse();
        assertThat(liveness.tick(60_250, 11)).isFalse();
        assertThat(liveness.tick(60_500, 12)).isFalse();
    }

    @Test
    void clockMayWrapAround() {
        long now = Long.MAX_VALUE - 100;
        IdleDetector wrapping = new IdleDetector(IDLE, () -> 0, now, 0);
        for (int tick = 1; tick < IdleDetector.TICKS_PER_TIMEOUT; tick++) {
            now += TICK;
            assertThat(wrapping.tick(now, 0)).isFalse();
        }
        assertThat(wrapping.tick(now + TICK, 0)).isTrue();
    }
}
