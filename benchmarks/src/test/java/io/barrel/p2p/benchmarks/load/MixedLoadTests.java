package io.barrel.p2p.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MixedLoadTests {

    @Test
    void upwardTrendInAnyColumnFailsTheRun() {
        assertThatNoException().isThrownBy(() -> MixedLoad.requireNoTrend("| Upward trend | no | too short to tell |"));
        assertThatIllegalStateException().isThrownBy(() -> MixedLoad.requireNoTrend("| Upward trend | no | yes |"));
    }

    /** All processes run, with a minute that has hardly begun when it ends. */
    @Test
    @Tag("pre-release")
    void tableHasARowForEachMinuteAndTheTrends() throws IOException, InterruptedException {
        assertThat(MixedLoad.run(1, Duration.ofMillis(3)))
                .containsPattern("\\| 1( \\| \\d+){8} \\|\n\\| Upward trend( \\| too short to tell){8} \\|")
                .contains("Requests to the called node: ");
    }
}
