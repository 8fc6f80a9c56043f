package io.barrel.p2p.internal.protocol.swim;

import static io.barrel.p2p.internal.protocol.swim.RosterNet.EPOCH;
import static io.barrel.p2p.internal.protocol.swim.RosterNet.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.protocol.swim.RosterNet.Node;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a suspect refutes a suspicion, and how others vouch for it. */
class RefutationTests extends RosterFixture {

    /** What another node claims this node announced about itself. */
    private MemberEntry alleged(long incarnation, long refutation) {
        return new MemberEntry(
                self.id,
                incarnation,
                refutation,
                MemberStatus.ALIVE,
                localEntry().address(),
                localEntry().metadata(),
                EPOCH,
                null,
                null,
                null,
                false,
                0);
    }

    @Test
    void suspectRefutesAtOnceAndOnlyOncePerRefutation() {
        MemberEntry before = localEntry();
        self.deliver(A, before.with(MemberStatus.SUSPECT, EPOCH, A, SuspicionReason.LINK_LOST));
        self.deliver(B, before.with(MemberStatus.SUSPECT, EPOCH, B, SuspicionReason.LINK_LOST));
        assertThat(self.broadcastEntries()).singleElement().satisfies(entry -> {
            assertThat(List.of(entry.incarnation(), entry.refutation())).isEqualTo(List.of(before.incarnation(), 1L));
            assertThat(entry.status()).isEqualTo(MemberStatus.ALIVE);
        });
        assertThat(events()).isEmpty();
    }

    @Test
    void refutationIsOneAboveTheGreatestReceived() {
        MemberEntry forged = alleged(self.incarnation, 77);
        self.deliver(A, forged.with(MemberStatus.DEAD, EPOCH, A, SuspicionReason.LINK_LOST));
        assertThat(localEntry().incarnation()).isEqualTo(self.incarnation);
        assertThat(localEntry().refutation()).isEqualTo(78);
    }

    @Test
    void spentRefutationBecomesANewIncarnation() {
        MemberEntry forged = alleged(self.incarnation, -1);
        self.deliver(A, forged.with(MemberStatus.SUSPECT, EPOCH, A, SuspicionReason.LINK_LOST));
        assertThat(localEntry().incarnation()).isEqualTo(self.incarnation + 1);
        assertThat(localEntry().refutation()).isEqualTo(0);
        assertThat(self.outputs(RosterOutput.AdoptIncarnation.class))
                .containsExactly(new RosterOutput.AdoptIncarnation(self.incarnation + 1));
    }

    @Test
    void laterIncarnationOfSelfIsSuperseded() {
        MemberEntry forged = alleged(self.incarnation + 9, 4);
        self.deliver(A, forged.with(MemberStatus.SUSPECT, EPOCH, A, SuspicionReason.LINK_LOST));
        assertThat(localEntry().incarnation()).isEqualTo(self.incarnation + 10);
        assertThat(localEntry().refutation()).isEqualTo(0);
        assertThat(self.broadcastEntries()).containsExactly(localEntry());
    }

    @Test
    void refutationOfSuspectEndsIt() {
        know();
        accuse(A);
        self.deliver(X, alive(1));
        millis(30_000);
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
        assertThat(self.events(MemberUp.class)).containsExactly(new MemberUp(X, INCARNATION));
        assertThat(self.events(MemberDown.class)).isEmpty();
        assertThat(self.roster.view().suspicions())
                .singleElement()
                .satisfies(suspicion -> assertThat(suspicion.outcome()).isEqualTo(Suspicion.Outcome.REFUTED));
    }

    @Test
    void refutationRevivesTheDead() {
        know();
        accuse(A);
        millis(2_000);
        self.deliver(A, alive(0).with(MemberStatus.DEAD, EPOCH, A, SuspicionReason.LINK_LOST));
        self.deliver(X, alive(1));
        assertThat(events())
                .containsExactly(
                        new MemberSuspected(X, INCARNATION, A, SuspicionReason.LINK_LOST),
                        new MemberDown(X, INCARNATION, false, A, SuspicionReason.LINK_LOST),
                        new MemberUp(X, INCARNATION));
    }

    @Test
    void nodeWithRecentTrafficVouchesAfterADelay() {
        know();
        self.recentlySeen.add(X);
        accuse(A);
        millis(499);
        assertThat(self.vouches()).isEmpty();
        millis(501);
        assertThat(self.vouches()).containsExactly(new RosterBroadcast.Vouch(X, INCARNATION, 0, A));
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void nodeWithoutTrafficDoesNotVouch() {
        know();
        accuse(A);
        millis(5_000);
        assertThat(self.vouches()).isEmpty();
    }

    @Test
    void nodeWhoseTrafficStoppedDoesNotVouch() {
        know();
        self.recentlySeen.add(X);
        accuse(A);
        self.recentlySeen.remove(X);
        millis(5_000);
        assertThat(self.vouches()).isEmpty();
    }

    @Test
    void vouchRequiresTrafficWithinThreeKeepAlives() {
        Node suspect = net.start("y");
        net.link(self, suspect);
        millis(1_000);
        net.pause(suspect, Duration.ofMinutes(1));
        millis(3 * RosterNet.KEEP_ALIVE - 1_000);
        MemberEntry accusation = self.entry(suspect.id).with(MemberStatus.SUSPECT, EPOCH, A, SuspicionReason.LINK_LOST);
        self.deliver(A, accusation);
        assertThat(self.timers).containsKey(new RosterTimer.Vouch(suspect.id, A));
        millis(1_001);
        self.outputs.clear();
        self.deliver(B, accusation.with(MemberStatus.SUSPECT, EPOCH, B, SuspicionReason.LINK_LOST));
        assertThat(self.timers).doesNotContainKey(new RosterTimer.Vouch(suspect.id, B));
        millis(1_000);
        assertThat(self.vouches()).isEmpty();
    }

    @Test
    void oneVouchIsEnough() {
        know();
        self.recentlySeen.add(X);
        accuse(A);
        vouch(P, A);
        millis(5_000);
        assertThat(self.vouches()).isEmpty();
    }

    @Test
    void refutationMakesVouchingNeedless() {
        know();
        self.recentlySeen.add(X);
        accuse(A);
        self.deliver(X, alive(1));
        millis(5_000);
        assertThat(self.vouches()).isEmpty();
    }

    @Test
    void vouchEndsOneAccusationOnly() {
        know();
        accuse(A);
        accuse(B);
        vouch(P, A);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        vouch(P, B);
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
        millis(60_000);
        assertThat(self.events(MemberDown.class)).isEmpty();
        assertThat(self.events(MemberUp.class)).hasSize(1);
    }

    @Test
    void vouchRestoresTheTimeThatTheAccuserTook() {
        know();
        accuse(A);
        accuse(B);
        vouch(P, A);
        millis(9_999);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        millis(1);
        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void vouchForAnotherIncarnationIsIgnored() {
        know();
        accuse(A);
        self.deliver(P, new RosterBroadcast.Vouch(X, INCARNATION, 1, A));
        self.deliver(P, new RosterBroadcast.Vouch(X, INCARNATION - 1, 0, A));
        vouch(P, B);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void suspectCannotVouchForItself() {
        know();
        accuse(A);
        vouch(X, A);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void accusersBeyondTheBoundAreNotTracked() {
        know();
        for (int i = 0; i < 2 * SuspicionTable.MAX_ACCUSERS; i++) {
            accuse(node("accuser" + i));
        }
        for (int i = 0; i < SuspicionTable.MAX_ACCUSERS; i++) {
            assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
            vouch(node("voucher" + i), node("accuser" + i));
        }
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void accuserVouchedAgainstDeclaresNoDeath() {
        know();
        self.lose(X);
        vouch(P, self.id);
        millis(60_000);
        assertThat(self.broadcastEntries(X, MemberStatus.DEAD)).isEmpty();
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void withdrawnSuspicionMayBeRaisedAgain() {
        know();
        accuse(A);
        vouch(P, A);
        accuse(B);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        vouch(P, B);
        self.deliver(A, alive(0).with(MemberStatus.SUSPECT, EPOCH + 1, A, SuspicionReason.LINK_LOST));
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        assertThat(self.events(MemberSuspected.class))
                .extracting(MemberSuspected::accuser)
                .containsExactly(A, B, A);
    }

    @Test
    void oneVoucherCannotKeepTheDeadAlive() {
        know();
        for (int i = 0; i < VouchTracker.MAX_PER_VOUCHER; i++) {
            accuse(node("accuser" + i));
            vouch(P, node("accuser" + i));
            assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
        }
        accuse(A);
        vouch(P, A);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        vouch(A, A);
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void forgedVouchersCannotKeepTheDeadAlive() {
        know();
        for (int i = 0; i < VouchTracker.MAX_PER_SUSPECT; i++) {
            accuse(node("accuser" + i));
            vouch(node("voucher" + i), node("accuser" + i));
            assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
        }
        accuse(A);
        vouch(node("another"), A);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        millis(10_000);
        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void vouchThatEndsNothingCountsForNothing() {
        know();
        accuse(A);
        for (int i = 0; i < 2 * VouchTracker.MAX_PER_SUSPECT; i++) {
            vouch(P, node("accuser" + i));
        }
        vouch(P, A);
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void vouchesThatWaitAreBounded() {
        self.recentlySeen.add(X);
        know();
        for (int i = 0; i < 3; i++) {
            accuse(node("accuser" + i));
        }
        for (int i = 0; i < 2 * VouchTracker.MAX_WAITING; i++) {
            NodeId suspect = node("y" + i);
            self.recentlySeen.add(suspect);
            MemberEntry entry = RosterNet.alive("y" + i, INCARNATION, 0);
            self.deliver(suspect, entry);
            self.deliver(A, entry.with(MemberStatus.SUSPECT, EPOCH, A, SuspicionReason.LINK_LOST));
        }
        assertThat(self.timers.keySet())
                .filteredOn(RosterTimer.Vouch.class::isInstance)
                .hasSize(VouchTracker.MAX_WAITING);
    }

    @Test
    void accuserWithdrawsWhenTheSuspectIsLinked() {
        know();
        self.lose(X);
        self.handle(roster -> roster.onLinked(X, INCARNATION));
        assertThat(self.vouches()).containsExactly(new RosterBroadcast.Vouch(X, INCARNATION, 0, self.id));
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void linkToAnotherIncarnationWithdrawsNothing() {
        know();
        self.lose(X);
        self.handle(roster -> roster.onLinked(X, INCARNATION + 1));
        assertThat(self.vouches()).isEmpty();
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
    }
}
