package io.barrel.p2p.internal.protocol.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The suspicion of a member whose port is closed is short, if two nodes say so and none objects. */
class ClosedPortTests extends RosterFixture {

    @BeforeEach
    void knowMember() {
        know();
    }

    private void findPortClosed() {
        self.handle(roster -> roster.onNeighbourUp(X));
        self.handle(roster -> roster.onNeighbourDown(X, DownReason.NODEDOWN, true));
    }

    private void reportPortClosed(NodeId accuser) {
        self.deliver(accuser, suspect(accuser).withPortClosed(true));
    }

    @Test
    void twoAccusersEndTheSuspicionEarly() {
        findPortClosed();
        reportPortClosed(A);

        millis(SuspicionTimeouts.MIN_CLOSED_PORT_MILLIS - 1);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        millis(1);
        assertThat(self.broadcastEntries(X, MemberStatus.DEAD)).singleElement().matches(MemberEntry::portClosed);
    }

    @Test
    void oneAccuserDoesNotAndTheMemberIsNotKnownToHaveEnded() {
        findPortClosed();
        accuse(A);

        millis(2_000);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        millis(5_000);
        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
        assertThat(self.entry(X).portClosed()).isFalse();
    }

    @Test
    void oneVouchRestoresTheFullSuspicionHoweverManyAccuse() {
        findPortClosed();
        reportPortClosed(A);
        reportPortClosed(B);
        vouch(C, A);

        millis(1_999);

        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void deathThatOneNodeDeclaresCountsAsAnAccusation() {
        reportPortClosed(A);
        millis(500);
        self.deliver(
                A,
                suspect(A)
                        .withPortClosed(true)
                        .with(MemberStatus.DEAD, RosterNet.EPOCH, A, suspect(A).reason()));

        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void linkedNodePingsAndVouchesAsSoonAsTheMemberResponds() {
        self.linked.add(X);
        reportPortClosed(A);
        assertThat(self.outputs(RosterOutput.Ping.class)).containsExactly(new RosterOutput.Ping(X));
        millis(1_200);
        assertThat(self.vouches()).isEmpty();

        self.recentlySeen.add(X);
        millis(VouchTracker.CLOSED_PORT_CHECK_MILLIS);

        assertThat(self.vouches()).hasSize(1);
        assertThat(self.status(X)).isEqualTo(MemberStatus.ALIVE);
    }
}
