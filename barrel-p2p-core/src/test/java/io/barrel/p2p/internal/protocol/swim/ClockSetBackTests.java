package io.barrel.p2p.internal.protocol.swim;

import static io.barrel.p2p.internal.protocol.swim.RosterNet.EPOCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.protocol.swim.RosterNet.Node;
import io.barrel.p2p.roster.MemberStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The wall clock of a node was set back: known incarnations began in its future, and are still valid. */
class ClockSetBackTests extends RosterFixture {

    private static final long HOUR = Duration.ofHours(1).toMillis();

    @Test
    void deathIsNoticedStill() {
        know();
        net.wallOffset = -HOUR;
        self.lose(X);
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
        millis(5_000);
        assertThat(self.status(X)).isEqualTo(MemberStatus.DEAD);
        assertThat(self.entry(X).status()).isEqualTo(MemberStatus.DEAD);
    }

    @Test
    void updateOfAKnownIncarnationIsAccepted() {
        know();
        net.wallOffset = -HOUR;
        self.deliver(A, alive(0).with(MemberStatus.SUSPECT, EPOCH - HOUR, A, SuspicionReason.LINK_LOST));
        assertThat(self.status(X)).isEqualTo(MemberStatus.SUSPECT);
    }

    @Test
    void newIncarnationInTheFutureIsRefused() {
        know();
        net.wallOffset = -HOUR;
        self.deliver(X, RosterNet.alive("x", INCARNATION + 1, 0).with(MemberStatus.ALIVE, EPOCH - HOUR, null, null));
        assertThat(self.outputs(RosterOutput.Refused.class))
                .extracting(RosterOutput.Refused::refusal)
                .containsExactly(Refusal.CLOCK_SKEW);
        assertThat(self.entry(X).incarnation()).isEqualTo(INCARNATION);
    }

    @Test
    void nodeThatStartsThenKnowsItself() {
        net.wallOffset = -HOUR;
        Node late = net.start("late");
        assertThat(late.status(late.id)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void nodeRefutesAccusations() {
        net.wallOffset = -HOUR;
        MemberEntry accusation = localEntry().with(MemberStatus.SUSPECT, EPOCH - HOUR, A, SuspicionReason.LINK_LOST);
        self.deliver(A, accusation);
        assertThat(localEntry().refutation()).isEqualTo(1);
        assertThat(self.status(self.id)).isEqualTo(MemberStatus.ALIVE);
    }

    @Test
    void futureIncarnationLosesToACurrentOne() {
        know();
        net.wallOffset = -HOUR;
        long present = RosterNet.timestamp(EPOCH - HOUR);
        MemberEntry next = RosterNet.alive("x", present, 0).with(MemberStatus.ALIVE, EPOCH - HOUR, null, null);
        self.deliver(X, next);
        assertThat(self.entry(X)).isEqualTo(next);
        assertThat(self.events(MemberUp.class)).containsExactly(new MemberUp(X, present));
        self.deliver(X, alive(7));
        assertThat(self.entry(X)).isEqualTo(next);
    }

    @Test
    void entriesAreRepublishedAfterTheClockWasAhead() {
        know();
        self.lose(X);
        millis(5_000);
        net.wallOffset = -HOUR;
        long present = RosterNet.timestamp(EPOCH - HOUR);

        self.handle(roster -> roster.onClockSetBack(present));

        assertThat(localEntry().incarnation()).isEqualTo(present);
        assertThat(self.broadcastEntries(self.id, MemberStatus.ALIVE)).last().isEqualTo(localEntry());
        assertThat(self.entry(X).status()).isEqualTo(MemberStatus.DEAD);
        assertThat(self.entry(X).since()).isEqualTo(EPOCH - HOUR + 5_000);
        assertThat(self.roster.view().member(X).orElseThrow().since().toEpochMilli())
                .isEqualTo(EPOCH - HOUR + 5_000);
    }
}
