package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.io.quic.UdpRelay;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.PeerAddress;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class SlowLinkTests extends LocalNodesTest {

    private static final int BURST = 1_600;

    @Test
    void nodeThatStopsDuringABurstLeavesAndReportsTheRest() {
        LocalNode a = start("a");
        LocalNode b = start("b");
        int port = Integer.parseInt(a.contact().replaceAll(".*:", ""));
        UdpRelay.Loss slow = (toServer, number, datagram) -> {
            if (toServer) {
                // At most 5 MB a second.
                LockSupport.parkNanos(200L * datagram.length);
            }
            return false;
        };
        try (UdpRelay relay = new UdpRelay(new PeerAddress("127.0.0.1", port), slow)) {
            b.p2p.membership().join("127.0.0.1:" + relay.address().port());
            await().until(() ->
                    nodes.stream().allMatch(node -> node.p2p.roster().count(MemberStatus.ALIVE) == 2));
            AtomicInteger received = new AtomicInteger();
            a.p2p.gossip().subscribe("rows", broadcast -> received.incrementAndGet());
            MeterRegistry meters = new SimpleMeterRegistry();
            b.p2p.metrics().bindTo(meters);
            for (int i = 0; i < BURST; i++) {
                b.p2p.gossip().publish("rows", new byte[10_000]);
            }

            b.p2p.stop();

            await().until(() -> a.p2p.roster().member(b.name).orElseThrow().status(), MemberStatus.LEFT::equals);
            FunctionCounter reported =
                    meters.get("barrel.p2p.failures").tag("kind", "publish").functionCounter();
            await().untilAsserted(() -> assertThat(received.get() + reported.count())
                    .as("%s received, %s reported", received, reported.count())
                    .isGreaterThanOrEqualTo(BURST));
        }
    }
}
