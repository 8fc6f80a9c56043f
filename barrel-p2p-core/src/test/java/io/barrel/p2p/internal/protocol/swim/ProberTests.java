package io.barrel.p2p.internal.protocol.swim;

import static io.barrel.p2p.internal.protocol.swim.RosterNet.EPOCH;
import static io.barrel.p2p.internal.protocol.swim.RosterNet.node;
import static io.barrel.p2p.internal.protocol.swim.RosterNet.timestamp;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.swim.RosterNet.Node;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ProberTests {

    private static final long INCARNATION = timestamp(EPOCH - 10_000);

    private long now;
    private final ArrayList<Object> outputs = new ArrayList<>();
    private final Set<NodeId> linked = new HashSet<>();
    private final RosterReplica roster = new RosterReplica(
            new RosterSelf(node("self"), INCARNATION, RosterNet.address("self"), Map.of(), null, 0),
            RosterConfig.DEFAULT,
            RosterNet.REPLICA,
            RosterNet.KEEP_ALIVE,
            RosterNet.IDLE,
            new RosterLinks() {
                @Override
                public boolean isLinked(NodeId node) {
                    return linked.contains(node);
                }

                @Override
                public boolean receivedWithin(NodeId node, long millis) {
                    return false;
                }
            },
            () -> EPOCH + now,
            new PauseDetector(),
            new SplittableRandom(1),
            new RecordingEffects<>(outputs::add));

    private void handle(Consumer<RosterReplica> input) {
        roster.advanceTime(now);
        input.accept(roster);
    }

    private void deliver(MemberEntry entry) {
        NodeId author = entry.accuser() == null ? entry.node() : entry.accuser();
        handle(replica -> replica.onDelivered(author, new RosterBroadcast.Delta(List.of(RosterCodec.encode(entry)))));
    }

    private void elapse() {
        handle(replica -> replica.onTimer(new RosterTimer.Probe()));
    }

    private List<NodeId> probed() {
        return outputs.stream()
                .filter(RosterOutput.Probe.class::isInstance)
                .map(output -> ((RosterOutput.Probe) output).peer().node())
                .toList();
    }

    private static MemberEntry alive(String name) {
        return RosterNet.alive(name, INCARNATION, 0);
    }

    @Test
    void onlyTheAliveThatAreNotLinkedAreProbed() {
        handle(RosterReplica::start);
        deliver(alive("linked"));
        deliver(alive("suspect").with(MemberStatus.SUSPECT, EPOCH, node("a"), SuspicionReason.LINK_LOST));
        deliver(alive("dead").with(MemberStatus.DEAD, EPOCH, node("a"), SuspicionReason.LINK_LOST));
        deliver(RosterNet.left("left", INCARNATION, 0, EPOCH));
        linked.add(node("linked"));
        elapse();
        assertThat(probed()).isEmpty();
        deliver(alive("x"));
        elapse();
        assertThat(probed()).containsExactly(node("x"));
    }

    @Test
    void oneProbeAtATime() {
        handle(RosterReplica::start);
        deliver(alive("x"));
        deliver(alive("y"));
        elapse();
        elapse();
        assertThat(probed()).hasSize(1);
        handle(replica -> replica.onProbeEnded(probed().get(0), true));
        elapse();
        assertThat(probed()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void onlyAnAnswerOfAnEarlierIncarnationFailsAProbe() {
        handle(RosterReplica::start);
        deliver(alive("x"));
        for (long answer : new long[] {INCARNATION + 1, INCARNATION, INCARNATION - 1}) {
            assertThat(roster.view().count(MemberStatus.SUSPECT)).isZero();
            elapse();
            handle(replica -> replica.onLinked(node("x"), answer));
            handle(replica -> replica.onProbeEnded(node("x"), true));
        }
        assertThat(roster.view().count(MemberStatus.SUSPECT)).isOne();
    }

    @Test
    void everyMemberIsProbedSoonerOrLater() {
        handle(RosterReplica::start);
        for (int i = 0; i < 100; i++) {
            deliver(alive("n" + i));
        }
        for (int i = 0; i < 2_000; i++) {
            elapse();
            NodeId target = probed().get(i);
            handle(replica -> replica.onProbeEnded(target, true));
        }
        assertThat(new HashSet<>(probed())).hasSize(100);
    }

    @Test
    void oftenRemovedMemberIsNotProbedMoreOften() {
        RosterView view = new RosterView();
        MemberViewUpdater members = new MemberViewUpdater(node("self"), view, output -> {});
        ReplicaEntry restless = RosterCodec.encode(alive("restless"));
        for (int i = 0; i < 1_000; i++) {
            members.update(node("restless"), restless);
            members.update(node("restless"), null);
        }
        members.update(node("restless"), restless);
        members.update(node("steady"), RosterCodec.encode(alive("steady")));
        SplittableRandom random = new SplittableRandom(1);
        int steady = 0;
        for (int i = 0; i < 1_000; i++) {
            steady += node("steady").equals(members.randomAlive(random, node -> false)) ? 1 : 0;
        }
        assertThat(steady).isBetween(400, 600);
    }

    @Test
    void memberThatIsNotReachedIsAccused() {
        handle(RosterReplica::start);
        deliver(alive("x"));
        elapse();
        handle(replica -> replica.onProbeEnded(node("x"), false));
        assertThat(roster.view().member(node("x"))).get().satisfies(member -> {
            assertThat(member.status()).isEqualTo(MemberStatus.SUSPECT);
            assertThat(member.reason()).isEqualTo(SuspicionReason.PROBE_FAILED);
        });
    }

    @Test
    void memberThatRestartedDuringTheProbeIsNotAccused() {
        handle(RosterReplica::start);
        deliver(alive("x"));
        elapse();
        deliver(RosterNet.alive("x", INCARNATION + 1, 0));
        handle(replica -> replica.onProbeEnded(node("x"), false));
        assertThat(roster.member(node("x")))
                .isNotNull()
                .extracting(MemberEntry::status)
                .isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void pausedNodeAccusesNobodyForAFailedProbe() {
        handle(RosterReplica::start);
        deliver(alive("x"));
        elapse();
        now += 5_000;
        handle(replica -> replica.onProbeEnded(node("x"), false));
        assertThat(roster.member(node("x")))
                .isNotNull()
                .extracting(MemberEntry::status)
                .isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void clusterOfTwoFindsOutAboutItsOtherMember() {
        RosterNet net = new RosterNet(1);
        Node one = net.start("one");
        one.deliver(node("x"), alive("x"));
        net.run(Duration.ofSeconds(20));
        assertThat(one.status(node("x"))).isEqualTo(MemberStatus.DEAD);
    }
}
