package io.barrel.p2p.test;

import static io.barrel.p2p.test.DatabaseCluster.content;
import static io.barrel.p2p.test.DatabaseCluster.map;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.testsupport.Seeds;
import io.barrel.testsupport.database.MemoryDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Random deployments with a database, judged by a record of acknowledgements. {@code -Dsim.seeds} plays more. */
@Tag("long")
@Tag("seeds")
@ParameterizedClass
@MethodSource("seeds")
class SharedStoreScenarioTests {

    private static final String ABSENT = "absent";
    private static final int KEYS = 12;
    private static final int STEPS = 60;

    /** The first kinds of faults need no backup. */
    private static final int ORDINARY_FAULTS = 8;

    private static final int ALL_FAULTS = 14;

    /** The values that each key may have: the last acknowledged one, and those of later writes that failed. */
    private final Map<String, Set<String>> possible = new TreeMap<>();

    private final List<String> steps = new ArrayList<>();

    private final DatabaseCluster cluster;
    private final SplittableRandom random;
    private Runnable restore;

    SharedStoreScenarioTests(int seed) {
        this.random = new SplittableRandom(seed);
        this.cluster = new DatabaseCluster(seed, Duration.ofDays(10));
        this.restore = cluster.database.backup();
    }

    static IntStream seeds() {
        // In 86, a write follows a failed one on another node at once.
        return IntStream.concat(IntStream.range(0, Seeds.count(2)), IntStream.of(86))
                .distinct();
    }

    @Test
    void noAcknowledgedChangeIsLost() {
        try (cluster) {
            cluster.roll(true);
            IntStream.range(0, KEYS).forEach(key -> possible.put("key" + key, new HashSet<>(Set.of(ABSENT))));
            for (int step = 0; step < STEPS; step++) {
                write("value" + step);
                steps.add(disturb(ALL_FAULTS));
                cluster.nodes.advance(Duration.ofMillis(random.nextInt(1, 3_000)));
            }
            scaleToZero();
        }
    }

    /** A wrong "the table has gone back" would lose what only a disk has. */
    @Test
    void nothingIsSetAsideWithoutARestore() {
        try (cluster) {
            cluster.roll(true);
            IntStream.range(0, KEYS).forEach(key -> possible.put("key" + key, new HashSet<>(Set.of(ABSENT))));
            for (int step = 0; step < STEPS; step++) {
                write("value" + step);
                cluster.nodes.advance(Duration.ofMillis(random.nextInt(1 << random.nextInt(12))));
                steps.add(random.nextBoolean() ? disturb(ORDINARY_FAULTS) : disturbKeepingDisks());
                running().forEach(this::checkNothingSetAside);
            }
            heal();
            stopped().forEach(cluster.nodes::restart);
            cluster.nodes.advance(DatabaseCluster.RECONCILE_PERIOD.multipliedBy(2));
            running().forEach(this::check);
            running().forEach(this::checkNothingSetAside);
        }
    }

    private String disturbKeepingDisks() {
        int kind = random.nextInt(8);
        switch (kind) {
            case 0 -> cluster.nodes.crash(anyNode());
            case 1 -> cluster.nodes.stop(anyNode());
            case 2 -> running().forEach(random.nextBoolean() ? cluster.nodes::crash : cluster.nodes::stop);
            case 3 -> stopped().forEach(cluster.nodes::restart);
            case 4 -> {
                long step = random.nextLong(-30_000, 30_000);
                cluster.database.wallMillis = () -> cluster.nodes.clock().millis() + step;
            }
            default -> heal();
        }
        if (running().isEmpty()) {
            cluster.nodes.advance(Duration.ofSeconds(1L << random.nextInt(14)));
            cluster.nodes.restart(stopped().get(random.nextInt(stopped().size())));
        }
        return "restart " + kind;
    }

    private void checkNothingSetAside(TestNode node) {
        assertThat(DatabaseCluster.setAside(node))
                .as("%s after %s", node.name(), steps)
                .isEmpty();
        assertThat(DatabaseCluster.incidents(node))
                .as("%s after %s", node.name(), steps)
                .isEmpty();
        assertThat(cluster.database.rowsSetAside()).isZero();
    }

    private List<TestNode> running() {
        return cluster.nodes.nodes().stream().filter(TestNode::isUp).toList();
    }

    private List<TestNode> stopped() {
        return cluster.nodes.nodes().stream().filter(node -> !node.isUp()).toList();
    }

    private TestNode anyNode() {
        List<TestNode> nodes = running();
        return nodes.get(random.nextInt(nodes.size()));
    }

    private void write(String value) {
        ReplicatedMap<String, String> map = map(anyNode());
        String key = "key" + random.nextInt(KEYS);
        int kind = random.nextInt(20);
        if (kind == 0) {
            record(map.clear(), possible.keySet(), ABSENT);
        } else if (kind < 6) {
            record(map.remove(key), Set.of(key), ABSENT);
        } else {
            record(map.put(key, value), Set.of(key), value);
        }
    }

    private void record(CompletionStage<Void> write, Set<String> keys, String value) {
        boolean acknowledged = cluster.failure(write) == null;
        if (!acknowledged) {
            // Only an acknowledgement waits for the next timestamp, and so orders writes on two nodes.
            cluster.nodes.advance(Duration.ofMillis(1));
        }
        steps.add(keys + "=" + value + (acknowledged ? "" : " failed"));
        for (String key : keys) {
            Set<String> values = Objects.requireNonNull(possible.get(key));
            if (acknowledged) {
                values.clear();
            }
            values.add(value);
        }
    }

    private String disturb(int kinds) {
        TestNode node = anyNode();
        int index = cluster.index(node);
        int size = running().size();
        MemoryDatabase database = cluster.database;
        int kind = random.nextInt(kinds);
        switch (kind) {
            case 0, 1 -> {
                if (size < 4) {
                    cluster.start(true);
                }
            }
            case 2, 3 -> {
                if (size == 1) {
                    cluster.start(true);
                }
                Consumer<TestNode> end = kind == 2 ? cluster::kill : cluster.nodes::remove;
                end.accept(node);
            }
            case 4 -> cluster.nodes.partition(node);
            case 5 -> database.unreachable = random.nextBoolean() ? any -> true : other -> other == index;
            case 6 -> database.losesResponses = other -> other == index;
            case 7 -> {
                cluster.nodes.pause(node);
                cluster.nodes.advance(Duration.ofSeconds(random.nextInt(1, 30)));
                cluster.nodes.resume(node);
            }
            case 8 -> restore = database.backup();
            case 9 -> restoreWhileRunning();
            case 10 -> scaleToZero();
            default -> heal();
        }
        return "fault " + kind + " on " + index;
    }

    private void heal() {
        cluster.nodes.heal();
        cluster.database.unreachable = node -> false;
        cluster.database.losesResponses = node -> false;
    }

    /** What only the database has is lost with it, so the nodes first get all of it. Then they are the only copy. */
    private void restoreWhileRunning() {
        heal();
        Duration reconciled = DatabaseCluster.RECONCILE_PERIOD.multipliedBy(2).plusSeconds(30);
        cluster.nodes.advance(reconciled);
        restore.run();
        cluster.nodes.advance(reconciled);
        cluster.nodes.nodes().forEach(this::check);
    }

    private void scaleToZero() {
        cluster.killAll();
        heal();
        check(cluster.ready(true));
    }

    private void check(TestNode node) {
        Map<String, String> content = content(node);
        possible.forEach((key, values) -> assertThat(content.getOrDefault(key, ABSENT))
                .as("%s on %s after %s", key, node.name(), steps)
                .isIn(values));
    }
}
