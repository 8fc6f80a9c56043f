package io.barrel.p2p.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.LogCapture;
import io.barrel.p2p.gossip.GossipFrame;
import io.barrel.p2p.gossip.GossipMessage;
import io.barrel.p2p.transport.CloseReason;
import io.barrel.p2p.transport.FakeLink;
import io.barrel.p2p.wire.NodeId;
import org.junit.jupiter.api.Test;

class OverlaySendTests {

    private static final NodeId PEER = NodeId.of("peer@test");

    @Test
    void linkEndsIfThereIsNoMemoryForAMessageAndTheNodeGoesOn() {
        FakeLink link = FakeLink.to(PEER);
        link.withoutMemory = true;

        try (LogCapture log = new LogCapture(Overlay.class)) {
            Overlay.send(link, 0, new GossipFrame(0, new GossipMessage.Prune()));

            assertThat(log.warnings())
                    .containsExactly("Closing the link to peer@test: there is no memory for a message to it");
        }
        assertThat(link.closed).isEqualTo(CloseReason.OVERFLOW);
    }
}
