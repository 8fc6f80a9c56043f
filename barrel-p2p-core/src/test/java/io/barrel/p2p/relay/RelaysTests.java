package io.barrel.p2p.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.RecordingEffects;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.p2p.wire.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node that wants a link to a member which may have to go over its neighbour. */
class RelaysTests {

    private static final NodeId SELF = NodeId.of("self@test");
    private static final NodeId NEIGHBOUR = NodeId.of("neighbour@test");
    private static final Peer FAR = new Peer(NodeId.of("far@test"), new PeerAddress("far", 9_100));
    private static final Route ROUTE = new Route(List.of(SELF, NEIGHBOUR, FAR.node()));

    private final LinkedNodes nodes = new LinkedNodes(FAR);
    private final List<ProtocolOutput> outputs = new ArrayList<>();
    private final Relays relays =
            new Relays(SELF, RelayConfig.DEFAULT, nodes, new SplittableRandom(5), new RecordingEffects<>(outputs::add));

    @BeforeEach
    void linkTheNeighbour() {
        nodes.linked.add(NEIGHBOUR);
    }

    private List<ProtocolOutput> taken() {
        List<ProtocolOutput> taken = outputs.stream()
                .filter(output -> !(output instanceof RecordingEffects.Schedule))
                .toList();
        outputs.clear();
        return taken;
    }

    /** The neighbour answers the question for a route. */
    private void answer(boolean found) {
        RelayMessage.Request request = outputs.stream()
                .filter(RecordingEffects.Send.class::isInstance)
                .map(output -> (RelayMessage.Request) ((RecordingEffects.Send) output).message(RelayMessage.class))
                .findFirst()
                .orElseThrow();
        outputs.clear();
        List<NodeId> path = found ? ROUTE.nodes() : List.of(SELF, NEIGHBOUR);
        relays.received(NEIGHBOUR, new RelayMessage.Reply(request.id(), found, path), 0);
    }

    private void linkOverTheNeighbour() {
        relays.connect(FAR, 0);
        relays.connectFailed(FAR.node(), false, "nothing answered", 0);
        answer(true);
        relays.linked(FAR.node(), ROUTE, 0);
        outputs.clear();
    }

    @Test
    void nodeThatCannotBeDialledIsLinkedOverOthers() {
        relays.connect(FAR, 0);
        assertThat(taken()).containsExactly(new RecordingEffects.Connect(FAR));
        relays.connectFailed(FAR.node(), false, "nothing answered", 0);
        answer(true);

        assertThat(taken()).containsExactly(new RelayOutput.ConnectOver(FAR, ROUTE, "nothing answered"));
        relays.linked(FAR.node(), ROUTE, 0);
        assertThat(relays.isRelayed(FAR.node())).isTrue();
    }

    @Test
    void nodeWithoutAnyWayIsUnreachableForTheFirstReason() {
        relays.connect(FAR, 0);
        relays.connectFailed(FAR.node(), false, "nothing answered", 0);
        answer(false);

        assertThat(taken()).containsExactly(new RelayOutput.Unreachable(FAR.node(), "nothing answered"));
    }

    @Test
    void nodeThatRefusesIsNotLookedForElsewhere() {
        relays.connect(FAR, 0);
        taken();
        relays.connectFailed(FAR.node(), true, "revoked", 0);

        assertThat(taken()).containsExactly(new RelayOutput.Unreachable(FAR.node(), "revoked"));
    }

    @Test
    void knownRouteIsTriedFirstAndThenADirectWay() {
        linkOverTheNeighbour();
        relays.unlinked(FAR.node(), 0);
        relays.connect(FAR, 0);
        assertThat(taken()).containsExactly(new RelayOutput.ConnectOver(FAR, ROUTE, null));

        relays.connectFailed(FAR.node(), false, "too late", 0);

        assertThat(taken()).containsExactly(new RecordingEffects.Connect(FAR));
    }

    @Test
    void linkOverANodeThatIsGoneEnds() {
        linkOverTheNeighbour();
        nodes.linked.remove(NEIGHBOUR);

        relays.unlinked(NEIGHBOUR, 0);

        assertThat(taken()).containsExactly(new RelayOutput.Abandon(ROUTE));
    }

    @Test
    void directWayIsTriedAgainForAsLongAsThereIsNone() {
        linkOverTheNeighbour();
        relays.fired(new RelayTimer.Renew(), 60_000);
        assertThat(outputs)
                .contains(new RelayOutput.Renew(FAR.node()))
                .hasAtLeastOneElementOfType(RecordingEffects.Schedule.class);
        outputs.clear();

        relays.linked(FAR.node(), null, 60_000);
        relays.fired(new RelayTimer.Renew(), 120_000);

        assertThat(outputs).isEmpty();
        assertThat(relays.isRelayed(FAR.node())).isFalse();
    }

    @Test
    void anotherNodeLearnsWhetherThisOneReachesAThird() {
        relays.received(NEIGHBOUR, new RelayMessage.Request(7, FAR.node(), 3, List.of(NEIGHBOUR)), 0);
        assertThat(taken()).containsExactly(new RecordingEffects.Connect(FAR));

        relays.linked(FAR.node(), null, 0);

        assertThat(taken())
                .containsExactly(new RecordingEffects.Send(
                        NEIGHBOUR, new RelayMessage.Reply(7, true, List.of(NEIGHBOUR, SELF, FAR.node()))));
    }
}
