package io.barrel.p2p.internal.base.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerClocksTests {

    private static final long WALL = 1_800_000_000_000L;
    private static final long TOLERANCE = 30_000;
    private static final long HOUR = 3_600_000;
    private static final NodeId A = NodeId.of("a@h");
    private static final NodeId B = NodeId.of("b@h");
    private static final NodeId C = NodeId.of("c@h");

    private final PeerClocks clocks = new PeerClocks(TOLERANCE);

    private void read(NodeId node, long ahead) {
        clocks.addReading(node, WALL + ahead, WALL, 0, true);
    }

    @Test
    void majorityIsRight() {
        read(A, 5_000);
        read(B, HOUR);

        ClockComparison verdict = clocks.compare(WALL, 0);

        assertThat(verdict.decided()).isTrue();
        assertThat(verdict.localAhead()).isZero();
        assertThat(verdict.differing()).containsExactly(entry(B, HOUR));
        assertThat(verdict.agreeing()).containsExactly(A);
    }

    @Test
    void localClockIsWrongWhenMostOthersAgreeOnAnotherTime() {
        read(A, -HOUR);
        read(B, -HOUR);
        read(C, 2 * HOUR);

        ClockComparison verdict = clocks.compare(WALL, 0);

        assertThat(verdict.decided()).isFalse();
        read(NodeId.of("d@h"), -HOUR);
        verdict = clocks.compare(WALL, 0);
        assertThat(verdict.localAhead()).isEqualTo(HOUR);
        assertThat(verdict.differing()).containsExactly(entry(C, 3 * HOUR));
        assertThat(clocks.confirmsLocalClock(WALL, 0, 0)).isFalse();
    }

    @Test
    void ofTwoClocksNobodyKnowsWhichIsRight() {
        read(A, HOUR);

        ClockComparison verdict = clocks.compare(WALL, 0);

        assertThat(verdict.decided()).isFalse();
        assertThat(verdict.localAhead()).isZero();
        assertThat(verdict.differing()).containsExactly(entry(A, HOUR));
    }

    @Test
    void stepOfTheClockHereShowsWithoutAnotherReading() {
        read(A, -HOUR);

        assertThat(clocks.compare(WALL - HOUR + 10_000, 10_000).isUnanimous()).isTrue();
        assertThat(clocks.confirmsLocalClock(WALL - HOUR + 10_000, 10_000, 0)).isTrue();
    }

    @Test
    void readingsAreForgotten() {
        read(A, HOUR);
        assertThat(clocks.compare(WALL, PeerClocks.READING_TTL_MILLIS - 1).isUnanimous())
                .isFalse();

        assertThat(clocks.compare(WALL, PeerClocks.READING_TTL_MILLIS).isUnanimous())
                .isTrue();
        assertThat(clocks.mayDiffer()).isFalse();
    }

    @Test
    void unauthenticatedReadingIsReportedAndConfirmsNothing() {
        read(A, 0);
        clocks.addReading(B, WALL + HOUR, WALL, 0, false);
        clocks.addReading(C, WALL + HOUR, WALL, 0, false);

        assertThat(clocks.compare(WALL, 0).differing()).containsOnlyKeys(B, C);
        assertThat(clocks.confirmsLocalClock(WALL, 0, 0)).isTrue();
        assertThat(clocks.confirmsLocalClock(WALL + HOUR, 0, 0)).isFalse();
    }

    @Property
    void everyNodeNamesTheSameWrongClock(Inputs inputs) {
        List<Long> rights = inputs.list(3, 12, () -> inputs.longBetween(-10_000, 10_000));
        int observer = inputs.intBetween(0, 11);
        long error = inputs.longBetween(60_000, 100L * 365 * 86_400_000);
        boolean behind = inputs.nextBoolean();
        int size = rights.size();
        int wrong = 0;
        int self = observer % size;
        long[] times = rights.stream().mapToLong(right -> WALL + right).toArray();
        times[wrong] += behind ? -error : error;
        PeerClocks seen = new PeerClocks(TOLERANCE);
        for (int i = 0; i < size; i++) {
            if (i != self) {
                seen.addReading(NodeId.of("n" + i + "@h"), times[i], times[self], 0, true);
            }
        }

        ClockComparison verdict = seen.compare(times[self], 0);

        assertThat(verdict.decided()).isTrue();
        if (self == wrong) {
            assertThat(verdict.localAhead()).isNotZero();
            assertThat(verdict.localAhead() < 0).isEqualTo(behind);
            assertThat(verdict.differing()).isEmpty();
        } else {
            assertThat(verdict.localAhead()).isZero();
            assertThat(verdict.differing()).containsOnlyKeys(NodeId.of("n0@h"));
        }
    }
}
