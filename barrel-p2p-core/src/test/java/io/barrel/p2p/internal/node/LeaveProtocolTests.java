package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.ProtocolMessage;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage;
import io.barrel.p2p.internal.protocol.hyparview.MembershipMessage.Disconnect.Reason;
import io.barrel.p2p.internal.protocol.plumtree.GossipFrame;
import io.barrel.p2p.internal.protocol.plumtree.GossipMessage;
import io.barrel.p2p.internal.protocol.swim.RosterReplica;
import io.barrel.p2p.internal.protocol.swim.RosterSelf;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node leaves: whom it asks, whom it notifies when its neighbours leave too, and when its process may end. */
class LeaveProtocolTests {

    private static final long WALL = 1_767_225_600_000L;
    private static final long INCARNATION = WALL << 16;

    private final List<Object> outputs = new ArrayList<>();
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
                        peer(name).node(), INCARNATION, peer(name).address(), Map.of(), null, 0))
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
            now += LeaveProtocol.WAVE_MILLIS;
            handle(new NodeInput.TimerFired(new NodeTimer.Leave()));
        }
    }

    /** The peer answers the question whether it stays. */
    private void respond(String from, Reason reason) {
        receive(from, new MembershipMessage.Disconnect(probes(from).get(0), reason));
    }

    private List<Long> probes(String to) {
        return sentTo(to)
                .filter(frame -> frame.message() instanceof GossipMessage.Graft)
                .map(frame -> frame.edge())
                .toList();
    }

    private long pushesTo(String to) {
        return sentTo(to)
                .filter(frame -> frame.message() instanceof GossipMessage.Push)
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

    private boolean isReleased() {
        return outputs.contains(new RecordingDriver.LeaveCompleted());
    }

    @Test
    void leaveCompletesWhenThreeNeighboursStay() {
        start(3, "a", "b", "c", "other");
        leave();
        respond("a", Reason.UNKNOWN_EDGE);
        respond("b", Reason.UNKNOWN_EDGE);
        assertThat(isReleased()).isFalse();

        respond("c", Reason.UNKNOWN_EDGE);

        assertThat(isReleased()).isTrue();
        pass(LeaveProtocol.MAX_DURATION_MILLIS);
        assertThat(dialled()).isEmpty();
    }

    @Test
    void otherMembersAreNotifiedWhenTheNeighboursLeaveToo() {
        start(2, "a", "b", "stays");
        leave();
        respond("a", Reason.LEAVING);
        respond("b", Reason.LEAVING);
        assertThat(isReleased()).isFalse();

        pass(LeaveProtocol.WAVE_MILLIS);
        assertThat(dialled()).containsExactly("stays");
        link("stays");
        assertThat(pushesTo("stays")).isOne();
        respond("stays", Reason.UNKNOWN_EDGE);

        assertThat(isReleased()).isTrue();
    }

    @Test
    void throttledNodeDialsTwoMembersAndTwoMoreForEachThatLeavesToo() {
        start(3, IntStream.range(0, 40).mapToObj(i -> "m" + i).toArray(String[]::new));
        machine.roster().backoff().onTimer(100, now);
        leave();

        pass(LeaveProtocol.MIN_TIMEOUT_MILLIS);
        assertThat(dialled()).hasSize(2);

        respond("m0", Reason.LEAVING);
        respond("m1", Reason.LEAVING);
        respond("m2", Reason.UNKNOWN_EDGE);
        pass(LeaveProtocol.MIN_TIMEOUT_MILLIS);
        assertThat(dialled()).hasSize(6);
    }

    @Test
    void responseToAnotherProbeDoesNotCount() {
        start(1, "a");
        leave();
        receive("a", new MembershipMessage.Disconnect(probes("a").get(0) + 2, Reason.UNKNOWN_EDGE));
        assertThat(isReleased()).isFalse();
    }

    @Test
    void nodeWithoutNeighboursAndMembersLeavesAtOnce() {
        start(0);
        leave();
        assertThat(isReleased()).isTrue();
    }

    @Test
    void processDoesNotWaitForeverForDepartedPeers() {
        start(1, "a", "gone");
        leave();
        pass(LeaveProtocol.MIN_TIMEOUT_MILLIS - LeaveProtocol.WAVE_MILLIS);
        assertThat(dialled()).containsExactly("gone");
        assertThat(isReleased()).isFalse();

        pass(LeaveProtocol.WAVE_MILLIS);

        assertThat(isReleased()).isTrue();
    }

    @Test
    void lostNeighbourIsNotWaitedFor() {
        start(1, "a");
        leave();
        handle(new NodeInput.Unlinked(peer("a").node(), MembershipInput.Loss.PEER_STOPPED, false, false));
        pass(LeaveProtocol.WAVE_MILLIS);
        assertThat(dialled()).isEmpty();
        pass(LeaveProtocol.MIN_TIMEOUT_MILLIS);
        assertThat(isReleased()).isTrue();
    }

    @Test
    void repeatedLeaveCompletesAndRejoiningEndsTheProtocol() {
        start(1, "a", "b");
        leave();
        handle(new NodeInput.OfMembership(new MembershipInput.Start()));
        assertThat(isReleased()).isTrue();

        leave();
        pass(LeaveProtocol.MIN_TIMEOUT_MILLIS);
        outputs.clear();
        leave();
        assertThat(isReleased()).isTrue();
    }

    @Test
    void onlyARequestedJoinUndoesTheLeave() {
        start(0, "contact", "stays");
        leave();
        link("contact");

        handle(new NodeInput.OfMembership(new MembershipInput.ContactReached(peer("contact"))));
        pass(LeaveProtocol.WAVE_MILLIS);
        assertThat(dialled()).contains("stays");
        assertThat(machine.membership().hasLeft()).isTrue();

        handle(new NodeInput.OfMembership(new MembershipInput.ContactReached(peer("contact"), true)));
        assertThat(machine.membership().hasLeft()).isFalse();
    }
}
