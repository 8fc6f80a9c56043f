package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.engine.JoinAttempts;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New nodes with another cookie that can reach each other. Every node has all others as contacts. */
class WrongCookieRolloutTests {

    private static final Duration LONG = Duration.ofMinutes(1);

    private final Set<Contact> announced = new CopyOnWriteArraySet<>();

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void twoNewNodesAreNotSynchronizedWhileAsManyOrMoreRefuseThem(int old) {
        try (InMemoryCluster cluster = serving(old, index -> index >= old)) {
            List<TestNode> serving = cluster.nodes();
            TestNode first = cluster.add();
            cluster.advance(Duration.ofSeconds(10));
            TestNode second = cluster.add();
            cluster.advance(LONG);

            assertThat(first.activePeers()).containsExactly(second.name());
            assertThat(List.of(first, second)).allSatisfy(node -> {
                assertThat(isSynchronized(node)).isFalse();
                assertThat(attempts(node).refused()).isEqualTo(old);
            });
            assertThat(serving).allMatch(WrongCookieRolloutTests::isSynchronized);
            assertThat(serving).extracting(WrongCookieRolloutTests::attempts).containsOnly(JoinAttempts.NONE);

            serving.forEach(cluster::stop);
            cluster.advanceUntil(
                    () -> isSynchronized(first) && isSynchronized(second),
                    StartConfig.DEFAULT.bootstrapTimeout().plus(LONG));
            assertThat(List.of(attempts(first), attempts(second))).containsOnly(JoinAttempts.NONE);
        }
    }

    @Test
    void oneNodeWithAnotherCookieDoesNotStopTheFirstStartOfTwoOthersWithoutData() {
        try (InMemoryCluster cluster = start(index -> index == 0)) {
            cluster.add().p2p().declare(DataUse.NONE);
            cluster.add().p2p().declare(DataUse.NONE);
            cluster.advance(LONG);

            assertThat(List.of(cluster.node(1), cluster.node(2))).allMatch(WrongCookieRolloutTests::isSynchronized);
        }
    }

    @Test
    void newNodeThatTheServingOneAcceptsIsSynchronizedHoweverManyRefuseIt() {
        try (InMemoryCluster cluster = serving(1, index -> index >= 1 && index <= 3)) {
            for (int i = 0; i < 3; i++) {
                cluster.add();
            }
            cluster.advance(LONG);
            TestNode right = cluster.add();
            cluster.advance(Duration.ofSeconds(10));

            assertThat(isSynchronized(right)).isTrue();
            assertThat(right.activePeers()).containsExactly(cluster.node(0).name());
        }
    }

    /** A cluster whose first node has started alone, and was joined by the others. */
    private InMemoryCluster serving(int nodes, IntPredicate wrong) {
        InMemoryCluster cluster = start(wrong);
        for (int i = 1; i < nodes; i++) {
            cluster.advance(Duration.ofSeconds(1));
            cluster.add();
        }
        cluster.advance(LONG);
        return cluster;
    }

    private InMemoryCluster start(IntPredicate wrong) {
        return TestCluster.builder(1)
                .configure((node, index) -> node.contactNodes(List.of())
                        .discovery(List.of(new Directory()))
                        .auth(AuthConfig.builder()
                                .cookie(Cookie.of(wrong.test(index) ? "wrong" : "right"))
                                .build()))
                .inMemory();
    }

    /** Lists all nodes that have started. */
    private final class Directory implements DiscoveryBackend {

        @Override
        public String name() {
            return "directory";
        }

        @Override
        public List<Contact> contacts() {
            return List.copyOf(announced);
        }

        @Override
        public void announce(Peer self) {
            announced.add(new Contact(self.node(), self.address()));
        }
    }

    private static boolean isSynchronized(TestNode node) {
        return node.p2p().synchronization().status().isSynchronized();
    }

    private static JoinAttempts attempts(TestNode node) {
        return node.p2p().node().orElseThrow().attempts();
    }
}
