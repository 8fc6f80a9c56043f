package io.barrel.p2p.test;

import static io.barrel.p2p.test.DatabaseCluster.content;
import static io.barrel.p2p.test.DatabaseCluster.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a merge with the data of another cluster replaces is saved first. */
class ForeignClusterTests {

    private static final Duration WHILE = Duration.ofSeconds(40);

    @AutoClose
    private final DatabaseCluster cluster = new DatabaseCluster(Long.getLong("sim.seed", 1), Duration.ofDays(10));

    private final InMemoryCluster nodes = cluster.nodes;

    private static List<String> saved(TestNode node) {
        return DatabaseCluster.setAside(node).stream()
                .map(entry -> DiskHistory.key(entry.key().toStringUtf8()).name())
                .toList();
    }

    private void schedule(TestNode node, String name) {
        cluster.acknowledge(node.p2p().reminders().schedule("t", name, Reminder.in(Duration.ofDays(1))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachNodeSavesWhatItLoses(boolean throughNewNode) {
        TestNode first = nodes.node(0);
        TestNode second = cluster.ready(false);
        TestNode foreign = cluster.start(false);
        nodes.partition(foreign);
        nodes.advance(StartConfig.DEFAULT.bootstrapTimeout());
        cluster.awaitReady(foreign);
        cluster.acknowledge(map(first).put("cleared", "ours"));
        cluster.acknowledge(map(foreign).clear());
        for (String key : List.of("removed", "overwritten", "same", "changed later")) {
            cluster.acknowledge(map(first).put(key, "ours"));
        }
        List.of("cancelled", "rescheduled", "untouched").forEach(name -> schedule(first, name));
        cluster.acknowledge(map(foreign).remove("removed"));
        cluster.acknowledge(map(foreign).put("overwritten", "theirs"));
        cluster.acknowledge(map(foreign).put("same", "ours"));
        cluster.acknowledge(foreign.p2p().reminders().cancel("t", "cancelled"));
        schedule(foreign, "rescheduled");
        nodes.heal();
        if (throughNewNode) {
            for (TestNode ours : List.of(first, second)) {
                nodes.cut(ours, foreign);
                nodes.cut(foreign, ours);
            }
            TestNode bridge = cluster.start(false);
            bridge.p2p().membership().join(first.contact());
            bridge.p2p().membership().join(foreign.contact());
        }
        nodes.advanceUntil(() -> !content(first).containsKey("cleared"), DatabaseCluster.PATIENCE);
        nodes.advance(WHILE);
        cluster.acknowledge(map(second).put("changed later", "new"));
        nodes.advance(WHILE);

        assertThat(List.of(first, second)).allSatisfy(node -> {
            assertThat(saved(node))
                    .containsExactlyInAnyOrder("cleared", "removed", "overwritten", "cancelled", "rescheduled");
            assertThat(node.p2p().synchronization().status().setAside()).isEqualTo(5);
        });
        assertThat(saved(foreign)).isEmpty();
    }

    @Test
    void nodeThatStartedAloneAndHasOnlyJobsIsNoOtherCluster() {
        TestNode first = nodes.node(0);
        TestNode restarts = cluster.ready(false);
        cluster.acknowledge(map(first).put("key", "old"));
        schedule(first, "rescheduled");
        nodes.advance(WHILE);
        nodes.stop(restarts);
        cluster.acknowledge(map(first).put("key", "new"));
        schedule(first, "rescheduled");
        TestNode late = cluster.start(false);
        nodes.partition(late);
        late.p2p().schedules().schedule("report", Recurrence.every(Duration.ofSeconds(5)), occurrence -> {});
        nodes.advance(StartConfig.DEFAULT.bootstrapTimeout());
        cluster.awaitReady(late);
        nodes.advance(WHILE);

        nodes.heal();
        nodes.advanceUntil(() -> content(late).containsKey("key"), DatabaseCluster.PATIENCE);
        nodes.restart(restarts);
        nodes.advance(WHILE);

        assertThat(content(restarts)).containsEntry("key", "new");
        assertThat(nodes.nodes()).flatMap(ForeignClusterTests::saved).isEmpty();
    }

    @Test
    void rowsThatOnlyTheDatabaseHadAreSavedByTheNodeThatReplacesThem() {
        TestNode foreign = nodes.node(0);
        cluster.awaitReady(foreign);
        nodes.pause(foreign);
        TestNode ours = cluster.ready(true);
        cluster.acknowledge(map(ours).put("cleared", "ours"));
        nodes.remove(ours);
        nodes.resume(foreign);
        cluster.acknowledge(map(foreign).clear());
        TestNode joiner = cluster.ready(true);
        nodes.advance(WHILE);

        assertThat(saved(joiner)).containsExactly("cleared");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 8})
    @Tag("long")
    void newNodesThatStartTogetherAndWriteOneKeySaveNothing(int count) {
        try (InMemoryCluster fresh =
                TestCluster.builder(count).seed(nodes.seed()).inMemory()) {
            for (int i = 0; i < 400; i++) {
                map(fresh.node(i % count)).put("key", "v" + i);
                fresh.advance(Duration.ofMillis(20));
            }
            fresh.advance(WHILE);

            assertThat(fresh.nodes()).flatMap(DatabaseCluster::setAside).isEmpty();
        }
    }
}
