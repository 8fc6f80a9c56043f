package io.barrel.p2p.internal.runtime.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BootstrapTests {

    private static final Set<String> OLD = Set.of("10.0.0.1");
    private static final Bootstrap.Listing SERVING = new Bootstrap.Listing(true, OLD, OLD);
    private static final Bootstrap.Listing CRASHING = new Bootstrap.Listing(true, OLD, Set.of());
    private static final Bootstrap.Listing DNS_FAILS = new Bootstrap.Listing(false, Set.of(), Set.of());
    private static final Bootstrap.Node EMPTY = new Bootstrap.Node(false, false, false, Set.of(), false, false);
    private static final Bootstrap.Node SERVED = new Bootstrap.Node(true, false, false, Set.of(), false, false);

    private Bootstrap bootstrap = Bootstrap.of(new BootstrapConfig("ready", Duration.ofMinutes(6)));
    private long now;

    @Test
    void onlyTheDataOfAReadyMemberEndsTheWaitWhileAnotherInstanceServes() {
        list(SERVING, 3_600);

        assertThat(bootstrap.obstacle(SERVED).orElseThrow()).contains("10.0.0.1 serve");
        assertThat(bootstrap.obstacle(new Bootstrap.Node(false, false, true, Set.of("10.0.0.2"), false, false)))
                .isPresent();
        assertThat(bootstrap.obstacle(new Bootstrap.Node(false, true, true, OLD, false, false)))
                .isEmpty();
    }

    @Test
    void nodeWithDataWaitsThirtySecondsAndAnEmptyOneSixMinutes() {
        list(CRASHING, 30);
        assertThat(bootstrap.obstacle(SERVED)).isPresent();
        list(CRASHING, 1);
        assertThat(bootstrap.obstacle(SERVED)).isEmpty();

        list(CRASHING, 329);
        assertThat(bootstrap.obstacle(EMPTY).orElseThrow()).contains("10.0.0.1", "are lost");
        list(CRASHING, 1);
        assertThat(bootstrap.obstacle(EMPTY)).isEmpty();
    }

    @Test
    void failureOfDnsProvesNothingAndRestartsTheWait() {
        list(CRASHING, 350);
        list(DNS_FAILS, 3_600);
        assertThat(bootstrap.obstacle(SERVED).orElseThrow()).contains("Repair DNS");

        list(CRASHING, 350);
        assertThat(bootstrap.obstacle(EMPTY)).isPresent();
    }

    @Test
    void pauseDoesNotCountAsWaiting() {
        list(CRASHING, 1);
        now += 3_600_000;
        list(CRASHING, 1);

        assertThat(bootstrap.obstacle(SERVED)).isPresent();
    }

    @Test
    void refusalHoldsOnlyAnEmptyNode() {
        list(CRASHING, 3_600);

        assertThat(bootstrap
                        .obstacle(new Bootstrap.Node(false, false, false, Set.of(), false, true))
                        .orElseThrow())
                .contains("delete that instance");
        assertThat(bootstrap.outlastsRefusals(new Bootstrap.Node(true, false, false, Set.of(), false, true)))
                .isTrue();
    }

    @Test
    void nodesThatAllReachEachOtherDoNotWait() {
        list(CRASHING, 1);

        assertThat(bootstrap.obstacle(new Bootstrap.Node(false, false, true, OLD, false, false)))
                .isEmpty();
    }

    /** DNS gives that answer once a second. */
    private void list(Bootstrap.Listing listing, int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            bootstrap = bootstrap.after(listing, now);
        }
    }
}
