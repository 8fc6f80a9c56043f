package io.barrel.p2p.test.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.SimSettings;
import io.barrel.p2p.test.evidence.BroadcastDelays.Totals;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The experiment of {@link BroadcastDelayEvidenceTests} in small. */
@Tag("long")
@Tag("extended")
class BroadcastDelayTests {

    @ParameterizedTest(name = "{0} nodes, {1} broadcasts {2} ms apart, rolling update: {3}")
    @CsvSource({
        "10, 200, 60000, false, 3.5",
        "10, 1000, 1000, true, 2.5",
        "30, 1000, 1000, true, 2.5",
        "50, 3000, 25, false, 1.2"
    })
    void hardlyAnyBroadcastWaitsForAGraft(int nodes, int count, long gapMillis, boolean rollingUpdate, double copies) {
        Totals all = new BroadcastDelays(nodes, SimSettings.DEFAULT, 1)
                .send(count, Duration.ofMillis(gapMillis), rollingUpdate);

        assertThat(all.lost()).isZero();
        assertThat(all.each(all.late())).isLessThan(0.005);
        assertThat(all.each(all.copies()) / (nodes - 1))
                .as("copies; a flood has 4")
                .isLessThan(copies);
    }
}
