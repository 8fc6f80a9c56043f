package io.barrel.p2p.internal.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.FakeLink;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import org.junit.jupiter.api.Test;

class OverlaySendTests {

    private static final NodeId PEER = NodeId.of("peer@test");

    @Test
    void linkEndsIfThereIsNoMemoryForAMessageAndTheNodeContinues() {
        FakeLink link = FakeLink.to(PEER);
        link.withoutMemory = true;

        try (LogCapture log = new LogCapture("io.barrel.p2p.engine.Overlay")) {
            NodeDriver.send(link, 0, new GossipFrame(0, new GossipMessage.Prune()));

            assertThat(log.warnings())
                    .containsExactly("Closing the link to peer@test: there is no memory for a message to it");
        }
        assertThat(link.closed).isEqualTo(CloseReason.OVERFLOW);
    }
}
