package io.barrel.p2p.internal.protocol.relay;

import static io.barrel.p2p.internal.protocol.relay.StubRelayPorts.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node that wants a link to a member which may have to go over its neighbour. */
class RelayManagerTests {

    private static final NodeId SELF = NodeId.of("self@test");
    private static final NodeId NEIGHBOUR = NodeId.of("neighbour@test");
    private static final Peer FAR = new Peer(NodeId.of("far@test"), new PeerAddress("far", 9_100));
    private static final Route ROUTE = new Route(List.of(SELF, NEIGHBOUR, FAR.node()));

    private final StubRelayPorts nodes = new StubRelayPorts(FAR);
    private final List<Object> outputs = new ArrayList<>();
    private final RelayManager relays = new RelayManager(
            SELF,
            RelayConfig.DEFAULT,
            nodes,
            new SplittableRandom(5),
            StubRelayPorts.effects(outputs),
            (node, detail) -> outputs.add(call("unreachable", node, detail)));

    @BeforeEach
    void linkTheNeighbour() {
        nodes.linked.add(NEIGHBOUR);
    }

    private List<Object> taken() {
        List<Object> taken = outputs.stream()
                .filter(output -> !(output instanceof RecordingEffects.Schedule))
                .toList();
        outputs.clear();
        return taken;
    }

    /** The neighbour answers the question for a route. */
    private void reply(boolean found) {
        RelayMessage.Request request = outputs.stream()
                .filter(RecordingEffects.Send.class::isInstance)
                .map(output -> (RelayMessage.Request) ((RecordingEffects.Send) output).message(RelayMessage.class))
                .findFirst()
                .orElseThrow();
        outputs.clear();
        List<NodeId> path = found ? ROUTE.nodes() : List.of(SELF, NEIGHBOUR);
        relays.onReceived(NEIGHBOUR, new RelayMessage.Reply(request.id(), found, path), 0);
    }

    private void linkOverTheNeighbour() {
        relays.connect(FAR, 0);
        relays.onConnectFailed(FAR.node(), false, "nothing answered", 0);
        reply(true);
        relays.onLinked(FAR.node(), ROUTE);
        outputs.clear();
    }

    @Test
    void nodeThatCannotBeDialledIsLinkedOverRelays() {
        relays.connect(FAR, 0);
        assertThat(taken()).containsExactly(new RecordingEffects.Connect(FAR));
        relays.onConnectFailed(FAR.node(), false, "nothing answered", 0);
        reply(true);

        assertThat(taken()).containsExactly(call("connectOver", FAR, ROUTE, "nothing answered"));
        relays.onLinked(FAR.node(), ROUTE);
        assertThat(relays.isRelayed(FAR.node())).isTrue();
    }

    @Test
    void nodeWithoutAnyRouteIsUnreachableForTheFirstReason() {
        relays.connect(FAR, 0);
        relays.onConnectFailed(FAR.node(), false, "nothing answered", 0);
        reply(false);

        assertThat(taken()).containsExactly(call("unreachable", FAR.node(), "nothing answered"));
    }

    @Test
    void noRouteIsSearchedToANodeThatRefuses() {
        relays.connect(FAR, 0);
        taken();
        relays.onConnectFailed(FAR.node(), true, "revoked", 0);

        assertThat(taken()).containsExactly(call("unreachable", FAR.node(), "revoked"));
    }

    @Test
    void knownRouteIsTriedFirstAndThenADirectPath() {
        linkOverTheNeighbour();
        relays.onUnlinked(FAR.node());
        relays.connect(FAR, 0);
        assertThat(taken()).containsExactly(call("connectOver", FAR, ROUTE, null));

        relays.onConnectFailed(FAR.node(), false, "too late", 0);

        assertThat(taken()).containsExactly(new RecordingEffects.Connect(FAR));
    }

    @Test
    void linkOverANodeThatIsGoneEnds() {
        linkOverTheNeighbour();
        nodes.linked.remove(NEIGHBOUR);

        relays.onUnlinked(NEIGHBOUR);

        assertThat(taken()).containsExactly(call("abandon", ROUTE));
    }

    @Test
    void directPathIsRetriedForAsLongAsThereIsNone() {
        linkOverTheNeighbour();
        relays.onTimer(new RelayTimer.Renew(), 60_000);
        assertThat(outputs)
                .contains(call("renew", FAR.node()))
                .hasAtLeastOneElementOfType(RecordingEffects.Schedule.class);
        outputs.clear();

        relays.onLinked(FAR.node(), null);
        relays.onTimer(new RelayTimer.Renew(), 120_000);

        assertThat(outputs).isEmpty();
        assertThat(relays.isRelayed(FAR.node())).isFalse();
    }

    @Test
    void anotherNodeLearnsWhetherThisOneReachesAThird() {
        relays.onReceived(NEIGHBOUR, new RelayMessage.Request(7, FAR.node(), 3, List.of(NEIGHBOUR)), 0);
        assertThat(taken()).containsExactly(new RecordingEffects.Connect(FAR));

        relays.onLinked(FAR.node(), null);

        assertThat(taken())
                .containsExactly(new RecordingEffects.Send(
                        NEIGHBOUR, new RelayMessage.Reply(7, true, List.of(NEIGHBOUR, SELF, FAR.node()))));
    }
}
