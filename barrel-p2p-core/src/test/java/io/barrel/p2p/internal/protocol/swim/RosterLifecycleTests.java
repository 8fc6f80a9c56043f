package io.barrel.p2p.internal.protocol.swim;

import static io.barrel.p2p.internal.protocol.swim.RosterNet.EPOCH;
import static io.barrel.p2p.internal.protocol.swim.RosterNet.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.swim.RosterNet.Node;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that starts, is cut off, leaves and forgets: what it sends then, and what its application is notified of. */
class RosterLifecycleTests extends RosterFixture {

    private static final NodeId NEIGHBOUR = node("neighbour");

    private void isolate() {
        self.handle(roster -> roster.onNeighbourDown(NEIGHBOUR, DownReason.NODEDOWN, false));
    }

    private void back() {
        self.handle(roster -> roster.onNeighbourUp(NEIGHBOUR));
    }

    private static MemberEntry dead(NodeId accuser) {
        return alive(0).with(MemberStatus.DEAD, EPOCH, accuser, SuspicionReason.LINK_LOST);
    }

    private void markDead() {
        know();
        accuse(A);
        millis(2_000);
        self.deliver(A, dead(A));
    }

    @Test
    void leftNodeAccusesNobodyAndDeclaresNoDeath() {
        know();
        self.lose(X);
        self.handle(RosterReplica::leave);
        self.outputs.clear();
        millis(60_000);
        self.lose(NEIGHBOUR);
        assertThat(self.broadcastEntries()).isEmpty();
        assertThat(self.entry(self.id).status()).isEqualTo(MemberStatus.LEFT);
    }

    @Test
    void leftNodeDoesNotRefute() {
        know();
        self.recentlySeen.add(X);
        accuse(A);
        self.handle(RosterReplica::leave);
        millis(60_000);
        self.handle(roster -> roster.onLinked(X, INCARNATION));
        assertThat(self.vouches()).isEmpty();
    }

    @Test
    void rejoinSupersedesTheLeftEntry() {
        MemberEntry before = localEntry();
        self.handle(RosterReplica::leave);
        self.outputs.clear();
        self.handle(RosterReplica::start);
        assertThat(self.broadcastEntries()).containsExactly(localEntry());
        assertThat(localEntry().status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(List.of(localEntry().incarnation(), localEntry().refutation()))
                .isEqualTo(List.of(before.incarnation(), before.refutation() + 1));
    }

    @Test
    void addressChangeIsBroadcastAndSupersedesTheEntry() {
        MemberEntry before = localEntry();
        PeerAddress address = new PeerAddress("10.0.0.8", 9_100);

        self.handle(roster -> roster.onAddressChanged(address));

        assertThat(self.broadcastEntries()).containsExactly(localEntry());
        assertThat(localEntry().address()).isEqualTo(address);
        assertThat(localEntry().incarnation()).isEqualTo(before.incarnation());
        assertThat(localEntry().refutation()).isGreaterThan(before.refutation());
    }

    @Test
    void addressChangeAfterLeavingIsBroadcastOnRejoin() {
        PeerAddress address = new PeerAddress("10.0.0.8", 9_100);
        self.handle(RosterReplica::leave);
        self.outputs.clear();

        self.handle(roster -> roster.onAddressChanged(address));
        assertThat(self.broadcastEntries()).isEmpty();
        self.handle(RosterReplica::start);

        assertThat(self.broadcastEntries()).containsExactly(localEntry());
        assertThat(localEntry().address()).isEqualTo(address);
    }

    @Test
    void rejoinSupersedesEntriesWrittenMeanwhile() {
        self.handle(RosterReplica::leave);
        MemberEntry announced = RosterNet.alive("self", self.incarnation, 7)
                .with(MemberStatus.DEAD, EPOCH, A, SuspicionReason.LINK_LOST);
        self.handle(roster ->
                roster.onReceived(NEIGHBOUR, new ReplicaMessage.Push(1, List.of(RosterCodec.encode(announced)))));
        self.outputs.clear();
        self.handle(RosterReplica::start);
        assertThat(localEntry().refutation()).isEqualTo(8);
        assertThat(localEntry().status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(self.broadcastEntries(self.id, MemberStatus.ALIVE)).hasSize(1);
    }

    /** Others accuse it too while nobody can be reached: when the member is reached after all, that is still open. */
    @Test
    void suspicionReceivedWhileAMemberWasPresumedDeadIsDecidedToo() {
        know();
        isolate();
        self.lose(X);
        millis(6_000);
        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
        back();
        self.handle(roster ->
                roster.onReceived(NEIGHBOUR, new ReplicaMessage.Push(1, List.of(RosterCodec.encode(suspect(A))))));
        self.handle(roster -> roster.onProbeEnded(X, true));
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        millis(10_000);
        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void entryIsRebroadcastAfterIsolation() {
        MemberEntry before = localEntry();
        isolate();
        millis(60_000);
        back();
        assertThat(self.broadcastEntries()).containsExactly(before);
        assertThat(localEntry()).isEqualTo(before);
    }

    @Test
    void entryThatOthersHoldIsNotBroadcastAtTheStart() {
        Node late = net.add("late");
        RosterSelf announced =
                new RosterSelf(late.id, late.incarnation, RosterNet.address("late"), Map.of("name", "late"), null, 0);
        late.roster.install(RosterReplica.entries(List.of(announced), EPOCH + net.now));
        late.handle(RosterReplica::start);
        late.handle(roster -> roster.onNeighbourUp(NEIGHBOUR));
        assertThat(late.broadcastEntries()).isEmpty();
        assertThat(late.status(late.id)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void installedMembersAreShownSilently() {
        self.roster.install(Map.of(X, RosterCodec.encode(alive(0))));
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
        assertThat(self.outputs).isEmpty();
        self.deliver(X, alive(0));
        assertThat(events()).isEmpty();
    }

    @Test
    void isolatedNodeSuspectsLocallyAndBroadcastsNothing() {
        know();
        isolate();
        self.lose(X);
        assertThat(events()).containsExactly(new MemberSuspected(X, INCARNATION, self.id, SuspicionReason.LINK_LOST));
        assertThat(self.entry(X).status()).isEqualTo(MemberStatus.ALIVE);
        millis(5_000);
        assertThat(events())
                .last()
                .isEqualTo(new MemberDown(X, INCARNATION, false, self.id, SuspicionReason.LINK_LOST));
        assertThat(self.entry(X).status()).isEqualTo(MemberStatus.ALIVE);
        assertThat(self.broadcastEntries()).isEmpty();
    }

    @Test
    void accusationJustBeforeIsolationIsRetracted() {
        know();
        self.lose(X);
        assertThat(self.entry(X).status()).isEqualTo(MemberStatus.SUSPECT);
        millis(100);
        isolate();
        assertThat(self.entry(X)).isEqualTo(alive(0));
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void accusationLongBeforeIsolationStands() {
        know();
        self.deliver(A, suspect(A));
        self.lose(X);
        millis(3_000);
        isolate();
        assertThat(self.entry(X).status()).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void presumedDeadMemberIsProbedWhenIsolationEnds() {
        know();
        isolate();
        self.lose(X);
        millis(5_000);
        back();
        assertThat(self.outputs(RosterOutput.Probe.class))
                .containsExactly(new RosterOutput.Probe(new Peer(X, alive(0).address()), false));
        self.handle(roster -> roster.onProbeEnded(X, true));
        assertThat(events()).last().isEqualTo(new MemberUp(X, INCARNATION));
        assertThat(self.broadcastEntries(X, MemberStatus.SUSPECT)).isEmpty();
    }

    @Test
    void presumedDeadMemberIsPassedOnWithinASecondOfItsAnswer() {
        know();
        isolate();
        self.lose(X);
        millis(5_000);
        Node newcomer = net.start("newcomer");
        net.link(self, newcomer);
        millis(50);
        assertThat(newcomer.roster.hasCompletedSync()).isTrue();
        assertThat(newcomer.roster.view().member(X)).isEmpty();

        self.handle(roster -> roster.onProbeEnded(X, true));
        millis(1_050);

        assertThat(newcomer.events(MemberUp.class)).contains(new MemberUp(X, INCARNATION));
    }

    @Test
    void presumedDeadMemberThatHasRestartedIsUpOnlyWithItsNewIncarnation() {
        know();
        isolate();
        self.lose(X);
        millis(5_000);
        self.outputs.clear();

        self.handle(roster -> roster.onLinked(X, INCARNATION + 1));
        back();
        self.handle(roster -> roster.onProbeEnded(X, true));
        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);

        self.deliver(X, RosterNet.alive("x", INCARNATION + 1, 0));
        assertThat(events()).containsExactly(new MemberUp(X, INCARNATION + 1));
    }

    /** The probes of this node fail unless it has a link to the member. */
    private void suspectInIsolationAndLinkTo(long incarnation) {
        know();
        isolate();
        self.lose(X);
        millis(1_000);
        self.outputs.clear();
        self.linked.add(X);
        self.handle(roster -> roster.onLinked(X, incarnation));
    }

    @Test
    void formerIncarnationIsAccusedIfTheEntryOfTheRestartedMemberDoesNotArrive() {
        suspectInIsolationAndLinkTo(INCARNATION + 1);
        back();

        millis(8_999);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        millis(1);

        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
        assertThat(events()).noneMatch(MemberUp.class::isInstance);
        assertThat(self.timers).doesNotContainKey(new RosterTimer.Suspicion(X));
    }

    @Test
    void localSuspicionIsDecidedIfItsProbeOutlastsTheTimeoutAndDecidesNothing() {
        suspectInIsolationAndLinkTo(INCARNATION + 1);
        millis(3_950);
        back();

        millis(10_049);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        millis(1);

        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
        assertThat(events()).noneMatch(MemberUp.class::isInstance);
    }

    @Test
    void pendingProbeDoesNotDelayTheDecisionOfANodeThatIsIsolatedAgain() {
        suspectInIsolationAndLinkTo(INCARNATION);
        millis(3_950);
        back();
        isolate();

        millis(50);

        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void tombstonesAreKeptWhileSomebodyIsSuspectOrDead() {
        know();
        accuse(A);
        assertThat(self.outputs(RosterOutput.KeepTombstones.class))
                .containsExactly(new RosterOutput.KeepTombstones(true));
        millis(2_000);
        self.deliver(A, dead(A));
        assertThat(self.outputs(RosterOutput.KeepTombstones.class)).hasSize(1);
        self.deliver(X, alive(1));
        assertThat(self.outputs(RosterOutput.KeepTombstones.class))
                .containsExactly(new RosterOutput.KeepTombstones(true), new RosterOutput.KeepTombstones(false));
    }

    @Test
    void theDeadAreDialledPeriodicallyUntilTheyAreBack() {
        markDead();
        assertThat(self.outputs(RosterOutput.Remember.class))
                .containsExactly(new RosterOutput.Remember(new Peer(X, alive(0).address())));
        assertThat(self.outputs(RosterOutput.Forget.class)).isEmpty();
        self.deliver(X, alive(1));
        assertThat(self.outputs(RosterOutput.Forget.class)).containsExactly(new RosterOutput.Forget(X));
    }

    @Test
    void theDeadAreForgottenAfterTheRetention() {
        markDead();
        net.run(Duration.ofHours(23));
        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
        net.run(Duration.ofHours(3));
        assertThat(self.roster.view().member(X)).isEmpty();
        assertThat(self.roster.member(X)).isNull();
        assertThat(self.outputs(RosterOutput.Forget.class)).containsExactly(new RosterOutput.Forget(X));
        assertThat(self.outputs(RosterOutput.KeepTombstones.class))
                .last()
                .isEqualTo(new RosterOutput.KeepTombstones(false));
        self.deliver(A, dead(A));
        assertThat(self.roster.view().member(X)).isEmpty();
    }

    /** Own words of members, in any order and more than once: what is held in the end is one. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void updatesInAnyOrderConverge(long seed) {
        List<MemberEntry> updates = new ArrayList<>();
        for (int member = 0; member < 5; member++) {
            for (int incarnation = 0; incarnation < 3; incarnation++) {
                MemberEntry entry = RosterNet.alive("m" + member, INCARNATION + incarnation, incarnation);
                updates.add(entry);
                updates.add(entry.with(MemberStatus.LEFT, EPOCH, null, null));
            }
        }
        Node other = net.start("other");
        other.handle(roster -> roster.onNeighbourUp(NEIGHBOUR));
        deliverShuffled(self, updates, seed);
        deliverShuffled(other, updates, seed + 1_000);
        for (int member = 0; member < 5; member++) {
            NodeId id = node("m" + member);
            assertThat(self.entry(id))
                    .isEqualTo(other.entry(id))
                    .isEqualTo(RosterNet.alive("m" + member, INCARNATION + 2, 2)
                            .with(MemberStatus.LEFT, EPOCH, null, null));
        }
    }

    private static void deliverShuffled(Node node, List<MemberEntry> updates, long seed) {
        List<MemberEntry> shuffled = new ArrayList<>(updates);
        shuffled.addAll(updates);
        Collections.shuffle(shuffled, new Random(seed));
        shuffled.forEach(entry -> node.deliver(entry.node(), entry));
    }

    /** Whatever is said about a member, the application sees its incarnations in order, each ended before the next. */
    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13, 14, 15, 16, 17, 18})
    void upAndDownAlternate(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < 800; i++) {
            MemberEntry entry = RosterNet.alive("x", INCARNATION + i / 40, random.nextInt(4));
            switch (random.nextInt(5)) {
                case 0, 1 -> self.deliver(X, entry);
                case 2 -> self.deliver(A, entry.with(MemberStatus.SUSPECT, EPOCH, A, SuspicionReason.PROBE_FAILED));
                case 3 -> self.deliver(B, entry.with(MemberStatus.DEAD, EPOCH, B, SuspicionReason.LINK_LOST));
                default -> self.deliver(X, entry.with(MemberStatus.LEFT, EPOCH, null, null));
            }
            millis(random.nextInt(3_000));
        }
        boolean there = false;
        boolean suspected = false;
        long incarnation = 0;
        for (P2pEvent event : events()) {
            if (event instanceof MemberUp up) {
                assertThat(!there || suspected || up.incarnation() > incarnation)
                        .as("%s", event)
                        .isTrue();
                there = true;
                suspected = false;
                incarnation = up.incarnation();
            } else if (event instanceof MemberSuspected) {
                assertThat(there && !suspected).as("%s", event).isTrue();
                suspected = true;
            } else if (event instanceof MemberDown) {
                assertThat(there).as("%s", event).isTrue();
                there = false;
                suspected = false;
            }
        }
        assertThat(self.events(MemberDown.class)).hasSizeGreaterThan(2);
        assertThat(self.events(MemberSuspected.class)).hasSizeGreaterThan(2);
    }
}
