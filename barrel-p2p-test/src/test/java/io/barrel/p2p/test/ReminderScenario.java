package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.Reminder;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;

/** Reminders are scheduled and cancelled while nodes and network fail, all by one seed. */
final class ReminderScenario {

    private static final int NODES = 5;
    private static final int STEPS = 12;
    private static final int EACH_STEP = 10;

    private final long seed;
    private final SplittableRandom random;
    private final SimCluster cluster;
    private final ReminderWorkload watch;
    private final Set<Integer> paused = new HashSet<>();

    /** Those that somebody tried to cancel: whether they come is not certain. */
    private final Set<String> doubtful = new HashSet<>();

    /** Those that were cancelled. */
    private final Set<String> cancelled = new LinkedHashSet<>();

    private int scheduled;

    private ReminderScenario(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        cluster = SimCluster.of(NODES)
                .icmp(seed % 3 != 0)
                .seed(seed)
                .fullStack(SimSettings.DEFAULT)
                .joinedThrough(first())
                .settle(Duration.ofSeconds(30))
                .loss(random.nextInt(3) * 0.01);
        watch = new ReminderWorkload(cluster, Duration.ofMillis(50 + random.nextInt(500)));
    }

    static void play(long seed) {
        ReminderScenario scenario = new ReminderScenario(seed);
        for (int node = 0; node < NODES; node++) {
            scenario.watch.handle(node);
        }
        scenario.settle(10_000);
        for (int i = 0; i < STEPS; i++) {
            scenario.write();
            scenario.step();
            scenario.settle(scenario.random.nextInt(20_000));
        }
        scenario.calm();
        scenario.check("faults");
        for (int i = 0; i < 3; i++) {
            scenario.write();
        }
        scenario.restartAll();
        scenario.calm();
        scenario.check("a restart of all");
    }

    private void settle(long millis) {
        cluster.settle(Duration.ofMillis(millis));
    }

    private int anyUp() {
        return cluster.up().get(random.nextInt(cluster.up().size()));
    }

    private void write() {
        for (int i = 0; i < EACH_STEP; i++) {
            String name = "r" + scheduled++;
            watch.schedule(anyUp(), name, Reminder.in(Duration.ofMillis(random.nextInt(60_000))));
        }
        settle(random.nextInt(2_000));
        String name = "r" + random.nextInt(scheduled);
        doubtful.add(name);
        watch.client(anyUp()).cancel(ReminderWorkload.TOPIC, name).thenAccept(what -> {
            if (what != Cancelled.NOT_FOUND) {
                cancelled.add(name);
            }
        });
    }

    private void step() {
        int any = random.nextInt(NODES);
        switch (random.nextInt(7)) {
            case 0, 1 -> {
                if (cluster.isUp(any) && !paused.contains(any) && cluster.up().size() - paused.size() > 2) {
                    cluster.crash(node(any));
                }
            }
            case 2 -> start(any);
            case 3 -> {
                if (cluster.isUp(any) && cluster.up().size() - paused.size() > 2 && paused.add(any)) {
                    cluster.pause(node(any));
                }
            }
            case 4 -> resume();
            case 5 -> cluster.partition(range(0, 1 + random.nextInt(NODES - 1)));
            default -> cluster.heal();
        }
    }

    private void start(int node) {
        if (!cluster.isUp(node)) {
            cluster.start(node(node));
            watch.handle(node);
        }
    }

    private void resume() {
        paused.forEach(node -> cluster.resume(node(node)));
        paused.clear();
    }

    private void restartAll() {
        cluster.crash(all());
        settle(random.nextInt(60_000));
        int first = random.nextInt(NODES);
        for (int i = 0; i < NODES; i++) {
            start((first + i) % NODES);
            settle(random.nextInt(10_000));
        }
    }

    private void calm() {
        cluster.heal();
        resume();
        for (int node = 0; node < NODES; node++) {
            start(node);
        }
        settle(240_000);
    }

    private void check(String after) {
        Set<String> missing = watch.missing();
        missing.removeAll(doubtful);
        assertThat(missing).as("missing after %s, seed %s", after, seed).isEmpty();
        int before = watch.runs().size();
        settle(60_000);
        assertThat(watch.runs())
                .as("none comes late after %s, seed %s", after, seed)
                .hasSize(before);
        for (int node = 0; node < NODES; node++) {
            assertThat(watch.client(node).list(ReminderWorkload.TOPIC))
                    .as("what node %s knows after %s, seed %s", node, after, seed)
                    .noneMatch(status -> cancelled.contains(status.name()))
                    .allMatch(status -> status.next().isEmpty());
        }
    }
}
