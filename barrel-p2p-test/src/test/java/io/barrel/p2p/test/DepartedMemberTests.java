package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.TrustStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Departed members cost nothing, and dropping what they leave behind breaks no guarantee. */
class DepartedMemberTests {

    private static final Duration SETTLE = Duration.ofSeconds(15);

    @Test
    @Tag("long")
    @Tag("extended")
    void fiftiethReplacementCostsAsMuchAsThoseAfterTheFirstTen(@TempDir Path data) {
        try (Rollouts rollouts = new Rollouts(data)) {
            rollouts.round(Rollouts.ROUND);
            Rollouts.Round early = rollouts.round(Rollouts.ROUND);
            rollouts.round(Rollouts.ROUND);
            rollouts.round(Rollouts.ROUND);
            Rollouts.Round late = rollouts.round(Rollouts.ROUND);

            assertThat(late.sent()).isLessThan(early.sent() * 12 / 10);
            assertThat(late.sentAtRest()).isLessThan(early.sentAtRest() * 12 / 10);
            assertThat(late.allocated()).isLessThan(early.allocated() * 12 / 10);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void claimsCountAgainSoonAfterALongNetworkPartition(int partitioned) {
        try (InMemoryCluster cluster = TestCluster.builder(4).seed(partitioned).inMemory()) {
            List<Candidacy> all = cluster.nodes().stream()
                    .map(node -> node.p2p().leaders().campaign("rollup"))
                    .toList();
            cluster.advance(SETTLE);
            cluster.partition(cluster.nodes().subList(0, partitioned));
            cluster.advance(Duration.ofMinutes(13));
            assertThat(all)
                    .filteredOn(candidacy -> candidacy.leadership().isPresent())
                    .as("an isolated node does not lead")
                    .hasSize(partitioned);

            cluster.heal();
            cluster.await(
                    () -> cluster.nodes().stream()
                            .allMatch(node -> node.p2p().roster().count(MemberStatus.ALIVE) == 4),
                    Duration.ofMinutes(2));
            cluster.advance(Duration.ofSeconds(2));

            assertThat(all)
                    .filteredOn(candidacy -> candidacy.leadership().isPresent())
                    .hasSize(1);
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat(
                                    node.p2p().leaders().elections().get(0).candidates())
                            .hasSize(4));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 240})
    void newcomerWithASlowClockGetsAGreaterFenceThanADepartedLeader(int secondsLater) {
        try (InMemoryCluster cluster = TestCluster.builder(2).seed(1).inMemory()) {
            cluster.clock(cluster.node(1), Duration.ofSeconds(25));
            Fence first = lead(cluster, cluster.node(1));
            cluster.remove(cluster.node(1));
            cluster.advance(Duration.ofSeconds(secondsLater));
            TestNode newcomer = cluster.add();
            cluster.clock(newcomer, Duration.ofSeconds(-25));

            assertThat(lead(cluster, newcomer)).isGreaterThan(first);
        }
    }

    private static Fence lead(InMemoryCluster cluster, TestNode node) {
        Candidacy candidacy = node.p2p().leaders().campaign("rollup");
        cluster.advance(SETTLE);
        return candidacy.leadership().orElseThrow().fence();
    }

    @Test
    void fullTrustStoreTakesNewPodsAndKeepsThePinsOfMembersAndOperators() {
        AuthConfig auth = AuthConfig.builder()
                .cookie(Cookie.of(TestCluster.COOKIE))
                .maxPins(4)
                .build();
        try (InMemoryCluster cluster = TestCluster.builder(3)
                .seed(1)
                .configure((node, index) -> node.auth(auth))
                .inMemory()) {
            cluster.advance(SETTLE);
            TrustStore trust = cluster.node(0).p2p().trustStore();
            Pin placed = trust.find(cluster.node(2).name()).orElseThrow();
            trust.pin(placed.node(), placed.publicKey(), Pin.Source.OPERATOR);

            for (int i = 0; i < 5; i++) {
                cluster.remove(cluster.node(2));
                TestNode pod = cluster.add();
                cluster.advance(SETTLE);

                assertThat(trust.pins())
                        .extracting(Pin::node)
                        .contains(placed.node(), cluster.node(1).name(), pod.name());
            }
        }
    }
}
