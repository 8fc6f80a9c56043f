package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random faults of nodes, network and arbiter, by seed. {@code -Dsim.seeds} plays more than the default. */
@Tag("long")
class ExclusiveScenarioTests {

    private static final int NODES = 4;
    private static final int FAULTS = 25;

    static LongStream seeds() {
        Long one = Long.getLong("sim.seed");
        return one != null ? LongStream.of(one) : LongStream.range(0, Seeds.count(2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("seeds")
    void thereAreNeverTwoHoldersAndOneAgainAfterwards(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        try (ExclusiveCluster cluster = new ExclusiveCluster(NODES, seed)) {
            LeaderRecord leaders = new LeaderRecord(cluster, "rollup");
            List<Boolean> runsLeased = new ArrayList<>();
            Set<BarrelP2p> started = new HashSet<>();
            Consumer<TestNode> application = node -> {
                if (started.add(node.p2p())) {
                    leaders.campaign(node);
                    schedule(node, () -> runsLeased.add(cluster.isHolder("job:invoices", node)), random);
                }
            };
            cluster.nodes.nodes().forEach(application);
            cluster.always(leaders::check);

            for (int i = 0; i < FAULTS; i++) {
                inject(cluster, cluster.nodes.node(random.nextInt(NODES)), random, application);
                cluster.advance(Duration.ofMillis(random.nextInt(20_000)));
            }
            cluster.nodes.heal();
            cluster.connections().forEach(ExclusiveCluster.Connection::repair);
            cluster.nodes.nodes().forEach(node -> revive(cluster, node, application));

            int runs = runsLeased.size();
            leaders.awaitLeader(Duration.ofMinutes(1));
            cluster.await(() -> runsLeased.size() > runs, Duration.ofMinutes(2));
            assertThat(runsLeased).containsOnly(true);
        }
    }

    private static void schedule(TestNode node, Runnable record, SplittableRandom random) {
        JobOptions options = JobOptions.builder().guarantee(Guarantee.EXCLUSIVE).build();
        node.p2p().schedules().schedule("invoices", Recurrence.every(Duration.ofSeconds(2)), options, occurrence -> {
            record.run();
            if (random.nextInt(8) == 0) {
                throw new IllegalStateException("a failure that another node retries");
            }
        });
    }

    private static void inject(
            ExclusiveCluster cluster, TestNode node, SplittableRandom random, Consumer<TestNode> application) {
        if (node.state() != TestNode.State.RUNNING) {
            revive(cluster, node, application);
            return;
        }
        switch (random.nextInt(11)) {
            case 0 -> cluster.nodes.partition(node);
            case 1 -> cluster.nodes.partition(cluster.nodes.node(0), cluster.nodes.node(1 + random.nextInt(NODES - 1)));
            case 2 -> cluster.nodes.heal();
            case 3 -> cluster.nodes.pause(node);
            case 4 -> cluster.nodes.crash(node);
            case 5 -> cluster.nodes.stop(node);
            case 6 -> cluster.connection(node).down = true;
            case 7 ->
                cluster.connections()
                        .forEach(each ->
                                each.delayMillis = () -> random.nextInt(random.nextInt(4) == 0 ? 20_000 : 2_000));
            case 8 -> node.p2p().leaders().resign("rollup", Duration.ZERO);
            default -> cluster.connections().forEach(ExclusiveCluster.Connection::repair);
        }
    }

    private static void revive(ExclusiveCluster cluster, TestNode node, Consumer<TestNode> application) {
        if (node.state() == TestNode.State.PAUSED) {
            cluster.nodes.resume(node);
        } else if (node.state() != TestNode.State.RUNNING) {
            cluster.nodes.restart(node);
            application.accept(node);
        }
    }
}
