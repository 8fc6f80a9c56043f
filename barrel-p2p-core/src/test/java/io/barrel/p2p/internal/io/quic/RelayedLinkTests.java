package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** A link whose packets go over another node. */
class RelayedLinkTests {

    private static final Route ROUTE =
            new Route(List.of(NodeId.of("a@test"), NodeId.of("relay@test"), NodeId.of("b@test")));

    private final Queue<Integer> packetSizes = new ConcurrentLinkedQueue<>();

    /** The relay closes its own link to a node that sends one. */
    @Test
    void noPacketIsEmptyFromTheDialToTheClose() {
        try (TransportTestNode a = TransportTestNode.start("a");
                TransportTestNode b = TransportTestNode.start("b")) {
            forward(a, b);
            forward(b, a);
            a.run(() -> a.transport.dial(DialRequest.over(ROUTE, b.address(), 0, AWAIT_TIMEOUT.toMillis())));
            await().atMost(AWAIT_TIMEOUT).until(() -> !a.links.isEmpty());
            a.send(a.lastLink(), Protocols.MEMBERSHIP, new byte[10_000]);
            await().atMost(AWAIT_TIMEOUT).until(() -> b.frames.size() == 1);

            a.run(() -> a.lastLink().close(CloseReason.IDLE));

            await().atMost(AWAIT_TIMEOUT).until(() -> !a.ends.isEmpty() && !b.ends.isEmpty());
        }

        assertThat(packetSizes).isNotEmpty().doesNotContain(0);
    }

    private void forward(TransportTestNode from, TransportTestNode to) {
        from.onRelay = (route, packet) -> {
            packetSizes.add(packet.remaining());
            to.transport.loop().execute(() -> to.transport.receive(route.reversed(), packet));
        };
    }
}
