package io.barrel.p2p.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.node.StartWait.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rows of the {@link StartRule} for a node with a DNS name for the ready pods. */
class ReadyPodsRuleTests {

    private static final Set<String> OLD = Set.of("10.0.0.1");
    private static final Set<String> SELF = Set.of("10.0.0.2");
    private static final Set<String> BOTH = Set.of("10.0.0.1", "10.0.0.2");
    private static final ReadyPods SERVING = ReadyPods.of(SELF, SELF, BOTH, OLD);
    private static final ReadyPods CRASHING = ReadyPods.of(SELF, SELF, BOTH, Set.of());

    private enum Fact {
        IDLE,
        TIMED_OUT,
        STOPPED_LAST,
        TABLES,
        PEER,
        REFUSED
    }

    @Test
    void noTimeoutAndNoDataEndsTheWaitForAReadyPod() {
        assertThat(decide(SERVING, Fact.TIMED_OUT, Fact.STOPPED_LAST, Fact.TABLES, Fact.PEER))
                .hasValue(Reason.READY_POD);
    }

    @Test
    void failureOfDnsProvesNothing() {
        assertThat(decide(ReadyPods.of(SELF, SELF, Set.of(), Set.of()), Fact.TIMED_OUT))
                .hasValue(Reason.NOT_LISTED);
    }

    @Test
    void podThatStoppedLastWaitsOnlyForTheCacheOfDnsAndAnEmptyOneForTheTimeout() {
        assertThat(decide(CRASHING, Fact.STOPPED_LAST)).hasValue(Reason.SEARCHING);
        assertThat(decide(CRASHING, Fact.STOPPED_LAST, Fact.IDLE)).isEmpty();
        assertThat(decide(CRASHING, Fact.IDLE)).hasValue(Reason.SILENT_SEEDS);
        assertThat(decide(CRASHING, Fact.IDLE, Fact.TIMED_OUT)).isEmpty();
    }

    @Test
    void onlyAPodThatHasBeenInServiceOutlastsRefusals() {
        assertThat(decide(CRASHING, Fact.REFUSED, Fact.IDLE, Fact.TIMED_OUT, Fact.TABLES))
                .hasValue(Reason.REFUSED);
        assertThat(decide(CRASHING, Fact.REFUSED, Fact.STOPPED_LAST)).hasValue(Reason.REFUSED);
        assertThat(decide(CRASHING, Fact.REFUSED, Fact.IDLE, Fact.STOPPED_LAST)).isEmpty();
    }

    @Test
    void podsThatAllReachEachOtherDoNotWaitEvenIfOneHasNoProbe() {
        assertThat(decide(ReadyPods.of(SELF, BOTH, BOTH, Set.of()), Fact.PEER)).isEmpty();
        assertThat(decide(ReadyPods.of(SELF, BOTH, BOTH, OLD), Fact.PEER)).isEmpty();
    }

    @Test
    void databaseEndsTheWaitForPodsThatAreNotReady() {
        assertThat(decide(CRASHING, Fact.TABLES)).isEmpty();
    }

    @Test
    void addressThatOnlyTheReadyNameListsIsIgnoredWhileThePeersNameWorks() {
        assertThat(ReadyPods.of(SELF, SELF, SELF, OLD).ready()).isEmpty();
        assertThat(ReadyPods.of(SELF, SELF, Set.of(), OLD).ready()).isEqualTo(OLD);
    }

    private static Optional<Reason> decide(ReadyPods pods, Fact... facts) {
        Set<Fact> all = Set.of(facts);
        boolean stoppedLast = all.contains(Fact.STOPPED_LAST);
        StartRule rule = new StartRule(
                pods,
                all.contains(Fact.IDLE),
                new SeedResults(List.of(), List.of(), true, true, false),
                all.contains(Fact.REFUSED) ? List.copyOf(OLD) : List.of(),
                all.contains(Fact.TABLES),
                /* hasRecord= */ stoppedLast,
                List.of(),
                /* isOutdated= */ false,
                /* wasInService= */ stoppedLast,
                /* isEmpty= */ !stoppedLast,
                /* expectsDials= */ false,
                List.of(),
                all.contains(Fact.PEER),
                /* isSettled= */ true,
                /* hasListened= */ true);
        return rule.decide(all.contains(Fact.TIMED_OUT)).map(StartWait::reason);
    }
}
