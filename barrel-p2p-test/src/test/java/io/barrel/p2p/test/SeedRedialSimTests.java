package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.LogCapture;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How often a cluster dials seed nodes that are down. With ten nodes, no passive view is empty. */
@Tag("long")
class SeedRedialSimTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<PeerAddress> dialled = new ArrayList<>();

    @AutoClose
    @SuppressWarnings("NullAway.Init")
    private InMemoryCluster cluster;

    private int lookUps;
    private boolean discoveryFails;

    @ParameterizedTest
    @CsvSource({"4, 1", "10, 1", "10, 3"})
    void clusterDialsEachSeedNodeOnceASecondWhileNoneIsLive(int size, int seeds) {
        start(size, seeds);
        List<TestNode> seedNodes = cluster.nodes().subList(0, seeds);
        seedNodes.forEach(cluster::stop);

        try (LogCapture log = new LogCapture("io.barrel.p2p")) {
            cluster.advance(Duration.ofMinutes(9));
            assertThat(dials(seedNodes.get(seeds - 1), MINUTE)).isBetween(50L, 70L);
            assertThat(log.warnings()).isEmpty();
        }
        TestNode first = seedNodes.get(seeds - 1);
        cluster.restart(first);

        cluster.advanceUntil(() -> members(first) == size - seeds + 1, Duration.ofSeconds(3));
    }

    @Test
    void lastMemberDialsItsSeedNodeWithoutPause() {
        start(2, 1);
        cluster.stop(cluster.node(0));
        cluster.advance(MINUTE);

        assertThat(dials(cluster.node(0), MINUTE)).isBetween(20L, 35L);
    }

    @Test
    @Tag("extended")
    void clusterAsksDiscoveryOnceASecondWhileNoSeedNodeIsLiveAndOutlastsItsFailure() {
        start(10, 1);
        cluster.advance(Duration.ofMinutes(10));
        cluster.stop(cluster.node(0));
        discoveryFails = true;
        lookUps = 0;
        cluster.advance(Duration.ofMinutes(10));

        // Besides, each of nine nodes asks every 5 minutes ± 25 %.
        assertThat(lookUps).isBetween(590, 600 + 27);
        discoveryFails = false;
        cluster.restart(cluster.node(0));
        cluster.advanceUntil(() -> members(cluster.node(0)) == 10, Duration.ofSeconds(3));
    }

    @Test
    void missingSeedNodeIsDialledSlowlyWhileAnotherIsLive() {
        start(10, 2);
        cluster.advance(Duration.ofMinutes(10));
        cluster.stop(cluster.node(0));

        // The live seed node dials every 10 s, and each of nine nodes every 5 minutes ± 25 %.
        assertThat(dials(cluster.node(0), Duration.ofMinutes(10))).isBetween(60L, 60L + 27);
    }

    @Test
    @Tag("extended")
    void seedNodeThatRefusesIsDialledSlowlyAndFoundOnceItIsCorrected() {
        start(10, 1);
        TestNode seed = cluster.node(0);
        cluster.stop(seed);
        cluster.clock(seed, Duration.ofHours(1));
        cluster.restart(seed);

        long dials = 0;
        for (int minute = 0; minute < 10; minute++) {
            dials += dials(seed, MINUTE);
            assertThat(cluster.nodes().subList(1, 10))
                    .flatMap(member -> member.p2p().problems().current())
                    .noneMatch(problem -> problem.code() == ProblemCode.AUTHENTICATION_FAILING);
        }
        assertThat(dials).isBetween(18L, 45L);

        cluster.stop(seed);
        cluster.clock(seed, Duration.ZERO);
        cluster.restart(seed);
        cluster.advanceUntil(() -> members(seed) == 10, Duration.ofMinutes(7));
    }

    @Test
    void seedNodeThatHasLeftStaysOutAndIsFoundAfterItsRestart() {
        start(10, 1);
        TestNode seed = cluster.node(0);
        seed.p2p().leave().toCompletableFuture().join();

        assertThat(dials(seed, Duration.ofMinutes(2))).isLessThan(45);
        assertThat(seed.activePeers()).isEmpty();
        assertThat(members(cluster.node(9))).isEqualTo(9);

        cluster.restart(seed);
        cluster.advanceUntil(() -> members(seed) == 10, Duration.ofSeconds(3));
    }

    private void start(int size, int seeds) {
        cluster = TestCluster.builder(size)
                .seed(size + seeds)
                .configure((node, index) -> node.contactNodes(List.of()).discovery(List.of(new SeedNodes(seeds))))
                .inMemory();
        cluster.memoryNetwork().observeDials(dial -> dialled.add(dial.address()));
        cluster.advance(MINUTE);
        assertThat(members(cluster.node(0))).isEqualTo(size);
    }

    private long dials(TestNode target, Duration within) {
        dialled.clear();
        cluster.advance(within);
        return dialled.stream()
                .filter(PeerAddress.parse(target.contact())::equals)
                .count();
    }

    private static int members(TestNode node) {
        return node.p2p().roster().count(MemberStatus.ALIVE);
    }

    /** Lists the first hosts of the cluster. */
    private final class SeedNodes implements DiscoveryBackend {

        private final int count;

        SeedNodes(int count) {
            this.count = count;
        }

        @Override
        public String name() {
            return "seeds";
        }

        @Override
        public List<Contact> contacts() throws IOException {
            lookUps++;
            if (discoveryFails) {
                throw new IOException("the name has no addresses");
            }
            return IntStream.rangeClosed(1, count)
                    .mapToObj(host -> new Contact(null, new PeerAddress("10.0.0." + host, 9_100)))
                    .toList();
        }
    }
}
