package io.barrel.p2p.test.evidence;

import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.test.ReminderWorkload;
import io.barrel.p2p.test.SimCluster;
import io.barrel.p2p.test.SimSettings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many reminders, of which none is lost. */
@Tag("evidence")
class ReminderEvidenceTests {

    private static final int KILLS = 12;

    @Test
    void noneOfTenThousandIsLostThoughANodeIsKilledEveryFiveSeconds() {
        int nodes = 5;
        SimCluster cluster = SimCluster.of(nodes)
                .seed(37)
                .fullStack(SimSettings.DEFAULT)
                .joinedThrough(first())
                .settle(Duration.ofMinutes(1));
        ReminderWorkload watch = new ReminderWorkload(cluster, Duration.ofMillis(10));
        for (int node = 0; node < nodes; node++) {
            watch.handle(node);
        }
        cluster.settle(Duration.ofSeconds(10));
        for (int i = 0; i < 10_000; i++) {
            watch.schedule(i % nodes, "r" + i, Reminder.in(Duration.ofMillis(1_000 + 6L * i)));
        }
        cluster.settle(Duration.ofSeconds(1));
        for (int kill = 0; kill < KILLS; kill++) {
            cluster.settle(Duration.ofSeconds(3)).crash(node(kill % nodes)).settle(Duration.ofSeconds(2));
            cluster.start(node(kill % nodes));
            watch.handle(kill % nodes);
        }
        cluster.settle(Duration.ofMinutes(2));
        assertThat(watch.acknowledged()).hasSize(10_000);
        assertThat(watch.missing()).isEmpty();
        new Table("reminders", "kills", "runs_begun_twice")
                .add(watch.acknowledged().size(), KILLS, watch.begunTwice());
        // Those that were running, or whose end no other node knew.
        assertThat(watch.begunTwice()).isLessThanOrEqualTo(2 * KILLS);
    }
}
