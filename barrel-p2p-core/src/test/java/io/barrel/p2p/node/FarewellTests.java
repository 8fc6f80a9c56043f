package io.barrel.p2p.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.gossip.GossipFrame;
import io.barrel.p2p.gossip.GossipMessage;
import io.barrel.p2p.machine.ProtocolMessage;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.RecordingEffects;
import io.barrel.p2p.membership.MembershipInput;
import io.barrel.p2p.membership.MembershipMessage;
import io.barrel.p2p.membership.MembershipMessage.Disconnect.Reason;
import io.barrel.p2p.roster.RosterReplica;
import io.barrel.p2p.roster.RosterSelf;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node leaves: whom it asks, whom it tells when its neighbours leave too, and when its process may end. */
class FarewellTests {

    private static final long WALL = 1_767_225_600_000L;
    private static final long INCARNATION = WALL << 16;

    private final List<ProtocolOutput> outputs = new ArrayList<>();
    private final NodeMachine machine = TestNodes.node(INCARNATION, () -> WALL, new SplittableRandom(3), outputs::add);
    private long now = 1_000;

    private static Peer peer(String name) {
        return new Peer(NodeId.of(name + "@h"), new PeerAddress(name, 9_100));
    }

    private void handle(NodeInput input) {
        machine.handle(input, now);
    }

    /** A node that knows these members and has the first of them for neighbours. */
    private void start(int neighbours, String... members) {
        List<RosterSelf> selves = Stream.of(members)
                .map(name -> new RosterSelf(
                        peer(name).node(), INCARNATION, peer(name).address(), Map.of(), null))
                .toList();
        machine.roster().install(RosterReplica.entries(selves, WALL));
        handle(new NodeInput.OfMembership(new MembershipInput.Start()));
        for (int i = 0; i < neighbours; i++) {
            link(members[i]);
            receive(members[i], new MembershipMessage.Join(i + 1));
        }
        now += 10_000;
        outputs.clear();
    }

    private void link(String name) {
        handle(new NodeInput.Linked(peer(name), INCARNATION, null));
    }

    private void receive(String from, MembershipMessage message) {
        handle(new NodeInput.Received(peer(from), message));
    }

    private void leave() {
        handle(new NodeInput.OfMembership(new MembershipInput.Leave()));
    }

    private void pass(long millis) {
        for (long end = now + millis; now < end; ) {
            now += Farewell.WAVE_MILLIS;
            handle(new NodeInput.TimerFired(new NodeTimer.Farewell()));
        }
    }

    /** The peer answers the question whether it stays. */
    private void answer(String from, Reason reason) {
        receive(from, new MembershipMessage.Disconnect(questions(from).get(0), reason));
    }

    private List<Long> questions(String to) {
        return sentTo(to)
                .filter(of -> of.message() instanceof GossipMessage.Graft)
                .map(of -> of.edge())
                .toList();
    }

    private long news(String to) {
        return sentTo(to)
                .filter(of -> of.message() instanceof GossipMessage.Push)
                .count();
    }

    private Stream<GossipFrame> sentTo(String to) {
        return outputs.stream()
                .filter(output -> output instanceof RecordingEffects.Send send
                        && send.to().equals(peer(to).node())
                        && send.message() instanceof GossipFrame)
                .map(output -> (GossipFrame) ((RecordingEffects.Send) output).message(ProtocolMessage.class));
    }

    private List<String> dialled() {
        return outputs.stream()
                .filter(RecordingEffects.Connect.class::isInstance)
                .map(output -> ((RecordingEffects.Connect) output).peer().node().name())
                .toList();
    }

    private boolean parted() {
        return outputs.contains(new NodeOutput.Parted());
    }

    @Test
    void farewellIsOverWhenThreeNeighboursStay() {
        start(3, "a", "b", "c", "other");
        leave();
        answer("a", Reason.UNKNOWN_EDGE);
        answer("b", Reason.UNKNOWN_EDGE);
        assertThat(parted()).isFalse();

        answer("c", Reason.UNKNOWN_EDGE);

        assertThat(parted()).isTrue();
        pass(Farewell.LIMIT_MILLIS);
        assertThat(dialled()).isEmpty();
    }

    @Test
    void membersThatAreNoNeighboursAreToldWhenTheNeighboursLeaveToo() {
        start(2, "a", "b", "stays");
        leave();
        answer("a", Reason.LEAVING);
        answer("b", Reason.LEAVING);
        assertThat(parted()).isFalse();

        pass(Farewell.WAVE_MILLIS);
        assertThat(dialled()).containsExactly("stays");
        link("stays");
        assertThat(news("stays")).isOne();
        answer("stays", Reason.UNKNOWN_EDGE);

        assertThat(parted()).isTrue();
    }

    @Test
    void answerToAnotherQuestionDoesNotCount() {
        start(1, "a");
        leave();
        receive("a", new MembershipMessage.Disconnect(questions("a").get(0) + 2, Reason.UNKNOWN_EDGE));
        assertThat(parted()).isFalse();
    }

    @Test
    void nodeWithoutNeighboursAndMembersLeavesAtOnce() {
        start(0);
        leave();
        assertThat(parted()).isTrue();
    }

    @Test
    void processDoesNotWaitForeverForThoseWhoAreGone() {
        start(1, "a", "gone");
        leave();
        pass(Farewell.PATIENCE_MILLIS - Farewell.WAVE_MILLIS);
        assertThat(dialled()).containsExactly("gone");
        assertThat(parted()).isFalse();

        pass(Farewell.WAVE_MILLIS);

        assertThat(parted()).isTrue();
    }

    @Test
    void lostNeighbourIsNotWaitedFor() {
        start(1, "a");
        leave();
        handle(new NodeInput.Unlinked(peer("a").node(), MembershipInput.Loss.PEER_STOPPED, false));
        pass(Farewell.WAVE_MILLIS);
        assertThat(dialled()).isEmpty();
        pass(Farewell.PATIENCE_MILLIS);
        assertThat(parted()).isTrue();
    }

    @Test
    void leavingAgainIsAnsweredAndJoiningAgainEndsTheFarewell() {
        start(1, "a", "b");
        leave();
        handle(new NodeInput.OfMembership(new MembershipInput.Start()));
        assertThat(parted()).isTrue();

        leave();
        pass(Farewell.PATIENCE_MILLIS);
        outputs.clear();
        leave();
        assertThat(parted()).isTrue();
    }
}
