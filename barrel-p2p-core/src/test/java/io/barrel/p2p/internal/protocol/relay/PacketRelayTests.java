package io.barrel.p2p.internal.protocol.relay;

import static io.barrel.p2p.internal.protocol.relay.StubRelayPorts.call;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PacketRelayTests {

    private static final NodeId A = NodeId.of("a@test");
    private static final NodeId R = NodeId.of("r@test");
    private static final NodeId B = NodeId.of("b@test");
    private static final Route ROUTE = new Route(List.of(A, R, B));
    private static final ByteBuffer PACKET = ByteBuffer.wrap(new byte[] {1, 2, 3});

    private final StubRelayPorts nodes = new StubRelayPorts();
    private final List<Object> outputs = new ArrayList<>();
    private final List<Route> broken = new ArrayList<>();
    private PacketRelay relay = relayOf(R);

    private PacketRelay relayOf(NodeId self) {
        return new PacketRelay(self, nodes, StubRelayPorts.effects(outputs), broken::add);
    }

    @Test
    void packetIsForwardedToTheNextNode() {
        nodes.linked.add(B);

        relay.onReceived(A, new RelayMessage.Packet(ROUTE, 1, PACKET), 0);

        assertThat(outputs).singleElement().isInstanceOfSatisfying(RecordingEffects.Send.class, pass -> {
            assertThat(pass.to()).isEqualTo(B);
            assertThat(pass.lane()).isNotEqualTo(RecordingEffects.Send.CONTROL);
            assertThat(pass.message()).isEqualTo(new RelayMessage.Packet(ROUTE, 2, PACKET));
        });
    }

    @Test
    void packetForThisNodeArrivesWithTheReturnRoute() {
        relay = relayOf(B);

        relay.onReceived(R, new RelayMessage.Packet(ROUTE, 2, PACKET), 0);

        assertThat(outputs).containsExactly(call("onRelayedPacket", new Route(List.of(B, R, A)), PACKET));
    }

    @Test
    void packetThatCannotBeForwardedIsReportedLost() {
        nodes.linked.add(A);

        relay.onReceived(A, new RelayMessage.Packet(ROUTE, 1, PACKET), 0);

        assertThat(outputs)
                .containsExactly(
                        call("onDropped", RelayEffects.Dropped.PACKET),
                        new RecordingEffects.Send(A, new RelayMessage.Lost(ROUTE, 0)));
    }

    @Test
    void busyLinkLosesThePacketAndNotTheRoute() {
        nodes.linked.addAll(List.of(A, B));
        nodes.busy = true;

        relay.onReceived(A, new RelayMessage.Packet(ROUTE, 1, PACKET), 0);

        assertThat(outputs).containsExactly(call("onDropped", RelayEffects.Dropped.PACKET));
    }

    @Test
    void ownPacketWithoutALinkBreaksTheRoute() {
        relay = relayOf(A);

        relay.send(ROUTE, PACKET, 0);

        assertThat(broken).containsExactly(ROUTE);
    }

    @Test
    void reportOfALostPacketBreaksTheRouteAtItsOrigin() {
        relay = relayOf(A);

        relay.onReceived(R, new RelayMessage.Lost(ROUTE, 0));

        assertThat(broken).containsExactly(ROUTE);
    }

    @Test
    void linksInUseAreKnown() {
        nodes.linked.add(B);
        relay.onReceived(A, new RelayMessage.Packet(ROUTE, 1, PACKET), 0);

        assertThat(relay.isInUse(A, 0)).isTrue();
        assertThat(relay.isInUse(B, PacketRelay.IN_USE_MILLIS - 1)).isTrue();
        assertThat(relay.isInUse(B, PacketRelay.IN_USE_MILLIS)).isFalse();
    }

    @Test
    void routeThatDoesNotComeFromTheSenderIsRefused() {
        nodes.linked.add(B);
        NodeId liar = NodeId.of("liar@test");

        refused(() -> relay.onReceived(liar, new RelayMessage.Packet(ROUTE, 1, PACKET), 0));
        refused(() -> relay.onReceived(A, new RelayMessage.Packet(ROUTE, 0, PACKET), 0));
        refused(() -> relay.onReceived(A, new RelayMessage.Packet(ROUTE, 2, PACKET), 0));
        refused(() -> relay.onReceived(liar, new RelayMessage.Lost(ROUTE, 1)));
        refused(() -> relay.onReceived(B, new RelayMessage.Lost(ROUTE, 2)));
        assertThat(broken).isEmpty();
    }

    private static void refused(Runnable call) {
        assertThatExceptionOfType(MalformedInputException.class).isThrownBy(call::run);
    }
}
