package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import io.barrel.p2p.test.TestNode;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;

/** Does what docs/guide/07-leaders.md and docs/how-to/shards.md say, with the classes that they show. */
class LeadersPageTests {

    @Test
    void typesAreThoseThatAreCompiledHere() throws IOException {
        List<String> leaders = Page.of("guide/07-leaders.md").blocks("java");

        assertThat(leaders).hasSize(2);
        assertThat(Page.source("StockReport")).endsWith(leaders.get(0));
        assertThat(Page.source("FeedConfiguration")).endsWith(leaders.get(1));
        assertThat(Page.source("Mailboxes"))
                .endsWith(Page.of("how-to/shards.md").blocks("java").get(0));
    }

    @Test
    @Tag("long")
    void oneNodeLeadsAndEachMailboxHasOneOwner(@TempDir Path directory) {
        List<Class<?>> beans = List.of(StockReport.class, FeedConfiguration.class, Mailboxes.class, Work.class);
        try (NodeApplication one = run(beans, directory.resolve("one"));
                NodeApplication other =
                        run(beans, directory.resolve("other"), "barrel.p2p.contact-nodes=" + one.contact())) {
            List<NodeApplication> nodes = List.of(one, other);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(nodes)
                            .filteredOn(node -> work(node).feedRuns)
                            .singleElement()
                            .matches(node -> isLeader(node, "feed")));
            // Spring's scheduler makes this call, so the example runs as the page shows it.
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> work(one).counted || work(other).counted);
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(nodes)
                            .filteredOn(node -> {
                                node.context.getBean(StockReport.class).countStock();
                                return work(node).counted;
                            })
                            .hasSize(1));
            await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(() -> {
                Set<Integer> here = Set.copyOf(work(one).polled);
                Set<Integer> there = Set.copyOf(work(other).polled);
                Set<Integer> all = new HashSet<>(here);
                all.addAll(there);
                assertThat(there).isNotEmpty();
                assertThat(here).isNotEmpty().doesNotContainAnyElementsOf(there);
                assertThat(all).hasSize(256);
            });
            assertThat(nodes)
                    .filteredOn(node -> node.context.getBean(Mailboxes.class).isMine("ada@example.org"))
                    .hasSize(1);
        }
    }

    @Test
    void feedThatCannotStartIsStartedByTheNextLeader() {
        try (InMemoryCluster cluster = TestCluster.inMemory(2)) {
            cluster.awaitConnected();
            List<NodeId> attempts = new ArrayList<>();
            for (TestNode node : cluster.nodes()) {
                new FeedConfiguration().feedCandidacy(node.p2p().leaders(), running -> {
                    if (running && attempts.add(node.name()) && attempts.size() == 1) {
                        throw new IllegalStateException("the feed refuses the connection");
                    }
                });
            }

            cluster.advance(Duration.ofMinutes(1));

            assertThat(attempts).hasSize(2).doesNotHaveDuplicates();
            assertThat(cluster.node(0)
                            .p2p()
                            .leaders()
                            .leader("feed")
                            .orElseThrow()
                            .node())
                    .isEqualTo(attempts.get(1));
        }
    }

    private static NodeApplication run(List<Class<?>> beans, Path data, String... properties) {
        return NodeApplication.start(WebApplicationType.NONE, beans, data, properties);
    }

    private static boolean isLeader(NodeApplication node, String election) {
        return node.context.getBean(LeaderElection.class).isLeader(election);
    }

    private static Work work(NodeApplication node) {
        return node.context.getBean(Work.class);
    }

    /** Records what the examples do on one node. */
    static class Work implements StockReport.Inventory, FeedConfiguration.Feed, MailPoller {

        final Set<Integer> polled = ConcurrentHashMap.newKeySet();
        volatile boolean counted;
        volatile boolean feedRuns;

        @Override
        public List<String> shops() {
            return List.of("berlin", "lyon");
        }

        @Override
        public void count(String shop) {
            counted = true;
        }

        @Override
        public void setRunning(boolean running) {
            feedRuns = running;
        }

        @Override
        public void start(int partition) {
            polled.add(partition);
        }

        @Override
        public void finish(int partition) {
            polled.remove(partition);
        }

        @Override
        public void abort(int partition) {
            polled.remove(partition);
        }
    }
}
