package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * A job that runs each second, while nodes are killed, pause, leave, come back and are separated by seed. At the end
 * each tick has run, and each runs once again.
 */
final class ScheduleScenario {

    private static final int NODES = 6;
    private static final int STEPS = 12;
    private static final Recurrence EACH_SECOND = Recurrence.every(Duration.ofSeconds(1));
    private static final JobOptions ALL =
            JobOptions.builder().missed(Missed.ALL).build();

    private final SplittableRandom random;
    private final SimCluster cluster;
    private final JobWorkload watch;
    private final Set<Integer> paused = new HashSet<>();

    private ScheduleScenario(long seed) {
        random = new SplittableRandom(seed);
        cluster = SimCluster.of(NODES)
                .icmp(seed % 3 != 0)
                .seed(seed)
                .fullStack(SimSettings.DEFAULT)
                .joinedThrough(first())
                .settle(Duration.ofSeconds(30))
                .loss(random.nextInt(3) * 0.01);
        watch = new JobWorkload(cluster, Duration.ofMillis(50 + random.nextInt(500)));
    }

    static void play(long seed) {
        ScheduleScenario scenario = new ScheduleScenario(seed);
        for (int node = 0; node < NODES; node++) {
            scenario.watch.start(node, EACH_SECOND, ALL);
        }
        scenario.settle(10_000);
        for (int i = 0; i < STEPS; i++) {
            scenario.step();
            scenario.settle(scenario.random.nextInt(20_000));
        }
        scenario.end(seed);
        scenario.restartAll(seed);
    }

    private void settle(long millis) {
        cluster.settle(Duration.ofMillis(millis));
    }

    private void step() {
        int any = random.nextInt(NODES);
        switch (random.nextInt(7)) {
            case 0, 1 -> crash(random.nextBoolean() ? watch.lastRun().node : any);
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

    private void crash(int node) {
        if (cluster.isUp(node) && !paused.contains(node) && cluster.up().size() - paused.size() > 2) {
            cluster.crash(node(node));
        }
    }

    private void start(int node) {
        if (!cluster.isUp(node)) {
            cluster.start(node(node));
            watch.start(node, EACH_SECOND, ALL);
        }
    }

    private void resume() {
        paused.forEach(node -> cluster.resume(node(node)));
        paused.clear();
    }

    /** All are killed, and start one after the other. */
    private void restartAll(long seed) {
        cluster.crash(all());
        settle(random.nextInt(60_000));
        int first = random.nextInt(NODES);
        for (int i = 0; i < NODES; i++) {
            start((first + i) % NODES);
            settle(random.nextInt(10_000));
        }
        settle(120_000);
        assertThat(watch.missing(EACH_SECOND))
                .as("missing ticks after a restart of all, seed %s", seed)
                .isEmpty();
    }

    private void end(long seed) {
        cluster.heal();
        resume();
        for (int node = 0; node < NODES; node++) {
            start(node);
        }
        settle(120_000);
        int before = watch.runs().size();
        settle(20_000);
        List<JobWorkload.Run> calm = watch.runs().subList(before, watch.runs().size());
        assertThat(calm).as("runs in 20 s of calm, seed %s", seed).hasSizeBetween(19, 21);
        assertThat(watch.missing(EACH_SECOND))
                .as("missing ticks, seed %s", seed)
                .isEmpty();
    }
}
