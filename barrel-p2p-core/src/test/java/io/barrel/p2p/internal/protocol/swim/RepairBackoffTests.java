package io.barrel.p2p.internal.protocol.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The rules of docs/contributing/protocol.md, Overload. */
class RepairBackoffTests {

    private int members = 17;
    private long rtt;
    private final List<NodeId> neighbours = new ArrayList<>(List.of(NodeId.of("a@host")));
    private final RepairBackoff backoff =
            new RepairBackoff(() -> members, new RoundTrips(neighbours, node -> rtt * 1_000_000));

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
    void onlyQueueingStartsABackoffButTimeoutsUseTheWholeRoundTrip() {
        run(600, 0, 0, 20_000);
        run(720, 100, 20_000, 30_000);
        assertThat(backoff.isBackingOff(30_000)).isFalse();

        run(1_000, 100, 30_000, 32_000);

        assertThat(backoff.idleMillis(32_000)).isEqualTo(8_000);
        run(600, 100, 32_000, 42_000);
        assertThat(backoff.isBackingOff(42_000)).isFalse();
    }

    @Test
    void onePauseThatDelaysAllResponsesStartsNoBackoff() {
        run(280, 0, 0, 20_000);

        run(580, 300, 20_000, 20_250);

        assertThat(backoff.isBackingOff(20_250)).isFalse();
    }

    @Test
    void lastingOverloadIsNotTakenForDistance() {
        run(1, 0, 0, 5_000);

        run(400, 100, 5_000, 600_000);

        assertThat(backoff.idleMillis(600_000)).isEqualTo(3_200);
    }

    @Test
    void linkThatIsOpenedDuringAnOverloadKeepsTheBackoff() {
        run(1, 0, 0, 5_000);
        run(400, 100, 5_000, 10_000);

        neighbours.set(0, NodeId.of("b@host"));
        run(400, 100, 10_000, 60_000);

        assertThat(backoff.idleMillis(60_000)).isEqualTo(3_200);
    }

    @Test
    void distantNodeThatReplacesAllItsLinksWhileThrottledDoesNotBackOff() {
        run(600, 0, 0, 20_000);

        neighbours.clear();
        run(600, 100, 20_000, 22_000);
        neighbours.add(NodeId.of("b@host"));
        run(600, 100, 22_000, 25_000);

        assertThat(backoff.isBackingOff(25_000)).isFalse();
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

    /** Lets timers fire that late, while round trips take that long. */
    private void run(long rttMillis, long lateMillis, long from, long until) {
        rtt = rttMillis;
        for (long now = from + 250; now <= until; now += 250) {
            backoff.onTimer(lateMillis, now);
        }
    }

    private void assertNoBackoff(long now) {
        assertThat(backoff.waveMillis(now, now)).isZero();
        assertThat(backoff.pingMillis(now)).isZero();
        assertThat(backoff.idleMillis(now)).isZero();
        assertThat(backoff.suspicionMillis(now)).isZero();
    }
}
