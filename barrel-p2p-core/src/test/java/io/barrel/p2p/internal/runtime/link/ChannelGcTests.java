package io.barrel.p2p.internal.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.FakeLink;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

class ChannelGcTests {

    private static final NodeId PEER = NodeId.of("peer@test");

    private final ManualLoop loop = new ManualLoop();
    private final LinkTable links = new LinkTable(NodeId.of("me@test"), LinkConfig.DEFAULT, loop, new NoOpLinkOwner());
    private final Set<NodeId> needed = new HashSet<>();
    private final Set<NodeId> owing = new HashSet<>();
    private final LongAdder reaped = new LongAdder();

    private ChannelGc gc(Duration minAge) {
        ChannelGc gc = new ChannelGc(
                Duration.ofSeconds(60),
                minAge,
                Duration.ofMillis(1_500),
                links,
                loop,
                needed::contains,
                owing::contains,
                reaped);
        gc.start();
        return gc;
    }

    private FakeLink link() {
        FakeLink link = FakeLink.to(PEER);
        links.linkUp(link, null);
        return link;
    }

    @Test
    void linkThatNobodyNeedsIsClosedAndCounted() {
        FakeLink link = link();
        gc(Duration.ofMinutes(5));

        loop.advance(359_000);
        assertThat(link.closed).isNull();
        loop.advance(1_000);
        assertThat(link.closed).isEqualTo(CloseReason.IDLE);
        assertThat(reaped.sum()).isEqualTo(1);
    }

    @Test
    void linkThatIsNeededOrYoungStays() {
        FakeLink link = link();
        gc(Duration.ofMinutes(11));
        loop.advance(600_000);
        assertThat(link.closed).isNull();

        needed.add(PEER);
        gc(Duration.ZERO);
        loop.advance(60_000);
        assertThat(link.closed).isNull();
    }

    @Test
    void silentPeerWithUnackedDataIsDisconnected() {
        FakeLink link = link();
        link.silence = loop::now;
        owing.add(PEER);
        needed.add(PEER);
        gc(Duration.ZERO);

        loop.advance(5_500);
        assertThat(link.closed).isNull();
        loop.advance(1_000);
        assertThat(link.closed).isEqualTo(CloseReason.IDLE);
        assertThat(reaped.sum()).isZero();
    }

    @Test
    void responsivePeerMayHaveUnackedDataForLong() {
        FakeLink link = link();
        link.silence = () -> 900;
        owing.add(PEER);
        needed.add(PEER);
        gc(Duration.ZERO);

        loop.advance(50_000);

        assertThat(link.closed).isNull();
    }

    @Test
    void peerThatAlwaysHadUnackedDataIsDisconnectedWhenItFallsSilent() {
        FakeLink link = link();
        owing.add(PEER);
        needed.add(PEER);
        gc(Duration.ZERO);
        loop.advance(60_000);

        long receivedAt = loop.now();
        link.silence = () -> loop.now() - receivedAt;
        loop.advance(4_500);
        assertThat(link.closed).isNull();
        loop.advance(1_000);
        assertThat(link.closed).isEqualTo(CloseReason.IDLE);
    }

    @Test
    void silenceFromBeforeAMessageDoesNotCountAgainstThePeer() {
        FakeLink link = link();
        link.silence = () -> loop.now() + 60_000;
        needed.add(PEER);
        gc(Duration.ZERO);
        loop.advance(10_000);

        owing.add(PEER);
        loop.advance(4_000);
        assertThat(link.closed).isNull();
        owing.clear();
        loop.advance(2_000);
        owing.add(PEER);
        loop.advance(4_000);
        assertThat(link.closed).isNull();
    }

    @Test
    void deathClosesALinkThatIsSilentAndNoOther() {
        FakeLink link = link();
        ChannelGc gc = gc(Duration.ZERO);
        MemberDown left = new MemberDown(PEER, 1, true, null, null);
        link.silence = () -> 1_000;
        gc.onMemberDown(left);
        assertThat(link.closed).isNull();

        link.silence = () -> 1_501;
        gc.onMemberDown(left);
        assertThat(link.closed).isEqualTo(CloseReason.IDLE);
    }

    @Test
    void linkToADeadMemberIsClosedUnlessItHadRecentTraffic() {
        FakeLink link = link();
        ChannelGc gc = gc(Duration.ZERO);
        MemberDown dead = new MemberDown(PEER, 1, false, NodeId.of("accuser@test"), SuspicionReason.LINK_LOST);

        link.silence = () -> 100;
        gc.onMemberDown(dead);
        assertThat(link.closed).isNull();

        link.silence = () -> 400;
        gc.onMemberDown(dead);
        assertThat(link.closed).isEqualTo(CloseReason.IDLE);
    }
}
