package io.barrel.p2p.internal.runtime.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BootstrapTests {

    private static final Set<String> OLD = Set.of("10.0.0.1");
    private static final Set<String> SELF = Set.of("10.0.0.2");
    private static final Set<String> BOTH = Set.of("10.0.0.1", "10.0.0.2");
    private static final Bootstrap.Listing SERVING = new Bootstrap.Listing(true, OLD, OLD);
    private static final Bootstrap.Listing CRASHING = new Bootstrap.Listing(true, OLD, Set.of());
    private static final Bootstrap.Listing DNS_FAILS = new Bootstrap.Listing(false, Set.of(), Set.of());
    private static final Bootstrap.Node EMPTY = node();
    private static final Bootstrap.Node SERVED = node(Fact.SERVED);

    private Bootstrap bootstrap = Bootstrap.of(new BootstrapConfig("ready", Duration.ofMinutes(6)));
    private long now;

    @Test
    void onlyTheDataOfAReadyMemberEndsTheWaitWhileAnotherInstanceServes() {
        list(SERVING, 3_600);

        assertThat(bootstrap.obstacle(SERVED).orElseThrow()).contains("10.0.0.1 serve");
        assertThat(bootstrap.obstacle(node(Fact.PEER, Fact.NEIGHBOURS_COPIES, Fact.STORED_COPY)))
                .isPresent();
        assertThat(bootstrap.obstacle(node(Fact.PEER, Fact.SERVED_COPY))).isEmpty();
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

        assertThat(bootstrap.obstacle(node(Fact.REFUSED)).orElseThrow()).contains("same cookie");
        assertThat(bootstrap.outlastsRefusals(node(Fact.SERVED, Fact.REFUSED))).isTrue();
    }

    @Test
    void nodesThatAllReachEachOtherDoNotWait() {
        list(Bootstrap.Listing.of(SELF, BOTH, BOTH, Set.of()), 1);

        assertThat(bootstrap.obstacle(node(Fact.PEER))).isEmpty();
    }

    @Test
    void memberThatIsListedAsReadyMustHaveBeenCopied() {
        list(Bootstrap.Listing.of(SELF, BOTH, BOTH, OLD), 1);

        assertThat(bootstrap.obstacle(node(Fact.PEER))).isPresent();
        assertThat(bootstrap.obstacle(node(Fact.PEER, Fact.NEIGHBOURS_COPIES))).isEmpty();
    }

    @Test
    void databaseEndsTheWaitUnlessTheNodeIsRefused() {
        list(CRASHING, 1);

        assertThat(bootstrap.obstacle(node(Fact.STORED_COPY))).isEmpty();
        assertThat(bootstrap.obstacle(node(Fact.STORED_COPY, Fact.REFUSED))).isPresent();
    }

    @Test
    void addressThatOnlyTheReadyNameListsIsIgnoredWhileThePeersNameWorks() {
        assertThat(Bootstrap.Listing.of(SELF, SELF, SELF, OLD).serving()).isEmpty();
        assertThat(Bootstrap.Listing.of(SELF, SELF, Set.of(), OLD).serving()).isEqualTo(OLD);
    }

    private enum Fact {
        SERVED,
        SERVED_COPY,
        STORED_COPY,
        NEIGHBOURS_COPIES,
        PEER,
        REFUSED
    }

    private static Bootstrap.Node node(Fact... facts) {
        Set<Fact> all = Set.of(facts);
        return new Bootstrap.Node(
                all.contains(Fact.SERVED),
                all.contains(Fact.SERVED_COPY),
                all.contains(Fact.STORED_COPY),
                all.contains(Fact.NEIGHBOURS_COPIES),
                all.contains(Fact.PEER),
                false,
                all.contains(Fact.REFUSED));
    }

    /** DNS gives that answer once a second. */
    private void list(Bootstrap.Listing listing, int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            bootstrap = bootstrap.after(listing, now);
        }
    }
}
