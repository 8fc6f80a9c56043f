package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Reminder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Topics whose handlers have a concurrency limit. */
class ReminderConcurrencyTests {

    private static HandlerOptions.Builder atMost(int runs) {
        return HandlerOptions.builder().concurrency(runs);
    }

    private static void remind(BlockingJobNodes nodes, String prefix, int count, Reminder reminder) {
        IntStream.range(0, count)
                .mapToObj(i -> nodes.at(0).reminders.schedule("mail", prefix + i, reminder))
                .toList()
                .forEach(nodes::await);
    }

    @ParameterizedTest(name = "repeating: {0}")
    @ValueSource(booleans = {false, true})
    void backlogKeepsToTheLimitThroughACrashAndDelaysNoOtherTopic(boolean repeating) {
        try (BlockingJobNodes nodes = new BlockingJobNodes(3)) {
            int[] running = new int[3];
            int[] peak = new int[3];
            Set<String> sent = new HashSet<>();
            Set<String> repeated = new HashSet<>();
            for (int node : List.of(0, 1, 2)) {
                nodes.at(node).reminders.handle("other", nodes.recorded(node, due -> {}));
                nodes.at(node).reminders.handle("mail", atMost(2).build(), due -> {
                    running[node]++;
                    peak[node] = Math.max(peak[node], running[node]);
                    nodes.work(Duration.ofMillis(300));
                    running[node]--;
                    sent.add(due.job());
                    if (due.attempt() > 1) {
                        repeated.add(due.job());
                    }
                });
            }
            nodes.advance(30);
            Duration time = Duration.ofSeconds(100);
            remind(nodes, "r", 300, repeating ? Reminder.every(time) : Reminder.in(time));
            nodes.until(() -> sent.size() >= 50);

            nodes.await(nodes.at(0).reminders.schedule("other", "urgent", Reminder.in(Duration.ofSeconds(1))));
            nodes.until(() -> !nodes.runs.isEmpty());
            assertThat(nodes.lastRun().begun - nodes.lastRun().tick()).isLessThan(10);

            nodes.cluster.crash(node(2));
            nodes.until(() -> sent.size() == 300);
            assertThat(peak).containsOnly(2);
            assertThat(repeated).hasSizeLessThanOrEqualTo(2);
        }
    }

    @ParameterizedTest(name = "cancelled: {0}")
    @ValueSource(booleans = {false, true})
    void remindersThatNoLongerRunDoNotHoldUpTheQueue(boolean cancelled) {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            Job slow = due -> nodes.work(Duration.ofSeconds(10));
            nodes.at(0).reminders.handle("mail", atMost(1).build(), nodes.recorded(0, slow));
            nodes.advance(30);
            Reminder now = Reminder.in(Duration.ZERO);
            remind(nodes, "first", 1, now);
            remind(nodes, "stale", 100, cancelled ? now : now.notLaterThan(Duration.ofSeconds(5)));
            remind(nodes, "last", 1, now);
            for (int i = 0; cancelled && i < 100; i++) {
                nodes.await(nodes.at(0).reminders.cancel("mail", "stale" + i));
            }

            nodes.until(() -> nodes.runs.size() == 2);
            assertThat(nodes.lastRun().occurrence.job()).isEqualTo("last0");
            assertThat(nodes.lastRun().begun - nodes.runs.get(0).ended).isLessThan(200);
        }
    }

    @Test
    void nodeWhoseLimitIsTakenByAHungRunLeavesTheTopicToOthersUntilItReturns() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(2)) {
            AtomicBoolean hangs = new AtomicBoolean(true);
            HandlerOptions options = atMost(1).timeout(Duration.ofSeconds(2)).build();
            nodes.at(0).reminders.handle("mail", options, nodes.recorded(0, due -> nodes.blockWhile(hangs::get)));
            nodes.at(1).reminders.handle("mail", options, nodes.recorded(1, due -> {}));
            nodes.advance(30);

            remind(nodes, "r", 40, Reminder.in(Duration.ZERO));
            nodes.advance(30);
            assertThat(nodes.runs).filteredOn(run -> run.node == 0).hasSize(1);
            assertThat(nodes.runs).filteredOn(run -> run.node == 1).hasSize(40);

            hangs.set(false);
            nodes.advance(60);
            nodes.runs.clear();
            remind(nodes, "later", 40, Reminder.in(Duration.ZERO));
            nodes.advance(5);
            assertThat(nodes.runs).hasSize(40).anyMatch(run -> run.node == 0);
        }
    }

    @Test
    void remindersThatAreAlwaysDueTakeTurns() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            Job slow = nodes.recorded(0, due -> nodes.work(Duration.ofSeconds(3)));
            nodes.at(0).reminders.handle("mail", atMost(2).build(), slow);
            remind(nodes, "r", 6, Reminder.every(Duration.ofSeconds(2)));

            nodes.until(() -> nodes.runs.size() >= 12);
            assertThat(nodes.runs.subList(6, 12))
                    .extracting(run -> run.occurrence.job())
                    .doesNotHaveDuplicates();
        }
    }
}
