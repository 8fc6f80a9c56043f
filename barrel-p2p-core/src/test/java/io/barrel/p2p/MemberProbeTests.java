package io.barrel.p2p;

import static org.awaitility.Awaitility.await;

import io.barrel.p2p.engine.ChannelGcConfig;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.roster.RosterConfig;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real node carries out the probes of its roster. */
@Tag("long")
@Tag("extended")
class MemberProbeTests extends LocalNodesTest {

    private static final int NODES = 5;

    @Test
    void membersWithoutALinkAreDialledPeriodically() {
        Duration never = Duration.ofHours(1);
        HyParViewConfig quiet = HyParViewConfig.builder()
                .activeSize(3)
                .shufflePeriod(never)
                .healPeriod(never)
                .rotatePeriod(never)
                .build();
        RosterConfig roster =
                RosterConfig.builder().probePeriod(Duration.ofSeconds(1)).build();
        start(
                NODES,
                builder -> builder.membership(quiet)
                        .roster(roster)
                        .channelGc(new ChannelGcConfig(Duration.ofMillis(100), Duration.ZERO)));
        long before = handshakes();

        await().atMost(Duration.ofSeconds(20)).until(this::handshakes, count -> count >= before + 2 * NODES);
    }

    private long handshakes() {
        return nodes.stream()
                .mapToLong(node ->
                        node.p2p.authentication().orElseThrow().outgoing().ok())
                .sum();
    }
}
