package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.leader.LeaderChanged;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.leader.LeadershipLostException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Elections among nodes on loopback. */
@Tag("long")
@Tag("extended")
class LeaderElectionTests extends LocalNodesTest {

    private static final String ROLLUP = "rollup";

    private final List<Candidacy> candidacies = new ArrayList<>();

    private void campaign() {
        nodes.forEach(node -> candidacies.add(node.p2p.leaders().campaign(ROLLUP)));
    }

    private int awaitLeader(int... nobody) {
        List<Integer> leading = new ArrayList<>();
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> {
            leading.clear();
            for (int i = 0; i < nodes.size(); i++) {
                if (nodes.get(i).p2p.leaders().isLeader(ROLLUP)) {
                    leading.add(i);
                }
            }
            assertThat(leading).hasSize(1);
            assertThat(leading.get(0)).isNotIn(Arrays.stream(nobody).boxed().toArray());
        });
        return leading.get(0);
    }

    @Test
    void oneLeadsAndAllKnowIt() {
        start(3, UnaryOperator.identity());
        List<LeaderChanged> events = new CopyOnWriteArrayList<>();
        nodes.get(2).p2p.subscribe(LeaderChanged.class, events::add);
        campaign();
        LocalNode leading = nodes.get(awaitLeader());
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(nodes)
                        .allSatisfy(node -> assertThat(node.p2p.leaders().leader(ROLLUP))
                                .map(Leader::node)
                                .contains(leading.name)));
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(events).containsExactly(new LeaderChanged(ROLLUP, leading.name, null)));
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.get(1).p2p.leaders().elections())
                        .singleElement()
                        .satisfies(election -> {
                            assertThat(election.name()).isEqualTo(ROLLUP);
                            assertThat(election.candidates()).hasSize(3);
                        }));
    }

    @Test
    void stoppedLeaderIsSucceededWithAGreaterFence() throws Exception {
        start(3, UnaryOperator.identity());
        campaign();
        int first = awaitLeader();
        Leadership held = candidacies.get(first).leadership().orElseThrow();
        assertThat(held.isHeld()).isTrue();
        nodes.get(first).p2p.stop();
        assertThat(held.lost().toCompletableFuture().get()).isEqualTo(LossReason.STOPPED);
        assertThat(held.isHeld()).isFalse();
        assertThatExceptionOfType(LeadershipLostException.class)
                .isThrownBy(held::requireHeld)
                .withMessageContaining(ROLLUP);
        int second = awaitLeader(first);
        assertThat(candidacies.get(second).leadership().orElseThrow().fence()).isGreaterThan(held.fence());
    }

    @Test
    void listenerGetsTheCurrentStateAndItsChanges() {
        LocalNode node = start("n0");
        Candidacy candidacy = node.p2p.leaders().campaign(ROLLUP);
        List<Optional<Leadership>> notified = new CopyOnWriteArrayList<>();
        candidacy.listen((@Nullable Leadership leadership) -> notified.add(Optional.ofNullable(leadership)));
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(notified)
                        .last()
                        .satisfies(last -> assertThat(last).isPresent()));
        candidacy.resign(Duration.ofHours(1));
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(notified).last().isEqualTo(Optional.empty()));
        assertThat(node.p2p.leaders().isLeader(ROLLUP)).isFalse();
    }

    @Test
    void operatorCanMakeALeaderStepDown() {
        start(2, UnaryOperator.identity());
        campaign();
        int first = awaitLeader();
        LeaderElection leaders = nodes.get(first).p2p.leaders();
        assertThat(leaders.resign(ROLLUP, Duration.ofHours(1))).succeedsWithin(AWAIT_TIMEOUT);
        awaitLeader(first);
        assertThatIllegalStateException()
                .isThrownBy(() -> leaders.resign("reports", Duration.ZERO))
                .withMessageContaining("reports");
    }

    @Test
    void metersShowTheLeader() {
        LocalNode node = start("n0");
        MeterRegistry registry = new SimpleMeterRegistry();
        node.p2p.metrics().bindTo(registry);
        Candidacy candidacy = node.p2p.leaders().campaign(ROLLUP);
        await().atMost(AWAIT_TIMEOUT).until(() -> elections(registry, "here") == 1);
        assertThat(elections(registry, "nobody")).isZero();
        candidacy.resign(Duration.ofHours(1));
        await().atMost(AWAIT_TIMEOUT).until(() -> elections(registry, "nobody") == 1);
        assertThat(elections(registry, "here") + elections(registry, "elsewhere"))
                .isZero();
    }

    private static double elections(MeterRegistry registry, String leader) {
        return registry.get("barrel.p2p.leader.elections")
                .tag("leader", leader)
                .gauge()
                .value();
    }

    @Test
    void unfitCandidateDoesNotLead() {
        start(2, UnaryOperator.identity());
        AtomicBoolean fit = new AtomicBoolean(true);
        nodes.get(0)
                .p2p
                .leaders()
                .campaign(
                        ROLLUP,
                        CandidacyOptions.builder().priority(1).fit(fit::get).build());
        awaitLeader(1);
        candidacies.add(nodes.get(1).p2p.leaders().campaign(ROLLUP));
        fit.set(false);
        awaitLeader(0);
    }
}
