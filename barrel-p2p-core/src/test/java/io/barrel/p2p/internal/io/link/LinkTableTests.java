package io.barrel.p2p.internal.io.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkTableTests {

    private static final NodeId SMALL = NodeId.of("a@test");
    private static final NodeId LARGE = NodeId.of("z@test");
    private static final LinkEnd LOST = new LinkEnd(LinkEnd.By.LOST, CloseReason.NONE);
    private static final DialFailure UNREACHABLE =
            new DialFailure(DialFailure.Kind.UNREACHABLE, null, "nothing answered");
    private static final DialFailure REFUSED =
            new DialFailure(DialFailure.Kind.AUTHENTICATION, AuthFailure.KEY_MISMATCH, "key_mismatch");

    private final ManualLoop loop = new ManualLoop();
    private final RecordingOwner recorder = new RecordingOwner();

    @Test
    void firstLinkIsReported() {
        LinkTable table = tableOf(SMALL);

        table.linkUp(inbound(1, LARGE), null);

        assertThat(recorder.lines).containsExactly("linked z@test");
        assertThat(table.accepts(table.link(LARGE).orElseThrow())).isTrue();
    }

    @Test
    void connectDialsOnceForAllWaiters() {
        LinkTable table = tableOf(SMALL);

        table.connect(peer(LARGE));
        table.connect(peer(LARGE));

        assertThat(recorder.dials).hasSize(1);
        assertThat(recorder.dials.get(0).racing()).isFalse();
    }

    @Test
    void connectToALinkedPeerIsAnsweredAtOnce() {
        LinkTable table = tableOf(SMALL);
        table.linkUp(inbound(1, LARGE), null);

        table.connect(peer(LARGE));

        assertThat(recorder.lines).containsExactly("linked z@test", "linked z@test");
        assertThat(recorder.dials).isEmpty();
    }

    @Test
    void crossingDialsKeepTheDialOfTheSmallerName() {
        for (boolean smallFirst : new boolean[] {true, false}) {
            for (NodeId self : List.of(SMALL, LARGE)) {
                NodeId other = self.equals(SMALL) ? LARGE : SMALL;
                LinkTable table = tableOf(self);
                FakeLink dialledBySmall = new FakeLink(1, other, self.equals(SMALL), 1, 0);
                FakeLink dialledByLarge = new FakeLink(2, other, self.equals(LARGE), 1, 0);

                table.linkUp(smallFirst ? dialledBySmall : dialledByLarge, null);
                table.linkUp(smallFirst ? dialledByLarge : dialledBySmall, null);

                assertThat(table.link(other)).containsSame(dialledBySmall);
                assertThat(recorder.lines.get(0)).isEqualTo("linked " + other);
                assertThat(recorder.lines.subList(1, recorder.lines.size()))
                        .isEqualTo(smallFirst ? List.of() : List.of("replaced " + other));
                recorder.lines.clear();
            }
        }
    }

    @Test
    void onlyTheDiallerClosesALoserAtOnce() {
        LinkTable small = tableOf(SMALL);
        FakeLink winner = dialled(1, LARGE);
        FakeLink loser = inbound(2, LARGE);
        small.linkUp(winner, null);
        small.linkUp(loser, null);
        loop.advance(DrainingLinks.GRACE_MILLIS - 1);
        assertThat(loser.closed).isNull();
        assertThat(small.accepts(loser)).isTrue();
        loop.advance(1);
        assertThat(loser.closed).isEqualTo(CloseReason.SUPERSEDED);

        LinkTable large = tableOf(LARGE);
        FakeLink own = dialled(3, SMALL);
        large.linkUp(inbound(4, SMALL), null);
        large.linkUp(own, null);
        loop.advance(0);
        assertThat(own.closed).isEqualTo(CloseReason.SUPERSEDED);
    }

    @Test
    void endOfALoserIsNoLossOfThePeer() {
        LinkTable table = tableOf(SMALL);
        FakeLink winner = dialled(1, LARGE);
        FakeLink loser = inbound(2, LARGE);
        table.linkUp(winner, null);
        table.linkUp(loser, null);

        table.linkDown(loser, new LinkEnd(LinkEnd.By.PEER, CloseReason.SUPERSEDED));

        assertThat(recorder.lines).containsExactly("linked z@test");
        assertThat(table.accepts(loser)).isFalse();
        loop.advance(DrainingLinks.GRACE_MILLIS);
        assertThat(loser.closed).isNull();
    }

    @Test
    void dialThatNamesTheLinkItReplacesWins() {
        LinkTable table = tableOf(SMALL);
        FakeLink old = dialled(1, LARGE);
        FakeLink replacement = new FakeLink(2, LARGE, false, 1, 1);
        table.linkUp(old, null);

        table.linkUp(replacement, null);

        assertThat(table.link(LARGE)).containsSame(replacement);
    }

    @Test
    void newerIncarnationEndsTheOldLinkFirst() {
        LinkTable table = tableOf(SMALL);
        FakeLink old = dialled(1, LARGE);
        table.linkUp(old, null);

        FakeLink reborn = new FakeLink(2, LARGE, false, 2, 0);
        table.linkUp(reborn, null);

        assertThat(recorder.lines)
                .containsExactly("linked z@test", "unlinked z@test LOST STALE_INCARNATION", "linked z@test");
        assertThat(old.closed).isEqualTo(CloseReason.STALE_INCARNATION);
        assertThat(table.accepts(old)).isFalse();
        assertThat(table.isStale(LARGE, old.session())).isTrue();
    }

    @Test
    void olderIncarnationIsRefused() {
        LinkTable table = tableOf(SMALL);
        FakeLink current = new FakeLink(1, LARGE, false, 2, 0);
        FakeLink ghost = new FakeLink(2, LARGE, false, 1, 0);
        table.linkUp(current, null);

        table.linkUp(ghost, null);

        assertThat(ghost.closed).isEqualTo(CloseReason.STALE_INCARNATION);
        assertThat(table.link(LARGE)).containsSame(current);
    }

    @Test
    void lostWatchedLinkIsRedialledBeforeTheLossIsReported() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);
        table.watch(LARGE, true);
        assertThat(link.watched).isTrue();

        table.linkDown(link, LOST);
        table.send(LARGE, frame(7));
        DialRequest redial = recorder.dials.get(0);
        FakeLink next = new FakeLink(2, LARGE, true, 1, 0);
        table.linkUp(next, redial);

        assertThat(redial.racing()).isTrue();
        assertThat(redial.replaces()).isEqualTo(1);
        assertThat(redial.timeoutMillis()).isEqualTo(1_000);
        assertThat(recorder.lines).containsExactly("linked z@test", "relinked z@test");
        assertThat(next.sent).extracting(Frame::protocol).containsExactly(7);
        assertThat(next.watched).isTrue();
    }

    @Test
    void redialMakesOneAttemptWhileResponsesAreSlow() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);
        table.watch(LARGE, true);
        recorder.minIdleMillis = 4_000;

        table.linkDown(link, LOST);

        assertThat(recorder.dials).extracting(DialRequest::racing).containsExactly(false);
    }

    @Test
    void redialIsBoundedHoweverLongARoundTripSeemedToTake() {
        LinkTable table = tableOf(SMALL);
        for (long[] rttAndBound : new long[][] {{0, 500}, {50, 500}, {200, 1_000}, {1_600, 3_000}}) {
            FakeLink link = dialled(rttAndBound[0] + 1, LARGE);
            link.rttMillis = rttAndBound[0];
            table.linkUp(link, null);
            table.watch(LARGE, true);
            table.linkDown(link, LOST);
            DialRequest redial = recorder.dials.get(recorder.dials.size() - 1);
            assertThat(redial.timeoutMillis()).isEqualTo(rttAndBound[1]);
            table.dialFailed(redial, new DialFailure(DialFailure.Kind.UNREACHABLE, null, "nothing answered"));
        }
    }

    @Test
    void failedRedialIsALossAndARefusedOneSaysSo() {
        for (DialFailure failure : List.of(UNREACHABLE, REFUSED)) {
            LinkTable table = tableOf(SMALL);
            FakeLink link = dialled(1, LARGE);
            table.linkUp(link, null);
            table.watch(LARGE, true);
            table.linkDown(link, LOST);

            table.dialFailed(recorder.dials.remove(0), failure);

            assertThat(recorder.lines.get(1))
                    .isEqualTo("unlinked z@test LOST NONE" + (failure.equals(REFUSED) ? " refused" : ""));
            recorder.lines.clear();
        }
    }

    @Test
    void unwatchedLinkThatFellSilentIsOnlyIdle() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);

        table.linkDown(link, LOST);

        assertThat(recorder.dials).isEmpty();
        assertThat(recorder.lines).containsExactly("linked z@test", "unlinked z@test LOST IDLE");
    }

    @Test
    void peerThatStoppedIsNotRedialled() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);
        table.watch(LARGE, true);

        table.linkDown(link, new LinkEnd(LinkEnd.By.PEER, CloseReason.SHUTDOWN));

        assertThat(recorder.dials).isEmpty();
        assertThat(recorder.lines).containsExactly("linked z@test", "unlinked z@test PEER SHUTDOWN");
    }

    @Test
    void inboundLinkDuringARedialEndsTheWait() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);
        table.watch(LARGE, true);
        table.linkDown(link, LOST);

        FakeLink theirs = new FakeLink(2, LARGE, false, 1, 1);
        table.linkUp(theirs, null);
        table.dialFailed(recorder.dials.get(0), UNREACHABLE);

        assertThat(table.link(LARGE)).containsSame(theirs);
        assertThat(recorder.lines).containsExactly("linked z@test", "relinked z@test");
    }

    @Test
    void failedDialWhileThePeerDialledUsIsNoFailure() {
        LinkTable table = tableOf(SMALL);
        table.connect(peer(LARGE));
        table.linkUp(inbound(1, LARGE), null);

        table.dialFailed(recorder.dials.get(0), UNREACHABLE);

        assertThat(recorder.lines).containsExactly("linked z@test");
    }

    @Test
    void failedDialIsReported() {
        LinkTable table = tableOf(SMALL);
        table.connect(peer(LARGE));

        table.dialFailed(recorder.dials.get(0), UNREACHABLE);

        assertThat(recorder.lines).containsExactly("connectFailed z@test");
        table.connect(peer(LARGE));
        assertThat(recorder.dials).hasSize(2);
    }

    @Test
    void framesWaitingForARedialAreBounded() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);
        table.watch(LARGE, true);
        table.linkDown(link, LOST);

        for (int i = 0; i < RedialBuffer.MAX_FRAMES + 10; i++) {
            table.send(LARGE, frame(7));
        }
        table.send(NodeId.of("nobody@test"), frame(7));

        assertThat(table.framesDropped()).isEqualTo(11);
    }

    @Test
    void linkOverRelaysIsDialledUnlessThereIsALinkOrADial() {
        LinkTable table = tableOf(SMALL);
        Route route = new Route(List.of(SMALL, NodeId.of("m@test"), LARGE));

        table.connect(peer(LARGE), route);
        table.connect(peer(LARGE), route);

        assertThat(recorder.dials).hasSize(1);
        assertThat(recorder.dials.get(0).route()).contains(route);
        table.dialFailed(recorder.dials.get(0), UNREACHABLE);
        assertThat(recorder.lines).containsExactly("connectFailed z@test");
    }

    @Test
    void dialOverRelaysDoesNotWaitForOneThatIsInFlight() {
        LinkTable table = tableOf(SMALL);
        Route route = new Route(List.of(SMALL, NodeId.of("m@test"), LARGE));

        table.connect(peer(LARGE));
        table.connect(peer(LARGE), route);
        assertThat(recorder.dials).hasSize(2);
        table.dialFailed(recorder.dials.get(0), UNREACHABLE);
        assertThat(recorder.lines).isEmpty();
        table.linkUp(dialled(3, LARGE), recorder.dials.get(1));

        assertThat(recorder.lines).containsExactly("linked z@test");
    }

    @Test
    void redialOfALostLinkIsNotOverruledByADialOverRelays() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);
        table.watch(LARGE, true);
        table.linkDown(link, LOST);

        table.connect(peer(LARGE), new Route(List.of(SMALL, NodeId.of("m@test"), LARGE)));

        assertThat(recorder.dials).hasSize(1);
        assertThat(recorder.dials.get(0).route()).isEmpty();
    }

    @Test
    void directLinkReplacesTheOneThatIsRenewed() {
        LinkTable table = tableOf(LARGE);
        FakeLink relayed = inbound(7, SMALL);
        table.linkUp(relayed, null);

        table.renew(SMALL);
        DialRequest dial = recorder.dials.get(0);
        assertThat(dial.replaces()).isEqualTo(7);
        table.linkUp(dialled(8, SMALL), dial);

        assertThat(recorder.lines).containsExactly("linked a@test", "replaced a@test");
        assertThat(table.link(SMALL)).map(Link::id).contains(8L);
    }

    @Test
    void renewalThatFailsChangesNothing() {
        LinkTable table = tableOf(SMALL);
        table.linkUp(inbound(7, LARGE), null);

        table.renew(LARGE);
        table.dialFailed(recorder.dials.get(0), UNREACHABLE);

        assertThat(recorder.lines).containsExactly("linked z@test");
        assertThat(table.link(LARGE)).isPresent();
    }

    private LinkTable tableOf(NodeId self) {
        return new LinkTable(self, LinkConfig.DEFAULT, loop, recorder);
    }

    private static FakeLink dialled(long id, NodeId peer) {
        return new FakeLink(id, peer, true, 1, 0);
    }

    private static FakeLink inbound(long id, NodeId peer) {
        return new FakeLink(id, peer, false, 1, 0);
    }

    @Test
    void redialQueueIsBoundedByBytesToo() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);
        table.watch(LARGE, true);
        table.linkDown(link, LOST);

        Frame mebibyte = new Frame(3, ByteBuffer.allocate(1 << 20));
        for (int i = 0; i < 6; i++) {
            table.send(LARGE, mebibyte);
        }
        FakeLink next = new FakeLink(2, LARGE, true, 1, 0);
        table.linkUp(next, recorder.dials.get(0));

        assertThat(next.sent).hasSize(4);
        assertThat(table.framesDropped()).isEqualTo(2);
    }

    @Test
    void evictedPeerIsIgnoredAndNotRedialled() {
        LinkTable table = tableOf(LARGE);
        FakeLink old = inbound(1, SMALL);
        FakeLink current = new FakeLink(2, SMALL, false, 1, 1);
        table.linkUp(old, null);
        table.watch(SMALL, true);
        table.linkUp(current, null);
        assertThat(table.accepts(old)).isTrue();

        table.evict(SMALL);
        table.linkDown(current, new LinkEnd(LinkEnd.By.US, CloseReason.REJECTED));
        table.linkDown(old, LOST);

        assertThat(old.closed).isEqualTo(CloseReason.REJECTED);
        assertThat(current.closed).isEqualTo(CloseReason.REJECTED);
        assertThat(table.accepts(old)).isFalse();
        assertThat(table.accepts(current)).isFalse();
        assertThat(table.links()).isEmpty();
        assertThat(recorder.dials).isEmpty();
        assertThat(recorder.lines).containsExactly("linked a@test", "replaced a@test", "unlinked a@test US REJECTED");
    }

    @Test
    void evictedPeerThatIsRedialledIsUnlinkedAndItsDialFails() {
        LinkTable table = tableOf(SMALL);
        FakeLink link = dialled(1, LARGE);
        table.linkUp(link, null);
        table.watch(LARGE, true);
        table.linkDown(link, LOST);
        table.send(LARGE, frame(3));

        table.evict(LARGE);
        table.dialFailed(recorder.dials.get(0), REFUSED);

        assertThat(table.framesDropped()).isEqualTo(1);
        assertThat(recorder.lines)
                .containsExactly("linked z@test", "unlinked z@test US REJECTED", "connectFailed z@test");
    }

    @Test
    void evictingAnUnlinkedPeerReportsNothing() {
        tableOf(SMALL).evict(LARGE);

        assertThat(recorder.lines).isEmpty();
    }

    private static Peer peer(NodeId node) {
        return new Peer(node, new PeerAddress("127.0.0.1", 9_000));
    }

    private static Frame frame(int protocol) {
        return new Frame(protocol, ByteBuffer.allocate(1));
    }

    /** What the table reported to its node, in order. */
    private static final class RecordingOwner implements LinkTable.Owner {

        private final List<String> lines = new ArrayList<>();
        private final List<DialRequest> dials = new ArrayList<>();
        /** Incarnations from there on are from the future. */
        private long future = Long.MAX_VALUE;

        private long minIdleMillis;

        @Override
        public long minIdleMillis() {
            return minIdleMillis;
        }

        @Override
        public int compareIncarnations(long incarnation, long other) {
            boolean ahead = incarnation >= future;
            return ahead == (other >= future) ? Long.compare(incarnation, other) : ahead ? -1 : 1;
        }

        @Override
        public void dial(DialRequest request) {
            dials.add(request);
        }

        @Override
        public void linked(Peer peer) {
            lines.add("linked " + peer.node());
        }

        @Override
        public void relinked(Peer peer) {
            lines.add("relinked " + peer.node());
        }

        @Override
        public void replaced(Peer peer) {
            lines.add("replaced " + peer.node());
        }

        @Override
        public void unlinked(NodeId peer, LinkEnd end, boolean refused) {
            lines.add("unlinked " + peer + " " + end.by() + " " + end.reason() + (refused ? " refused" : ""));
        }

        @Override
        public void connectFailed(NodeId peer, DialFailure failure) {
            lines.add("connectFailed " + peer);
        }
    }

    @Test
    void futureIncarnationLosesToAValidOne() {
        recorder.future = 100;
        LinkTable table = tableOf(SMALL);
        FakeLink ahead = new FakeLink(1, LARGE, false, 200, 0);
        table.linkUp(ahead, null);
        FakeLink present = new FakeLink(2, LARGE, false, 50, 0);
        assertThat(table.isStale(LARGE, present.session())).isFalse();

        table.linkUp(present, null);

        assertThat(table.link(LARGE)).containsSame(present);
        assertThat(ahead.closed).isEqualTo(CloseReason.STALE_INCARNATION);
        assertThat(table.isStale(LARGE, ahead.session())).isTrue();
    }

    @Test
    void peerThatKnowsTheLinkIsTheSameProcessInAnyIncarnation() {
        LinkTable table = tableOf(SMALL);
        table.linkUp(new FakeLink(1, LARGE, false, 200, 0), null);
        FakeLink renewed = new FakeLink(2, LARGE, false, 50, 1);
        assertThat(table.isStale(LARGE, renewed.session())).isFalse();

        table.linkUp(renewed, null);

        assertThat(table.link(LARGE)).containsSame(renewed);
        assertThat(recorder.lines).containsExactly("linked z@test", "replaced z@test");
        assertThat(table.isStale(LARGE, new FakeLink(3, LARGE, false, 49, 0).session()))
                .isTrue();
    }

    @Test
    void peerWhoseClockWasCorrectedStaysLinkedWhenItIsDialledAgain() {
        recorder.future = 100;
        LinkTable table = tableOf(SMALL);
        table.linkUp(dialled(1, LARGE, 200), null);
        DialRequest again = table.renewOnSameRoute(LARGE).orElseThrow();

        table.linkUp(dialled(2, LARGE, 50), again);

        assertThat(recorder.lines).containsExactly("linked z@test", "replaced z@test");
    }

    private static FakeLink dialled(long id, NodeId peer, long incarnation) {
        return new FakeLink(id, peer, true, incarnation, 0);
    }
}
