package io.barrel.p2p.internal.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.internal.protocol.hyparview.ViewState;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class DepartureTrackerTests {

    private static final NodeId PEER = NodeId.of("b@test");
    private static final ViewState EMPTY = new ViewState(List.of(), List.of());

    private final DepartureTracker losses = new DepartureTracker();

    @Test
    void isolationEndsWhenTheRosterLearnsThatTheLostPeerHasLeft() {
        losses.onPeerDown(new PeerDown(PEER, DownReason.NODEDOWN));
        NodeSnapshot isolated = new NodeSnapshot(EMPTY, List.of(), NodeState.JOINED, 0, 0)
                .next(EMPTY, List.of(), false, losses.departed(node -> false), 1, 1);
        assertThat(isolated.node()).isEqualTo(NodeState.ISOLATED);

        NodeSnapshot later = isolated.next(EMPTY, List.of(), false, losses.departed(PEER::equals), 1, 2);

        assertThat(later.node()).isEqualTo(NodeState.JOINING);
        assertThat(later.departed()).isOne();
    }

    @Test
    void peerStaysDepartedWhenTheRosterForgetsIt() {
        losses.onPeerDown(new PeerDown(PEER, DownReason.DROPPED));

        assertThat(losses.departed(PEER::equals)).isOne();
        assertThat(losses.departed(node -> false)).isOne();
    }
}
