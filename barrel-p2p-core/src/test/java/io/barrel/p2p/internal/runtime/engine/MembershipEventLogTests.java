package io.barrel.p2p.internal.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeJoined;
import io.barrel.p2p.event.NodeLeft;
import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class MembershipEventLogTests {

    private static final NodeId SELF = NodeId.of("a@test");
    private static final NodeId B = NodeId.of("b@test");
    private static final NodeId C = NodeId.of("c@test");
    private static final NodeId D = NodeId.of("d@test");

    @AutoClose
    private final LogCapture lines = new LogCapture("io.barrel.p2p.engine.Overlay");

    private final ManualLoop loop = new ManualLoop();
    private int alive = 3;
    private final MembershipEventLog log = new MembershipEventLog(SELF, "orders", loop, () -> alive);

    @Test
    void nodeThatJoinsHasOneLineHoweverManyMembersItFinds() {
        log.report(List.of(new PeerUp(B), new NodeJoined(B)));
        log.report(List.of(new MemberUp(B, 1), new ServiceRegistered("prices", B)));
        loop.advance(MembershipEventLog.BATCH_MILLIS / 2);
        log.report(List.of(new MemberUp(C, 1)));
        assertThat(info()).isEmpty();

        loop.advance(MembershipEventLog.BATCH_MILLIS / 2);

        assertThat(info())
                .containsExactly(
                        "Joined cluster 'orders' through b@test, or b@test joined this node: the cluster now has 3 members");
    }

    @Test
    void membersThatComeAndGoHaveALineEach() {
        publish(new MemberUp(B, 1));
        publish(new MemberDown(B, 1, true, null, null));
        publish(new MemberUp(B, 2));
        alive = 1;
        publish(new MemberDown(B, 2, false, C, SuspicionReason.LINK_LOST));

        assertThat(info())
                .containsExactly(
                        "b@test joined: the cluster now has 3 members",
                        "b@test left: the cluster now has 3 members",
                        "b@test came back: the cluster now has 3 members",
                        "b@test failed: the cluster now has 1 member");
    }

    @Test
    void memberThatRestartsWithinASecondHasOneLine() {
        publish(new MemberUp(B, 1));
        publish(new MemberDown(B, 1, true, null, null), new MemberUp(B, 2));

        assertThat(info())
                .containsExactly(
                        "b@test joined: the cluster now has 3 members",
                        "b@test came back: the cluster now has 3 members");
    }

    @Test
    void memberThatWasNeverGoneHasNoLine() {
        publish(new MemberUp(B, 1));
        publish(new MemberDown(B, 1, false, C, SuspicionReason.LINK_LOST), new MemberUp(B, 2));

        assertThat(info()).containsExactly("b@test joined: the cluster now has 3 members");
    }

    @Test
    void memberThatRefutesASuspicionHasNoLine() {
        publish(new MemberUp(B, 1));
        publish(new MemberSuspected(B, 1, C, SuspicionReason.LINK_LOST));

        publish(new MemberUp(B, 1));

        assertThat(info()).containsExactly("b@test joined: the cluster now has 3 members");
    }

    @Test
    void suspectedMemberThatRestartsOrIsMarkedDeadHasALine() {
        publish(
                new MemberSuspected(B, 1, D, SuspicionReason.LINK_LOST),
                new MemberSuspected(C, 1, D, SuspicionReason.LINK_LOST));

        publish(new MemberUp(B, 2), new MemberDown(C, 1, false, D, SuspicionReason.LINK_LOST));
        publish(new MemberUp(C, 1));

        assertThat(info())
                .containsExactly(
                        "b@test joined: the cluster now has 3 members",
                        "c@test failed: the cluster now has 3 members",
                        "c@test came back: the cluster now has 3 members");
    }

    @Test
    void islandThatComesBackHasOneLine() {
        publish(new MemberUp(B, 1), new MemberUp(C, 1));
        publish(
                new MemberDown(B, 1, false, SELF, SuspicionReason.LINK_LOST),
                new MemberDown(C, 1, false, SELF, SuspicionReason.LINK_LOST));
        publish(new MemberUp(C, 2), new MemberUp(B, 2));

        assertThat(info())
                .containsExactly(
                        "b@test, c@test joined: the cluster now has 3 members",
                        "b@test, c@test failed: the cluster now has 3 members",
                        "b@test, c@test came back: the cluster now has 3 members");
    }

    @Test
    void membersBeyondTheEighthAreCountedOnly() {
        publish(IntStream.rangeClosed(101, 200)
                .mapToObj(number -> new MemberUp(NodeId.of("n" + number + "@test"), 1))
                .toArray(P2pEvent[]::new));

        assertThat(info())
                .containsExactly(
                        "n101@test, n102@test, n103@test, n104@test, n105@test, n106@test, n107@test, n108@test"
                                + " and 92 more joined: the cluster now has 3 members");
    }

    @Test
    void linesKeepTheOrderOfWhatHappened() {
        publish(new MemberDown(B, 1, true, null, null), new MemberUp(C, 1), new MemberDown(D, 1, true, null, null));

        assertThat(info())
                .containsExactly(
                        "b@test left: the cluster now has 3 members",
                        "c@test joined: the cluster now has 3 members",
                        "d@test left: the cluster now has 3 members");
    }

    @Test
    void countIsLeftOutWhileTheNodeDoesNotKnowIt() {
        alive = 1;
        log.report(List.of(new NodeJoined(B)));
        loop.advance(MembershipEventLog.BATCH_MILLIS);
        alive = 0;
        log.report(List.of(new MemberUp(C, 1)));
        loop.advance(MembershipEventLog.BATCH_MILLIS);

        assertThat(info())
                .containsExactly("Joined cluster 'orders' through b@test, or b@test joined this node", "c@test joined");
    }

    @Test
    void leavingFlushesPendingLines() {
        log.report(List.of(new MemberUp(B, 1)));
        alive = 0;
        log.report(List.of(new NodeRevoked(C, B, "laptop stolen"), new NodeLeft()));

        assertThat(info())
                .containsExactly(
                        "c@test was revoked by b@test: laptop stolen",
                        "b@test joined: the cluster now has 3 members",
                        "Left cluster 'orders'");
        loop.advance(MembershipEventLog.BATCH_MILLIS);
        assertThat(info()).hasSize(3);
    }

    @Test
    void neighboursServicesAndSuspicionsTakeNoLines() {
        publish(
                new PeerUp(B),
                new PeerDown(B, DownReason.DROPPED),
                new ServiceRegistered("prices", B),
                new MemberSuspected(B, 2, C, SuspicionReason.LINK_LOST));

        assertThat(info()).isEmpty();
    }

    /** Events that come together, and all the time they are given. */
    private void publish(P2pEvent... events) {
        log.report(List.of(events));
        loop.advance(MembershipEventLog.BATCH_MILLIS);
    }

    private List<String> info() {
        return lines.messages(Level.INFO);
    }
}
