package io.barrel.p2p.internal.io.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.link.StallDetector.Action;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** In virtual time: a tick each quarter of a second. */
class StallDetectorTests {

    private static final long IDLE = 1_000;
    private static final long TICK = 250;

    private final StallDetector detector = new StallDetector(IDLE, () -> this.minIdleMillis);
    private final List<Action> advice = new ArrayList<>();
    private long now = 5_000;
    private long repeated;
    private long received;
    private long arrived;
    private boolean waits;
    private long minIdleMillis;

    /** What happens in each tick. */
    private void ticks(int count, boolean repeats, boolean isReceiving, boolean answers, int arriving) {
        for (int i = 0; i < count; i++) {
            now += TICK;
            repeated += repeats ? 2 : 0;
            received += isReceiving ? 1 : 0;
            arrived += arriving;
            advice.add(detector.tick(now, repeated, received, waits));
            if (answers) {
                detector.onProbeResponse(arrived);
            }
        }
    }

    private void linkThatWorked() {
        detector.onFrameSent();
        ticks(2, false, true, true, 1_000);
        advice.clear();
    }

    @Test
    void narrowerPathAsksForSmallerPacketsAndThenForAnotherLink() {
        linkThatWorked();
        ticks(30, true, true, true, 0);
        assertThat(advice).contains(Action.SHRINK, Action.REPLACE);
        assertThat(advice.indexOf(Action.SHRINK)).isEqualTo(2);
        assertThat(advice.indexOf(Action.REPLACE)).isEqualTo(7);
    }

    @Test
    void linkIsReplacedLaterWhileResponsesAreSlow() {
        linkThatWorked();
        minIdleMillis = 3 * IDLE;

        ticks(30, true, true, true, 0);

        assertThat(advice.indexOf(Action.REPLACE)).isEqualTo(15);
    }

    @Test
    void smallerPacketsThatGetThroughEndTheSuspicion() {
        linkThatWorked();
        while (!advice.contains(Action.SHRINK)) {
            ticks(1, true, true, true, 0);
        }
        ticks(1, true, true, true, 1_200);
        ticks(20, false, true, true, 0);
        assertThat(advice).doesNotContain(Action.REPLACE);
        assertThat(detector.isActive()).isFalse();
    }

    @Test
    void lostProbesDoNotHideAStall() {
        linkThatWorked();
        ticks(30, true, true, false, 0);
        assertThat(advice).contains(Action.REPLACE);
    }

    @Test
    void slowLinkOnWhichMuchIsLostIsNotAbandoned() {
        linkThatWorked();
        for (int i = 0; i < 100; i++) {
            ticks(3, true, true, true, 0);
            ticks(1, true, true, true, 1);
        }
        assertThat(advice).doesNotContain(Action.REPLACE);
    }

    @Test
    void peerThatDoesNotReadIsLeftAlone() {
        linkThatWorked();
        for (int i = 0; i < 100; i++) {
            detector.onFrameSent();
            ticks(1, false, true, true, 0);
        }
        assertThat(advice).containsOnly(Action.NONE);
    }

    @Test
    void linkOnWhichNothingMovesThoughThePeerAnswersIsReplaced() {
        linkThatWorked();
        waits = true;
        ticks(10, false, true, true, 0);
        assertThat(advice).contains(Action.UNBLOCK).doesNotContain(Action.SHRINK, Action.REPLACE);
        assertThat(advice.indexOf(Action.UNBLOCK)).isEqualTo(4);
    }

    /** What was retransmitted had arrived, but the confirmation was lost together with the permission to send more. */
    @Test
    void linkThatStallsAfterRetransmissionsIsReplaced() {
        linkThatWorked();
        waits = true;
        ticks(1, true, true, true, 0);
        ticks(10, false, true, true, 0);
        assertThat(advice).contains(Action.UNBLOCK).doesNotContain(Action.SHRINK, Action.REPLACE);
        assertThat(advice.indexOf(Action.UNBLOCK)).isEqualTo(5);
    }

    @Test
    void linkWithSmallerPacketsOnWhichNothingMovesIsReplaced() {
        linkThatWorked();
        while (!advice.contains(Action.SHRINK)) {
            ticks(1, true, true, true, 0);
        }
        ticks(1, true, true, true, 1_200);
        advice.clear();
        waits = true;
        ticks(3, true, true, true, 0);
        ticks(10, false, true, true, 0);
        assertThat(advice).contains(Action.UNBLOCK).doesNotContain(Action.REPLACE);
    }

    @Test
    void linkThatIsAlwaysFullIsNotReplacedWhileAnythingArrives() {
        linkThatWorked();
        waits = true;
        for (int i = 0; i < 100; i++) {
            ticks(3, false, true, true, 0);
            ticks(1, false, true, true, 1);
        }
        assertThat(advice).containsOnly(Action.PROBE);
    }

    @Test
    void fullLinkToAPeerThatDoesNotAnswerIsNotReplaced() {
        linkThatWorked();
        waits = true;
        ticks(100, false, true, false, 0);
        assertThat(advice).doesNotContain(Action.UNBLOCK);
        assertThat(detector.isActive()).isTrue();
    }

    /** Where neither end watches, the peer may have no reason to speak. */
    @Test
    void smallerPacketsAreEventuallyTriedThoughThePeerIsSilent() {
        linkThatWorked();
        ticks(30, true, false, false, 0);
        assertThat(advice.indexOf(Action.SHRINK)).isEqualTo(4 * IdleDetector.TICKS_PER_TIMEOUT);
        assertThat(advice).doesNotContain(Action.REPLACE);
    }

    @Test
    void peerThatIsStoppedIsNotAbandoned() {
        linkThatWorked();
        // What was in flight when it stopped is still received.
        ticks(1, true, true, true, 0);
        ticks(100, true, false, false, 0);
        assertThat(advice).doesNotContain(Action.REPLACE);
    }

    @Test
    void timeInWhichWeWereStoppedDoesNotCount() {
        linkThatWorked();
        for (int i = 0; i < 50; i++) {
            ticks(2, true, true, true, 0);
            now += 60_000;
        }
        assertThat(advice).containsOnly(Action.PROBE);
    }

    @Test
    void ticksEndSoonAfterTheLastFrame() {
        assertThat(detector.isActive()).isFalse();
        linkThatWorked();
        detector.onFrameSent();
        ticks(3, false, true, true, 0);
        assertThat(detector.isActive()).isTrue();
        ticks(1, false, true, true, 0);
        assertThat(detector.isActive()).isFalse();
        assertThat(advice).containsOnly(Action.NONE);
    }
}
