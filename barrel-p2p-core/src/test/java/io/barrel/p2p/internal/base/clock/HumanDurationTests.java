package io.barrel.p2p.internal.base.clock;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HumanDurationTests {

    @ParameterizedTest
    @CsvSource({
        "PT0.999S, 0 seconds",
        "PT1S, 1 second",
        "PT45S, 45 seconds",
        "PT1M, 1 minute",
        "PT9M59S, 9 minutes 59 seconds",
        "PT59M58.7S, 1 hour",
        "-PT59M58S, 1 hour",
        "PT2H5M9S, 2 hours 5 minutes",
        "PT23H59M59S, 1 day",
        "P2DT5H20M, 2 days 5 hours",
        "P365D, 1 year",
        "P365DT6H, 1 year",
        "P732D, 2 years 2 days"
    })
    void durationsAreFormattedInWords(Duration length, String text) {
        assertThat(HumanDuration.of(length.toMillis())).isEqualTo(text);
    }
}
