package io.barrel.p2p.internal.protocol.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import io.barrel.p2p.roster.RosterConfig;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SuspicionTimeoutsTests {

    private static RosterConfig config(long longest, long shortest) {
        return new RosterConfig(
                Duration.ofMillis(longest), Duration.ofMillis(shortest), Duration.ofSeconds(10), Duration.ofHours(24));
    }

    @Test
    void oneAccuserWaitsLongestAndThreeShortest() {
        SuspicionTimeouts timeouts = new SuspicionTimeouts(RosterConfig.DEFAULT);

        assertThat(timeouts.of(0)).isEqualTo(5_000);
        assertThat(timeouts.of(1)).isEqualTo(5_000);
        assertThat(timeouts.of(2)).isEqualTo(3_107);
        assertThat(timeouts.of(3)).isEqualTo(2_000);
        assertThat(timeouts.of(16)).isEqualTo(2_000);
    }

    @Property
    void moreAccusersNeverMeanMoreTime(Inputs inputs) {
        int longest = inputs.intBetween(100, 300_000);
        int shortest = inputs.intBetween(100, 300_000);
        int accusers = inputs.intBetween(0, 20);
        SuspicionTimeouts timeouts =
                new SuspicionTimeouts(config(Math.max(longest, shortest), Math.min(longest, shortest)));

        assertThat(timeouts.of(accusers + 1)).isLessThanOrEqualTo(timeouts.of(accusers));
        assertThat(timeouts.of(accusers))
                .isBetween((long) Math.min(longest, shortest), (long) Math.max(longest, shortest));
    }
}
