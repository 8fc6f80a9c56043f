package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobUnattended;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ScheduledJob;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.scope.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs that are turned off, and jobs with a fixed or an initial delay. */
class JobTimingTests {

    private static final Duration TEN_SECONDS = Duration.ofSeconds(10);

    @AutoClose
    private final BlockingJobNodes nodes = new BlockingJobNodes(2);

    private void have(int node) {
        nodes.at(node)
                .jobs
                .schedule(
                        "job",
                        Recurrence.every(Duration.ofSeconds(2)),
                        JobOptions.builder().missed(Missed.ALL).build(),
                        nodes.recorded(node, occurrence -> {}));
        nodes.advance(10);
    }

    private BlockingJobNodes.Application restart(int node) {
        nodes.stop(node);
        return nodes.start(node);
    }

    private void assertNoTickIsMissing() {
        assertThat(nodes.runs)
                .hasSize((int) ((nodes.lastRun().tick() - nodes.runs.get(0).tick()) / 2_000 + 1));
    }

    @Test
    void jobThatWasOffEverywhereIsNotUnattendedAndCatchesUpOnNothing() {
        have(0);
        have(1);
        for (int node = 0; node < 2; node++) {
            restart(node).jobs.turnOff("job");
            nodes.advance(10);
        }
        nodes.advance(130);

        assertThat(nodes.at(0).gauge("schedule.jobs", "state", "off")).isOne();
        assertThat(nodes.events).noneMatch(JobUnattended.class::isInstance);

        nodes.runs.clear();
        restart(0);
        long on = nodes.wall(0);
        have(0);
        assertThat(nodes.runs).isNotEmpty().allMatch(run -> run.tick() > on && run.occurrence.missed() == 0);
        assertThat(nodes.at(1).job().isOff()).isFalse();
    }

    /** A node with an application name first has to learn whether another application had the job before. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void jobOfANamedApplicationThatWasOffCatchesUpOnNothing(int size) {
        try (InMemoryCluster cluster = TestCluster.builder(size)
                .configure((node, index) -> node.with(Scope.of("shop", null)))
                .inMemory()) {
            List<TestNode> all = List.copyOf(cluster.nodes());
            all.forEach(cluster::stop);
            List<Occurrence> runs = new ArrayList<>();
            Function<Schedules, ScheduledJob> on =
                    jobs -> jobs.schedule("job", Recurrence.every(Duration.ofSeconds(50)), runs::add);
            deploy(cluster, all, on);
            deploy(cluster, all, jobs -> jobs.turnOff("job"));
            runs.clear();

            deploy(cluster, all, on);

            assertThat(runs).isNotEmpty().allMatch(run -> run.missed() == 0);
        }
    }

    /** Starts all nodes, gives them that job once they are synchronized, and stops them after three minutes. */
    private static void deploy(InMemoryCluster cluster, List<TestNode> all, Function<Schedules, ScheduledJob> job) {
        all.forEach(cluster::restart);
        cluster.advance(Duration.ofSeconds(30));
        List<ScheduledJob> jobs =
                all.stream().map(node -> job.apply(node.p2p().schedules())).toList();
        cluster.advance(Duration.ofMinutes(3));
        all.forEach(cluster::stop);
        jobs.forEach(ScheduledJob::close);
    }

    @Test
    void jobThatIsOffOnSomeNodesStillCatchesUpAfterARestartOfTheOthers() {
        nodes.at(0).jobs.turnOff("job");
        restart(1);
        have(1);
        nodes.stop(1);
        nodes.advance(30);
        assertThat(nodes.at(0).gauge("schedule.jobs", "state", "unattended")).isOne();

        nodes.start(1);
        have(1);
        assertNoTickIsMissing();
    }

    @Test
    void jobThatWasOffOnSomeNodesForLongCatchesUpAfterADeploymentOfAll() {
        have(1);
        restart(0).jobs.turnOff("job");
        nodes.advance(31 * 60);
        nodes.stop(1);
        restart(0).jobs.turnOff("job");
        nodes.advance(40);

        nodes.start(1);
        have(1);
        assertNoTickIsMissing();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void jobThatWasOffOnSomeNodesIsOffAfterADeploymentUnlessItsLastNodeCrashed(boolean crashed) {
        nodes.at(1).jobs.schedule("job", Recurrence.every(Duration.ofMinutes(10)), nodes.recorded(1, occurrence -> {}));
        restart(0).jobs.turnOff("job");
        nodes.advance(31 * 60);

        restart(0).jobs.turnOff("job");
        nodes.advance(10);
        if (crashed) {
            nodes.cluster.crash(NodeSelector.node(1));
        } else {
            nodes.stop(1);
        }
        nodes.advance(29 * 60);
        assertThat(nodes.at(0).job().isOff()).isFalse();
        nodes.advance(2 * 60);
        assertThat(nodes.at(0).job().isOff()).isEqualTo(!crashed);

        // The deployment had failed after all.
        nodes.runs.clear();
        nodes.start(1)
                .jobs
                .schedule("job", Recurrence.every(Duration.ofMinutes(10)), nodes.recorded(1, occurrence -> {}));
        nodes.until(() -> !nodes.runs.isEmpty());
        assertThat(nodes.lastRun().occurrence.missed()).isEqualTo(2);
    }

    @Test
    void fixedDelayCountsFromTheEndOfTheLastRunOnAnyNode() {
        long start = nodes.wall(0);
        for (int node = 0; node < 2; node++) {
            nodes.at(node)
                    .jobs
                    .schedule(
                            "job",
                            Recurrence.fixedDelay(TEN_SECONDS),
                            nodes.recorded(node, occurrence -> nodes.work(Duration.ofSeconds(13))));
        }
        nodes.until(() -> nodes.runs.size() == 2 && nodes.lastRun().ended != 0);
        nodes.advance(1);
        nodes.stop(nodes.lastRun().node);
        nodes.until(() -> nodes.runs.size() == 4);

        assertThat(nodes.runs.get(0).begun - start).isLessThan(2_000);
        for (int i = 1; i < 4; i++) {
            assertThat(nodes.runs.get(i).begun - nodes.runs.get(i - 1).ended).isBetween(10_000L, 10_100L);
        }
        assertThat(nodes.at(nodes.lastRun().node).job().missed()).isZero();
    }

    @Test
    void fixedDelayCountsFromARunThatAnOperatorStarted() {
        nodes.at(0)
                .jobs
                .schedule(
                        "job",
                        Recurrence.fixedDelay(TEN_SECONDS),
                        nodes.recorded(0, occurrence -> nodes.work(Duration.ofSeconds(3))));
        nodes.advance(6);
        nodes.await(nodes.at(1).jobs.runNow("job"));
        nodes.until(() -> nodes.runs.size() == 3);

        assertThat(nodes.lastRun().begun - nodes.runs.get(1).ended).isBetween(10_000L, 10_100L);
    }

    @Test
    void changeToAFixedDelayCountsTheTicksThatWereMissedBefore() {
        have(0);
        nodes.stop(0);
        nodes.advance(20);
        nodes.runs.clear();
        nodes.at(1).jobs.schedule("job", Recurrence.fixedDelay(TEN_SECONDS), nodes.recorded(1, occurrence -> {}));
        nodes.until(() -> nodes.runs.size() == 2);

        assertThat(nodes.runs.get(0).occurrence.missed()).isBetween(9, 10);
        assertThat(nodes.lastRun().begun - nodes.runs.get(0).ended).isBetween(10_000L, 10_100L);
    }

    @Test
    void nodeBeginsNoRunDuringItsInitialDelayWhileOthersDo() {
        JobOptions delayed =
                JobOptions.builder().initialDelay(Duration.ofSeconds(30)).build();
        Recurrence recurrence = Recurrence.fixedDelay(Duration.ofSeconds(1));
        long[] start = new long[2];
        for (int node = 0; node < 2; node++) {
            start[node] = nodes.wall(node);
            nodes.at(node).jobs.schedule("job", recurrence, delayed, nodes.recorded(node, occurrence -> {}));
            nodes.advance(20);
        }
        assertThat(nodes.runs.get(0).begun - start[0]).isBetween(30_000L, 31_500L);

        nodes.stop(0);
        nodes.runs.clear();
        nodes.advance(5);
        assertThat(nodes.at(1).gauge("schedule.jobs", "state", "unattended")).isZero();
        nodes.advance(10);
        assertThat(nodes.runs.get(0).begun - start[1]).isBetween(30_000L, 31_500L);
    }

    @Test
    void whatAFixedDelayCannotDoIsRefused() {
        Recurrence delay = Recurrence.fixedDelay(TEN_SECONDS);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> nodes.at(0)
                        .jobs
                        .schedule(
                                "job",
                                delay,
                                JobOptions.builder().missed(Missed.SKIP).build(),
                                occurrence -> {}))
                .withMessageContaining("misses no ticks");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> nodes.at(0).reminders.schedule("topic", "r", Reminder.every(delay)))
                .withMessageContaining("cannot have a fixed delay");
    }
}
