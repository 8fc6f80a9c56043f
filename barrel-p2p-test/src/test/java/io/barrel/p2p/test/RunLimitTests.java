package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.schedule.RunNotStartedException;
import io.barrel.p2p.internal.state.task.RunLimit;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Jobs and reminders that need a resource, such as a database connection. */
class RunLimitTests {

    private static final Recurrence OFTEN = Recurrence.every(Duration.ofSeconds(2));
    private static final Reminder ONCE = Reminder.in(Duration.ZERO).attempts(1);

    private static RunLimit atMost(int runs) {
        return new RunLimit(Set.of("job"), Set.of("topic"), runs);
    }

    private static void remind(BlockingJobNodes nodes, String topic, int count) {
        for (int i = 0; i < count; i++) {
            nodes.await(nodes.at(0).reminders.schedule(topic, "r" + i, ONCE));
        }
    }

    @Test
    void limitedRunsWaitWithoutAThreadOrATimeout() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            AtomicInteger running = new AtomicInteger();
            AtomicInteger peak = new AtomicInteger();
            AtomicInteger done = new AtomicInteger();
            Job slow = due -> {
                peak.accumulateAndGet(running.incrementAndGet(), Math::max);
                nodes.work(Duration.ofSeconds(5));
                running.decrementAndGet();
            };
            nodes.at(0).jobs.limitRuns(atMost(3));
            nodes.at(0).jobs.schedule("job", OFTEN, slow);
            nodes.at(0).reminders.handle("topic", Duration.ofSeconds(6), due -> {
                slow.run(due);
                done.incrementAndGet();
            });
            nodes.at(0).reminders.handle("plain", nodes.recorded(0, due -> {}));
            remind(nodes, "topic", 20);
            remind(nodes, "plain", 5);

            nodes.until(() -> nodes.runs.size() == 5);
            assertThat(done).hasValue(0);
            nodes.until(() -> done.get() == 20);
            assertThat(peak).hasValue(3);
        }
    }

    /** One node, on which a reminder takes the whole limit for the next 20 s. Returns its problems. */
    private static Problems takeTheLimit(BlockingJobNodes nodes) {
        Problems problems = new Problems(() -> 0);
        nodes.at(0).jobs.registerChecks(problems);
        nodes.at(0).jobs.limitRuns(new RunLimit(Set.of("job"), Set.of("slow", "topic"), 1));
        nodes.at(0).reminders.handle("topic", nodes.recorded(0, due -> {}));
        nodes.at(0).reminders.handle("slow", due -> nodes.work(Duration.ofSeconds(20)));
        nodes.advance(20);
        remind(nodes, "slow", 1);
        nodes.advance(1);
        return problems;
    }

    @Test
    void runThatIsSkippedWhileItWaitsForTheLimitIsAWarning() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            nodes.at(0).jobs.schedule("job", OFTEN, due -> {});
            Problems problems = takeTheLimit(nodes);
            nodes.await(nodes.at(0).reminders.schedule("topic", "urgent", ONCE.notLaterThan(Duration.ofSeconds(10))));
            nodes.advance(40);

            assertThat(nodes.runs).isEmpty();
            assertThat(problems.current())
                    .allMatch(problem -> problem.code() == ProblemCode.RUNS_DELAYED)
                    .anyMatch(problem ->
                            problem.cause().startsWith("A reminder of the topic " + problem.subject() + " was skipped"))
                    .extracting(Problem::subject)
                    .containsExactlyInAnyOrder("job", "topic");
        }
    }

    @Test
    void limitIsNotBlamedForARunThatIsOnlyLateOrWasTooLateAlready() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            Problems problems = takeTheLimit(nodes);
            Reminder past = Reminder.at(Instant.ofEpochMilli(nodes.wall(0)).minusSeconds(15));
            nodes.await(nodes.at(0).reminders.schedule("topic", "stale", past.notLaterThan(Duration.ofSeconds(10))));
            nodes.await(nodes.at(0).reminders.schedule("topic", "patient", past));
            nodes.advance(40);

            assertThat(nodes.runs).extracting(run -> run.occurrence.job()).containsExactly("patient");
            assertThat(problems.current()).isEmpty();
        }
    }

    @Test
    void limitIsNotBlamedForTicksThatAJobMissesDuringItsOwnRun() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            Problems problems = new Problems(() -> 0);
            nodes.at(0).jobs.registerChecks(problems);
            nodes.at(0).jobs.limitRuns(atMost(1));
            nodes.at(0).jobs.schedule("job", OFTEN, nodes.recorded(0, due -> nodes.work(Duration.ofSeconds(7))));
            nodes.until(() -> nodes.runs.size() == 3);

            assertThat(nodes.lastRun().occurrence.missed()).isPositive();
            assertThat(problems.current()).isEmpty();
        }
    }

    @Test
    void workMovesToTheNodeThatHasTheResource() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(2)) {
            for (int node : List.of(0, 1)) {
                nodes.at(node).jobs.schedule("job", OFTEN, nodes.recorded(node, due -> {}));
                nodes.at(node).reminders.handle("topic", nodes.recorded(node, due -> {}));
            }
            nodes.advance(20);
            for (int fit : List.of(0, 1, 0)) {
                nodes.at(0).jobs.limitRuns(atMost(0));
                nodes.at(1).jobs.limitRuns(atMost(0));
                nodes.advance(1);
                nodes.runs.clear();
                remind(nodes, "topic", 20);
                nodes.advance(90);
                assertThat(nodes.runs).isEmpty();

                nodes.at(fit).jobs.limitRuns(atMost(1));
                nodes.advance(10);

                assertThat(nodes.runs)
                        .allMatch(run -> run.node == fit)
                        .anyMatch(run -> run.occurrence.job().equals("job"))
                        .filteredOn(run -> run.occurrence.job().startsWith("r"))
                        .hasSize(20);
            }
        }
    }

    @Test
    void runThatCouldNotStartUsesNoAttemptEvenAfterItsTimeout() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            nodes.at(0).reminders.handle("topic", Duration.ofSeconds(1), nodes.recorded(0, due -> {
                try {
                    nodes.work(Duration.ofSeconds(nodes.runs.size() < 4 ? 30 : 0));
                } catch (InterruptedException e) {
                    throw new RunNotStartedException(e);
                }
            }));
            remind(nodes, "topic", 1);
            nodes.advance(60);

            assertThat(nodes.runs).hasSize(4).allMatch(run -> run.occurrence.attempt() == 1);
            assertThat(nodes.runs.get(1).begun - nodes.runs.get(0).ended).isGreaterThanOrEqualTo(1_000);
        }
    }

    @Test
    void workLeavesANodeWhileAbandonedRunsHoldItsResource() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(2)) {
            AtomicBoolean hangs = new AtomicBoolean(true);
            nodes.at(0).jobs.limitRuns(new RunLimit(Set.of(), Set.of("hung", "topic"), 1));
            nodes.at(0).reminders.handle("hung", Duration.ofSeconds(1), due -> nodes.blockWhile(hangs::get));
            for (int node : List.of(0, 1)) {
                nodes.at(node).reminders.handle("topic", nodes.recorded(node, due -> {}));
            }
            nodes.advance(20);
            remind(nodes, "hung", 1);
            nodes.advance(2);
            remind(nodes, "topic", 20);
            nodes.advance(90);
            assertThat(nodes.runs).hasSize(20).allMatch(run -> run.node == 1);

            hangs.set(false);
            nodes.advance(90);
            remind(nodes, "topic", 20);
            nodes.advance(10);
            assertThat(nodes.runs).hasSize(40).anyMatch(run -> run.node == 0);
        }
    }

    @Test
    void topicsAreServedRoundRobinAtASingleSlot() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            nodes.at(0).jobs.limitRuns(new RunLimit(Set.of(), Set.of("a", "b", "c"), 1));
            for (String topic : List.of("a", "b", "c")) {
                nodes.at(0).reminders.handle(topic, nodes.recorded(0, due -> nodes.work(Duration.ofSeconds(5))));
                remind(nodes, topic, 10);
            }

            nodes.until(() -> nodes.runs.size() == 6);
            assertThat(nodes.runs).extracting(run -> run.occurrence.topic()).contains("a", "b", "c");
        }
    }

    @Test
    void jobLeavesWithTheResourceAndReturnsWithIt() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(2)) {
            AtomicBoolean hangs = new AtomicBoolean(true);
            nodes.at(0).jobs.limitRuns(atMost(1));
            nodes.at(0).jobs.schedule("job", OFTEN, nodes.recorded(0, due -> {}));
            nodes.at(0).reminders.handle("topic", Duration.ofSeconds(1), due -> nodes.blockWhile(hangs::get));
            nodes.advance(20);
            remind(nodes, "topic", 1);
            nodes.at(1).jobs.schedule("job", OFTEN, nodes.recorded(1, due -> {}));
            nodes.advance(40);
            assertThat(nodes.runs).anyMatch(run -> run.node == 1);

            nodes.at(1).jobs.limitRuns(atMost(0));
            nodes.advance(20);
            nodes.runs.clear();
            hangs.set(false);
            nodes.advance(10);
            assertThat(nodes.runs).anyMatch(run -> run.node == 0);
        }
    }

    @Test
    void jobsThatAreAlwaysDueTakeTurns() {
        try (BlockingJobNodes nodes = new BlockingJobNodes(1)) {
            List<String> jobs = List.of("a", "b", "c");
            Job slow = nodes.recorded(0, due -> nodes.work(Duration.ofSeconds(3)));
            nodes.at(0).jobs.limitRuns(new RunLimit(Set.copyOf(jobs), Set.of(), 1));
            jobs.forEach(job -> nodes.at(0).jobs.schedule(job, OFTEN, slow));

            nodes.until(() -> nodes.runs.size() == 6);
            assertThat(nodes.runs.subList(3, 6))
                    .extracting(run -> run.occurrence.job())
                    .hasSameElementsAs(jobs);
        }
    }
}
