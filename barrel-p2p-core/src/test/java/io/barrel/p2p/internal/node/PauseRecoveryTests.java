package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.clock.LocalHealth;
import io.barrel.p2p.internal.node.LinkedMachines.Node;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.plumtree.MessageId;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of docs/contributing/protocol.md, Local health, for one of three nodes. */
class PauseRecoveryTests {

    private final LinkedMachines cluster = new LinkedMachines();
    private final Node a = cluster.add("a");
    private final Node b = cluster.add("b");
    private final Node node = cluster.add("node");
    private final LocalHealth health = node.machine.clock().pauses().health();

    private void pause(long millis) {
        node.pause(millis);
        cluster.run(millis);
    }

    private static Predicate<NodeInput.Received> syncOf(String replica) {
        return received -> received.message() instanceof ReplicaFrame frame
                && frame.replica().equals(replica);
    }

    private static Predicate<NodeInput.Received> from(Node sender) {
        return received -> received.from().equals(sender.peer);
    }

    /** The session ids of the pings to a, which are times. */
    private List<Long> pings() {
        return node.sent.stream()
                .filter(send -> send.to().equals(a.peer.node()) && send.message() instanceof ReplicaFrame)
                .map(send -> send.message(ReplicaFrame.class).message())
                .filter(ReplicaMessage.Compare.class::isInstance)
                .map(ReplicaMessage::session)
                .filter(session -> session > 0 && session <= cluster.now)
                .toList();
    }

    @Test
    void pauseOfOneSecondDegradesANodeUntilOneHealthyNeighbourAnswers() {
        node.delays = message -> true;
        pause(995);
        assertThat(health.isDegraded()).isFalse();

        pause(1_000);
        assertThat(health.isDegraded()).isTrue();
        assertThat(health.awaitsAcknowledgement()).isTrue();
        assertThat(health.mayBeReplaced()).isFalse();

        node.delays = from(b);
        cluster.run(300);
        assertThat(health.isDegraded()).isFalse();
        assertThat(health.awaitsAcknowledgement()).isFalse();
    }

    @Test
    void degradedNodePingsEvery250MillisecondsAndHasAShortHeartbeat() {
        node.delays = message -> true;
        pause(1_000);
        long resumedAt = cluster.now;
        cluster.run(600);

        assertThat(pings()).containsExactly(resumedAt, resumedAt + 250, resumedAt + 500);
        assertThat(node.timers.get(new NodeTimer.Heartbeat())).isLessThanOrEqualTo(cluster.now + 25);
    }

    @Test
    void nodeWithoutOtherMembersIsNeverDegraded() {
        LinkedMachines alone = new LinkedMachines();
        Node only = alone.add("only");
        only.pause(10_000);
        alone.run(10_000);

        assertThat(only.machine.clock().pauses().health().isDegraded()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shortPauseDegradesOnlyRightAfterANeighbourIsLostToSilence(boolean atOnce) {
        node.delays = message -> true;
        node.handle(new NodeInput.Unlinked(a.peer.node(), MembershipInput.Loss.FAILED, false, false));
        cluster.run(atOnce ? 45 : 50);
        pause(200);

        assertThat(health.isDegraded()).isEqualTo(atOnce);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shortPauseDegradesALeaderRightAfterATimeoutIsExtended(boolean leads) {
        if (leads) {
            ClaimOptions election = new ClaimOptions(1, ClaimOptions.Placement.FIRST, false, 0, false, 1, 0, false);
            node.handle(new NodeInput.Execute(List.of(new ClaimCommand.Enter("leader:x", election, false)), false));
            cluster.run(30_000);
        }
        node.delays = message -> true;
        node.handle(new NodeInput.TimeoutExtended());

        pause(200);

        assertThat(health.isDegraded()).isEqualTo(leads);
    }

    @Test
    void answerToAPingFromBeforeTheLastPauseDoesNotEndTheDegradation() {
        pause(1_000);
        a.delays = message -> true;
        b.delays = message -> true;
        pause(1_000);

        assertThat(health.awaitsAcknowledgement()).isFalse();
        assertThat(health.isDegraded()).isTrue();
    }

    @Test
    void degradedNeighboursAcknowledgeOnlyTogether() {
        a.delays = message -> true;
        b.delays = message -> true;
        a.pause(1_000);
        b.pause(1_000);
        pause(1_000);
        // They stay degraded, because they get no answers themselves.
        a.delays = received -> received.message() instanceof ReplicaFrame frame
                && frame.message() instanceof ReplicaMessage.Differences;
        cluster.run(600);
        assertThat(health.isDegraded()).isTrue();

        b.delays = a.delays;
        cluster.run(300);
        assertThat(health.isDegraded()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {ClaimReplica.NAME, ScheduleReplica.NAME})
    void nodeThatMayBeReplacedWaitsUntilItHasCaughtUp(String replica) {
        node.delays = syncOf(replica);
        pause(2_500);
        cluster.run(1_000);
        assertThat(health.mayBeReplaced()).isTrue();

        node.delays = message -> false;
        cluster.run(100);
        assertThat(health.mayBeReplaced()).isFalse();
        assertThat(health.isDegraded()).isFalse();
        assertThat(health.hasTimedOut()).isFalse();
    }

    @Test
    void nodeWhoseLinkHasChangedCatchesUpFirstAndKeepsItsSeats() {
        node.delays = syncOf(ScheduleReplica.NAME);
        pause(1_000);
        node.handle(new NodeInput.Relinked(a.peer.node(), LinkedMachines.INCARNATION, null, true));
        cluster.run(1_000);
        assertThat(health.awaitsAcknowledgement()).isTrue();
        assertThat(health.mayBeReplaced()).isFalse();

        node.delays = message -> false;
        cluster.run(100);
        assertThat(health.isDegraded()).isFalse();
    }

    @Test
    void nodeThatLacksAnAnnouncedBroadcastCatchesUpOnce() {
        pause(1_000);
        node.sent.clear();
        GossipMessage announced =
                new GossipMessage.IHave(List.of(new GossipMessage.Announcement(new MessageId(1, 2), 1)));
        node.handle(new NodeInput.Received(b.peer, new GossipFrame(GossipFrame.NO_EDGE, announced)));
        cluster.run(LinkedMachines.STEP_MILLIS);
        assertThat(health.isDegraded()).isTrue();

        cluster.run(100);
        assertThat(node.machine.gossip().isMissingBroadcasts()).isTrue();
        assertThat(health.isDegraded()).isFalse();
    }

    @Test
    void throttlingAddsUpForADegradedNode() {
        node.delays = message -> true;
        pause(1_000);
        for (int i = 0; i < 100; i++) {
            pause(150);
        }
        assertThat(health.mayBeReplaced()).isTrue();
    }

    @Test
    void waitEndsAfterTheArrivalTimeoutOfRunningTime() {
        node.delays = message -> true;
        pause(2_500);
        cluster.run(19_000);
        pause(5_000);
        cluster.run(900);
        assertThat(health.mayBeReplaced()).isTrue();

        cluster.run(100);
        assertThat(health.mayBeReplaced()).isFalse();
        assertThat(health.isDegraded()).isFalse();
    }

    @Test
    void nodeThatHasTimedOutIgnoresPausesWhileItHasNoNeighbour() {
        node.delays = message -> true;
        pause(2_500);
        cluster.run(19_900);
        for (Node other : List.of(a, b)) {
            node.handle(new NodeInput.Unlinked(other.peer.node(), MembershipInput.Loss.FAILED, false, false));
        }
        cluster.run(200);
        assertThat(health.hasTimedOut()).isTrue();

        pause(2_500);
        assertThat(health.isDegraded()).isFalse();
    }
}
