package io.barrel.p2p.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.LogCapture;
import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.node.NodeFrames;
import io.barrel.p2p.node.NodeOutput;
import io.barrel.p2p.replica.ReplicaFrame;
import io.barrel.p2p.replica.ReplicaMessage.Declined;
import io.barrel.p2p.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.wire.Frame;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RefusalsTests {

    private static final NodeId A = NodeId.of("a@h");
    private static final NodeId FAR = NodeId.of("far@h");

    private final LogCapture log = new LogCapture(Refusals.class);
    private final List<Frame> sent = new ArrayList<>();
    private final Refusals refusals = new Refusals(new NodeStatistics(), A::equals, (peer, frame) -> sent.add(frame));

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Test
    void linkedPeerIsToldOnceAnHourWhatWasRefusedOfItAndWhy() {
        for (long now = 0; now <= Refusals.NEWS; now += 60_000) {
            refusals.refused(new NodeOutput.Refused(A, "an entry of the roster", Refusal.FULL), false, now);
            refusals.refused(new NodeOutput.Refused(FAR, "an entry of the roster", Refusal.FULL), false, now);
        }

        assertThat(sent)
                .hasSize(2)
                .allSatisfy(frame -> assertThat(NodeFrames.decode(frame))
                        .map(message -> ((ReplicaFrame) message).message())
                        .contains(new Declined(0, "an entry of the roster", "full")));
    }

    @Test
    void whatOnlyThisNodeCanJudgeIsNotTold() {
        for (Refusal refusal : List.of(Refusal.FORGED, Refusal.ECHO, Refusal.BUSY)) {
            refusals.refused(new NodeOutput.Refused(A, "an entry", refusal), false, 0);
        }

        assertThat(sent).isEmpty();
    }

    @Test
    void peerThatRefusesIsNamedWithTheReasonAndWhatToCheck() {
        refusals.told(A, new Declined(0, "an entry of the roster", "clock_skew"), false, 0);

        assertThat(log.warnings())
                .containsExactly(
                        "a@h refuses an entry of the roster that this node sent: its time stamp is further ahead of the"
                                + " clock there than barrel.p2p.replica.max-clock-skew; check the clocks of both hosts"
                                + " (clock_skew)");
    }

    @Test
    void whatIsOfTheFutureIsToldOfWhenItLastsAndIsNotExplainedByTheClocks() {
        NodeOutput.Refused future = new NodeOutput.Refused(A, "an entry", Refusal.CLOCK_SKEW);

        refusals.refused(future, false, 0);
        refusals.refused(future, false, 59_999);
        assertThat(sent).isEmpty();
        refusals.refused(future, true, 60_000);
        assertThat(sent).hasSize(1);
        assertThat(log.warnings()).isEmpty();
        refusals.refused(future, false, 61_000);

        assertThat(log.warnings()).containsExactly("Refused from a@h: an entry (CLOCK_SKEW)");
    }

    @Test
    void peerCannotFillTheLog() {
        for (int i = 0; i < 1_000; i++) {
            refusals.told(A, new Declined(0, "line\nbreak " + i, "word" + i), false, i);
            refusals.told(A, new Declined(0, "an entry", "full"), false, i);
        }

        assertThat(log.warnings()).hasSize(2).allMatch(line -> !line.contains("\n"));
    }
}
