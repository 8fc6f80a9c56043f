package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.test.BlockingJobNodes.Run;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The delays between the attempts of jobs and reminders, judged by when the attempts began. */
class RetryBackoffTests {

    private static final Job FAILING = due -> {
        throw new IllegalStateException("as it should");
    };

    /** Grows beyond the default's longest delay. */
    private static final RetryBackoff SLOW = RetryBackoff.builder()
            .delay(Duration.ofSeconds(40))
            .multiplier(4.5)
            .maxDelay(Duration.ofMinutes(13))
            .build();

    private static List<Long> secondsBetween(List<Run> runs, int delays) {
        return IntStream.range(0, delays)
                .mapToObj(i -> Math.round((runs.get(i + 1).begun - runs.get(i).ended) / 1_000.0))
                .toList();
    }

    private static void scheduleJob(BlockingJobNodes nodes, int node, RetryBackoff backoff) {
        JobOptions options = JobOptions.builder().backoff(backoff).build();
        nodes.at(node)
                .jobs
                .schedule("job", Recurrence.every(Duration.ofSeconds(10)), options, nodes.recorded(node, FAILING));
    }

    /** The node that dies is that of the failure, that of the retry, or the third. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void jobKeepsItsDelaysWhicheverNodeDies(int dying) {
        try (BlockingJobNodes nodes = new BlockingJobNodes(3)) {
            IntStream.range(0, 3).forEach(node -> scheduleJob(nodes, node, SLOW));

            assertDelaysSurviveTheDeathOf(dying, nodes);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void reminderKeepsItsDelaysWhicheverNodeDies(int dying) {
        try (BlockingJobNodes nodes = new BlockingJobNodes(3)) {
            HandlerOptions options = HandlerOptions.builder().backoff(SLOW).build();
            IntStream.range(0, 3)
                    .forEach(node -> nodes.at(node).reminders.handle("mail", options, nodes.recorded(node, FAILING)));
            nodes.await(nodes.at(0).reminders.schedule("mail", "r", Reminder.in(Duration.ofSeconds(30))));

            assertDelaysSurviveTheDeathOf(dying, nodes);
        }
    }

    private static void assertDelaysSurviveTheDeathOf(int dying, BlockingJobNodes nodes) {
        nodes.until(() -> nodes.runs.size() == 1);
        nodes.advance(1);
        nodes.cluster.crash(node(dying));
        nodes.advance(1_020);

        assertThat(secondsBetween(nodes.runs, 3)).containsExactly(40L, 180L, 780L);
    }

    @Test
    void pendingRetryKeepsItsTimeOnARestartedNodeWithAnotherBackoff() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            scheduleJob(nodes, 0, SLOW);
            nodes.advance(260);
            nodes.stop(0);
            nodes.start(0);
            scheduleJob(nodes, 0, RetryBackoff.DEFAULT);
            nodes.advance(800);

            assertThat(secondsBetween(nodes.runs, 4)).containsExactly(40L, 180L, 780L, 8L);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {7, 25})
    void withoutALongestDelayTheTicksStopTheGrowthButDoNotShortenTheFirstDelay(long first) {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            scheduleJob(
                    nodes,
                    0,
                    RetryBackoff.builder().delay(Duration.ofSeconds(first)).build());
            nodes.until(() -> nodes.runs.size() == 3);

            assertThat(secondsBetween(nodes.runs, 2)).containsExactly(first, Math.max(first, 10));
        }
    }

    @Test
    void retryThatWouldBeTooLateHoldsUpNoTick() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            JobOptions options = JobOptions.builder()
                    .backoff(SLOW)
                    .notLaterThan(Duration.ofSeconds(5))
                    .build();
            nodes.at(0)
                    .jobs
                    .schedule("job", Recurrence.every(Duration.ofSeconds(10)), options, nodes.recorded(0, FAILING));
            nodes.until(() -> nodes.runs.size() == 3);

            assertThat(secondsBetween(nodes.runs, 2)).containsExactly(10L, 10L);
        }
    }
}
