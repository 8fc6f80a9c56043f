package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Election;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** For how long an election has had no leader, which decides whether the endpoint reports a problem. */
class VacancyTests {

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.builder(3).seed(1).inMemory();

    private static List<Duration> vacancies(TestNode node) {
        return node.p2p().leaders().elections().stream().map(Election::vacancy).toList();
    }

    private void assertShortVacanciesFor(int seconds) {
        for (int step = 0; step < 4 * seconds; step++) {
            cluster.advance(Duration.ofMillis(250));
            assertThat(cluster.nodes())
                    .filteredOn(node -> node.state() == TestNode.State.RUNNING)
                    .flatMap(VacancyTests::vacancies)
                    .allMatch(vacancy -> vacancy.toSeconds() < 3);
        }
    }

    @Test
    void vacancyIsShortThroughARollingUpdateAndAStartWithSilentContacts() {
        cluster.nodes().forEach(node -> node.p2p().leaders().campaign("rollup"));
        assertShortVacanciesFor(5);
        for (TestNode node : cluster.nodes()) {
            cluster.stop(node);
            assertShortVacanciesFor(3);
            cluster.restart(node);
            assertShortVacanciesFor(3);
        }

        cluster.nodes().forEach(cluster::stop);
        cluster.restart(cluster.node(2));
        assertShortVacanciesFor(5);
        assertThat(cluster.node(2).p2p().leaders().leader("rollup")).isEmpty();
        assertShortVacanciesFor(20);
        assertThat(cluster.node(2).p2p().leaders().isLeader("rollup")).isTrue();
    }

    @Test
    void vacancyGrowsOnAllNodesUntilOneLeads() {
        CandidacyOptions two = CandidacyOptions.builder().minimumCandidates(2).build();
        cluster.awaitConnected();
        cluster.node(0).p2p().leaders().campaign("rollup", two);

        cluster.advance(Duration.ofSeconds(15));
        assertThat(cluster.nodes())
                .flatMap(VacancyTests::vacancies)
                .hasSize(3)
                .allMatch(vacancy -> vacancy.toSeconds() >= 10);

        cluster.node(1).p2p().leaders().campaign("rollup", two);
        cluster.advance(Duration.ofSeconds(5));
        assertThat(cluster.nodes()).flatMap(VacancyTests::vacancies).containsOnly(Duration.ZERO);
    }
}
