package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.link.ManualLoop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeepAliveSchedulerTests {

    private static final long PERIOD = 100;

    private final ManualLoop loop = new ManualLoop();
    private final KeepAliveScheduler scheduler = new KeepAliveScheduler(loop, PERIOD);
    private final List<Long> checks = new ArrayList<>();

    private void check() {
        checks.add(loop.now());
    }

    @Test
    void linksThatComeAtDifferentTimesAreCheckedAtTheSameTime() {
        scheduler.register(this::check);
        loop.advance(PERIOD / 2);
        scheduler.register(this::check);
        loop.advance(3 * PERIOD);
        assertThat(checks).containsExactly(PERIOD, 2 * PERIOD, 2 * PERIOD, 3 * PERIOD, 3 * PERIOD);
    }

    @Test
    void linkIsNotCheckedAfterItLeft() {
        Runnable check = this::check;
        KeepAliveScheduler.Group group = scheduler.register(check);
        loop.advance(PERIOD);
        group.deregister(check);
        loop.advance(10 * PERIOD);
        assertThat(checks).containsExactly(PERIOD);
    }

    @Test
    void linkThatLeavesDuringATickIsNotChecked() {
        Runnable last = this::check;
        KeepAliveScheduler.Group[] group = new KeepAliveScheduler.Group[1];
        scheduler.register(() -> group[0].deregister(last));
        group[0] = scheduler.register(last);
        loop.advance(10 * PERIOD);
        assertThat(checks).isEmpty();
    }

    @Test
    void manyLinksFormSeveralGroups() {
        for (int i = 0; i < 3 * KeepAliveScheduler.LINKS_PER_GROUP; i++) {
            scheduler.register(this::check);
            loop.advance(1);
        }
        loop.advance(2 * PERIOD);
        checks.clear();
        loop.advance(PERIOD);
        assertThat(checks).hasSize(3 * KeepAliveScheduler.LINKS_PER_GROUP);
        assertThat(new HashSet<>(checks)).hasSize(3);
    }

    @Test
    void loopSleepsWhenAllLinksHaveLeft() {
        Runnable check = this::check;
        scheduler.register(check).deregister(check);
        loop.advance(PERIOD);
        assertThat(loop.isIdle()).isTrue();
    }
}
