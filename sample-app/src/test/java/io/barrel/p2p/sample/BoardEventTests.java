package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.NodeLeft;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BoardEventTests {

    private static final Instant AT = Instant.parse("2026-01-02T03:04:05Z");

    @Test
    void eventIsShownWithItsDescription() {
        PeerDown down = new PeerDown(NodeId.of("orders-1@host"), DownReason.NODEDOWN);

        assertThat(BoardEvent.of(down, 7, AT))
                .isEqualTo(new BoardEvent(7, AT, "peer_down", "orders-1@host", "nodedown", down.text()));
    }

    @Test
    void eventOfThisNodeHasNoOther() {
        assertThat(BoardEvent.of(new NodeLeft(), 1, AT))
                .isEqualTo(new BoardEvent(1, AT, "node_left", null, null, "Left the cluster"));
    }
}
