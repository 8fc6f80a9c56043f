package io.barrel.p2p.internal.protocol.swim;

import static io.barrel.p2p.internal.protocol.swim.RosterNet.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node that loses several neighbours at once probes other members. */
class MassFailureProbeTests extends RosterFixture {

    private static final int MEMBERS = 100;

    @BeforeEach
    void know100Members() {
        for (int i = 0; i < MEMBERS; i++) {
            self.deliver(node("m" + i), RosterNet.alive("m" + i, INCARNATION, 0));
        }
        List.of(A, B, C).forEach(peer -> self.handle(roster -> roster.onNeighbourUp(peer)));
        millis(1_000);
        self.outputs.clear();
    }

    private void lose(NodeId peer, DownReason reason) {
        self.handle(roster -> roster.onNeighbourDown(peer, reason, false));
    }

    private List<NodeId> dialled() {
        return self.outputs(RosterOutput.Probe.class).stream()
                .map(probe -> probe.peer().node())
                .toList();
    }

    @Test
    void twoNeighboursLostTogetherStartProbing() {
        lose(A, DownReason.GRACEFUL);
        millis(1);
        assertThat(dialled()).isEmpty();
        lose(B, DownReason.GRACEFUL);
        millis(1);
        assertThat(dialled()).hasSize(MassFailureProbe.FIRST_WAVE).doesNotHaveDuplicates();
    }

    @Test
    void throttledNodeSendsSmallWavesFarApart() {
        self.handle(roster -> roster.backoff().onTimer(RepairBackoff.LATE_MILLIS, net.now));
        lose(A, DownReason.GRACEFUL);
        lose(B, DownReason.GRACEFUL);

        millis(1);
        dialled().forEach(member -> self.handle(roster -> roster.onProbeEnded(member, true)));
        millis(1_300);
        assertThat(dialled()).hasSize(2);
        millis(150);
        assertThat(dialled()).hasSize(4);
    }

    @Test
    void spacedOrDroppedNeighboursStartNoProbing() {
        lose(A, DownReason.GRACEFUL);
        millis(MassFailureProbe.LOSS_WINDOW_MILLIS + 1);
        lose(B, DownReason.GRACEFUL);
        lose(C, DownReason.DROPPED);
        millis(1);
        assertThat(dialled()).isEmpty();
    }

    @Test
    void responsesEndProbingAndEachResponderIsSyncedWith() {
        lose(A, DownReason.GRACEFUL);
        lose(B, DownReason.GRACEFUL);
        millis(1);
        List<NodeId> first = dialled();
        first.forEach(member -> self.handle(roster -> roster.onProbeEnded(member, true)));

        assertThat(self.outputs(RosterOutput.MemberReached.class))
                .extracting(reached -> reached.peer().node())
                .containsExactlyElementsOf(first);
        assertThat(self.outputs(RecordingEffects.Send.class))
                .anyMatch(send -> send.to().equals(first.get(0)) && send.message() instanceof ReplicaMessage.Compare);
        millis(MassFailureProbe.WAVE_MILLIS * 2);
        assertThat(dialled()).hasSize(MassFailureProbe.FIRST_WAVE);
    }

    @Test
    void itDialsABoundedNumberOfMembersWhenNobodyAnswers() {
        lose(A, DownReason.GRACEFUL);
        lose(B, DownReason.GRACEFUL);
        millis(1);
        self.handle(roster -> roster.onProbeEnded(dialled().get(0), false));
        assertThat(dialled()).hasSize(MassFailureProbe.FIRST_WAVE + 2);
        assertThat(self.status(dialled().get(0))).isEqualTo(MemberStatus.SUSPECT);

        millis(60_000);

        assertThat(dialled()).hasSize(MassFailureProbe.MAX_PROBES).doesNotHaveDuplicates();
    }
}
