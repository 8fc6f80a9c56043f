package io.barrel.p2p.internal.runtime.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Declined;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.LogCapture;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RefusalReporterTests {

    private static final NodeId A = NodeId.of("a@h");
    private static final NodeId FAR = NodeId.of("far@h");

    @AutoClose
    private final LogCapture log = new LogCapture("io.barrel.p2p.Problems");

    private final List<Frame> sent = new ArrayList<>();
    private final RefusalReporter refusals = new RefusalReporter(
            new NodeStatistics(), new Problems(() -> 0), A::equals, (peer, frame) -> sent.add(frame));

    @Test
    void linkedPeerIsNotifiedAtIntervalsOfWhatWasRefusedAndWhy() {
        for (long now = 0; now <= RefusalReporter.REPEAT_MILLIS; now += 60_000) {
            refusals.onRefused(new RefusedUpdate(A, "an entry of the roster", Refusal.FULL), false, now);
            refusals.onRefused(new RefusedUpdate(FAR, "an entry of the roster", Refusal.FULL), false, now);
        }

        assertThat(sent)
                .hasSize(2)
                .allSatisfy(frame -> assertThat(NodeFrames.decode(frame))
                        .map(message -> ((ReplicaFrame) message).message())
                        .contains(new Declined(0, "an entry of the roster", "full")));
    }

    @Test
    void whatOnlyThisNodeCanJudgeIsNotReported() {
        for (Refusal refusal : List.of(Refusal.FORGED, Refusal.ECHO, Refusal.BUSY)) {
            refusals.onRefused(new RefusedUpdate(A, "an entry", refusal), false, 0);
        }

        assertThat(sent).isEmpty();
    }

    @Test
    void peerThatRefusesIsNamedWithTheReasonAndWhatToCheck() {
        refusals.onDeclined(A, new Declined(0, "an entry of the roster", "clock_skew"), false);

        assertThat(log.warnings())
                .singleElement()
                .asString()
                .contains(
                        "updates_refused:clock_skew",
                        "a@h refuses an entry of the roster",
                        "barrel.p2p.replica.max-clock-skew");
    }

    @Test
    void futureEntriesAreReportedIfTheyPersistWithoutKnownClockSkew() {
        RefusedUpdate future = new RefusedUpdate(A, "an entry", Refusal.CLOCK_SKEW);

        refusals.onRefused(future, false, 0);
        refusals.onRefused(future, false, 59_999);
        assertThat(sent).isEmpty();
        refusals.onRefused(future, true, 60_000);
        assertThat(sent).hasSize(1);
        assertThat(log.warnings()).isEmpty();
        refusals.onRefused(future, false, 61_000);

        assertThat(log.warnings())
                .singleElement()
                .asString()
                .contains("updates_refused:clock_skew", "Refused from a@h: an entry");
    }

    @Test
    void peerCannotFillTheLog() {
        for (int i = 0; i < 1_000; i++) {
            refusals.onDeclined(A, new Declined(0, "line\nbreak " + i, "word" + i), false);
            refusals.onDeclined(A, new Declined(0, "an entry", "full"), false);
        }

        assertThat(log.warnings()).hasSize(2).allMatch(line -> !line.contains("\n"));
    }
}
