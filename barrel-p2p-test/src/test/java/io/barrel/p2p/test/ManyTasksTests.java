package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.protocol.replica.ReviewQueue;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** So many jobs and topics that each change of the members takes several batches of reviews. */
@Tag("long")
@Tag("extended")
class ManyTasksTests {

    private static final int JOBS = 2 * ReviewQueue.BATCH + 1;
    private static final int TOPICS = 60;
    private static final Duration PERIOD = Duration.ofSeconds(20);

    private final Map<String, List<Instant>> ticks = new HashMap<>();
    private final List<String> scheduled = new ArrayList<>();
    private final List<String> fired = new ArrayList<>();

    static LongStream seeds() {
        return LongStream.range(0, Seeds.count(1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("seeds")
    @SuppressWarnings("ReferenceEquality") // compared by identity
    void everyTickAndReminderRunsOnceThroughAJoinALeaveAPauseAndAKill(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        try (InMemoryCluster cluster = TestCluster.builder(3).seed(seed).inMemory()) {
            cluster.nodes().forEach(node -> declare(node.p2p()));
            List<Runnable> events = List.of(
                    () -> declare(cluster.add().p2p()),
                    () -> GrowthScenario.leave(cluster, cluster.node(0)),
                    () -> cluster.pause(cluster.node(1)),
                    () -> cluster.resume(cluster.node(1)),
                    () -> cluster.crash(cluster.node(2)));
            for (Runnable event : events) {
                // Nothing is due just before a fault: a run whose result has not left its node is repeated.
                cluster.advance(
                        PERIOD.multipliedBy(2).minusMillis(cluster.clock().millis() % PERIOD.toMillis()));
                cluster.advance(PERIOD.dividedBy(2));
                remind(cluster.node(event == events.get(0) ? 0 : 3).p2p(), random);
                cluster.advance(Duration.ofMillis(100));
                event.run();
            }
            cluster.advance(PERIOD.multipliedBy(2));

            assertThat(fired).containsExactlyInAnyOrderElementsOf(scheduled);
            Instant end = cluster.clock().instant();
            assertThat(ticks)
                    .hasSize(JOBS)
                    .allSatisfy((job, times) ->
                            assertThat(times).containsExactlyElementsOf(ticksBetween(times.get(0), end)));
        }
    }

    private static List<Instant> ticksBetween(Instant first, Instant end) {
        return LongStream.rangeClosed(0, Duration.between(first, end).dividedBy(PERIOD))
                .mapToObj(i -> first.plus(PERIOD.multipliedBy(i)))
                .toList();
    }

    private void declare(BarrelP2p node) {
        IntStream.range(0, JOBS)
                .forEach(i -> node.schedules()
                        .schedule(
                                "job" + i,
                                Recurrence.every(PERIOD),
                                tick -> ticks.computeIfAbsent(tick.job(), job -> new ArrayList<>())
                                        .add(tick.scheduledFor())));
        IntStream.range(0, TOPICS).forEach(i -> node.reminders().handle("topic" + i, due -> fired.add(due.job())));
    }

    private void remind(BarrelP2p node, SplittableRandom random) {
        for (int i = 0; i < 5 * TOPICS; i++) {
            String name = "reminder" + scheduled.size();
            Reminder reminder = Reminder.in(Duration.ofMillis(random.nextInt(200, 8_000)));
            node.reminders().schedule("topic" + i % TOPICS, name, reminder);
            scheduled.add(name);
        }
    }
}
