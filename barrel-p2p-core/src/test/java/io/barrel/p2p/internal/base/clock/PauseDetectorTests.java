package io.barrel.p2p.internal.base.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.clock.NodeClock.Source;
import io.barrel.p2p.internal.base.clock.PauseDetector.Pause;
import io.barrel.p2p.wire.NodeId;
import org.junit.jupiter.api.Test;

/** The pauses of a node that has one neighbour. */
class PauseDetectorTests implements NodeClock.Witnesses {

    private static final long EPOCH = 1_700_000_000_000L;
    private static final long DAY = 86_400_000;

    private long now;
    private long ahead;
    private final NodeClock clock = new NodeClock(() -> EPOCH + now + ahead, 60_000, 30_000, 0);
    private final PauseDetector.Watch watch = clock.pauses().watch(3_000);

    @Override
    public boolean exist() {
        return true;
    }

    @Override
    public int connected() {
        return 1;
    }

    @Override
    public boolean isJoining() {
        return false;
    }

    private void inputAfter(long millis) {
        now += millis;
        clock.advance(now);
        clock.decide(this);
    }

    private void peerIsAhead(long millis, Source source) {
        clock.onPeerClock(NodeId.of("peer@h"), EPOCH + now + millis, source);
        clock.decide(this);
    }

    private void step() {
        inputAfter(0);
        ahead = DAY;
        inputAfter(0);
    }

    @Test
    void eachWatchGetsTheSumOfItsPausesOnce() {
        PauseDetector.Watch patient = clock.pauses().watch(10_000);
        inputAfter(DAY);
        inputAfter(2_999);
        inputAfter(3_000);
        inputAfter(4_000);

        assertThat(watch.isFresh(now, clock.millis())).isFalse();
        assertThat(watch.poll()).isEqualTo(new Pause(EPOCH + DAY + 2_999, 7_000, 7_000));
        assertThat(watch.poll()).isNull();
        assertThat(watch.isFresh(now, clock.millis())).isTrue();
        assertThat(patient.poll()).isNull();
    }

    @Test
    void suspensionIsAPauseOnceTheTimeIsConfirmed() {
        step();
        // It has waited in a buffer.
        peerIsAhead(0, Source.MESSAGE);
        assertThat(watch.poll()).isNull();
        assertThat(watch.isFresh(now, clock.millis())).isFalse();

        peerIsAhead(DAY, Source.HANDSHAKE);

        assertThat(watch.poll()).isEqualTo(new Pause(EPOCH, DAY, 0));
    }

    @Test
    void contradictedStepIsNoPause() {
        step();
        inputAfter(1_000);
        peerIsAhead(0, Source.MESSAGE);

        assertThat(clock.millis()).isEqualTo(EPOCH + now);
        assertThat(watch.isFresh(now, clock.millis())).isTrue();
    }

    @Test
    void unauthenticatedClockConfirmsNothing() {
        step();
        inputAfter(1_000);
        peerIsAhead(DAY, Source.REFUSED_HANDSHAKE);

        assertThat(clock.pauses().isTimeInDoubt()).isTrue();
    }
}
