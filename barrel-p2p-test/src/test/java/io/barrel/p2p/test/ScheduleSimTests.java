package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.first;
import static io.barrel.p2p.test.NodeSelector.node;
import static io.barrel.p2p.test.NodeSelector.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.test.JobWorkload.Run;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which node runs a job when, on full nodes in the simulator. */
@Tag("long")
class ScheduleSimTests {

    private static final int NODES = 5;
    private static final Recurrence EACH_SECOND = Recurrence.every(Duration.ofSeconds(1));
    private static final Recurrence EACH_MINUTE = Recurrence.every(Duration.ofMinutes(1));
    private static final JobOptions ALL =
            JobOptions.builder().missed(Missed.ALL).build();

    private final SimCluster cluster = SimCluster.of(NODES)
            .seed(27)
            .fullStack(SimSettings.DEFAULT)
            .joinedThrough(first())
            .settle(Duration.ofMinutes(1));
    private final JobWorkload watch = new JobWorkload(cluster, Duration.ofMillis(200));

    private void startAll(Recurrence recurrence, JobOptions options) {
        for (int node = 0; node < NODES; node++) {
            watch.start(node, recurrence, options);
        }
    }

    private List<Run> runsSince(long time) {
        return watch.runs().stream().filter(run -> run.begun >= time).toList();
    }

    @Test
    void eachTickRunsOnceInAStableCluster() {
        startAll(EACH_SECOND, JobOptions.DEFAULT);
        cluster.settle(Duration.ofMinutes(2));
        assertThat(watch.runs()).hasSizeBetween(117, 120);
        assertThat(watch.duplicates()).isEmpty();
        assertThat(watch.missing(EACH_SECOND)).isEmpty();
        assertThat(watch.runs())
                .allSatisfy(run -> assertThat(run.occurrence.missed()).isZero());
    }

    @Test
    void noTickIsMissingThoughTheNodeThatRunsThemIsKilledEach20Seconds() {
        startAll(EACH_SECOND, ALL);
        for (int i = 0; i < 30; i++) {
            cluster.settle(Duration.ofSeconds(18));
            int victim = watch.lastRun().node;
            cluster.crash(node(victim)).settle(Duration.ofSeconds(2));
            cluster.start(node(victim));
            watch.start(victim, EACH_SECOND, ALL);
        }
        cluster.settle(Duration.ofSeconds(20));
        assertThat(watch.runs()).hasSizeGreaterThan(600);
        assertThat(watch.missing(EACH_SECOND)).isEmpty();
        assertThat(watch.duplicatesOfCompletedRuns()).isEmpty();
    }

    @Test
    void allNodesShowTheSameLastRunsAndThoseThatWereAborted() {
        startAll(EACH_MINUTE, ALL);
        cluster.settle(Duration.ofMinutes(5));
        int before = watch.runs().size();
        while (watch.runs().size() == before) {
            cluster.settle(Duration.ofMillis(50));
        }
        int victim = watch.lastRun().node;
        cluster.settle(Duration.ofMillis(100)).crash(node(victim)).settle(Duration.ofSeconds(15));
        cluster.start(node(victim));
        watch.start(victim, EACH_MINUTE, ALL);
        cluster.settle(Duration.ofSeconds(20));
        List<JobRun> runs = watch.status(victim).lastRuns();
        assertThat(runs).hasSize(before + 2);
        assertThat(runs.get(0).error()).isEmpty();
        assertThat(runs.get(1).error()).hasValue("its node died during the run");
        assertThat(runs.get(1).scheduledFor()).isEqualTo(runs.get(0).scheduledFor());
        for (int node = 0; node < NODES; node++) {
            assertThat(watch.status(node).lastRuns()).isEqualTo(runs);
        }
    }

    @Test
    void pausedNodeIsReplacedAndFinishesItsRunConcurrently() {
        startAll(EACH_SECOND, ALL);
        cluster.settle(Duration.ofSeconds(10).plusMillis(100));
        int former = watch.lastRun().node;
        cluster.pause(node(former)).settle(Duration.ofSeconds(30));
        cluster.resume(node(former)).settle(Duration.ofSeconds(20));
        assertThat(watch.lastRun().node).isNotEqualTo(former);
        assertThat(watch.missing(EACH_SECOND)).isEmpty();
        assertThat(watch.duplicates()).hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void halvesRunEachTickOnceEachAndNoneAgainAfterHealing() {
        startAll(EACH_SECOND, ALL);
        cluster.settle(Duration.ofSeconds(10)).partition(range(0, 2)).settle(Duration.ofMinutes(2));
        assertThat(watch.duplicates().values()).hasSizeGreaterThan(60).allMatch(runs -> runs.size() == 2);
        cluster.heal().settle(Duration.ofSeconds(30));
        long healed = cluster.now();
        cluster.settle(Duration.ofMinutes(1));
        assertThat(watch.duplicates().values()).allMatch(runs -> runs.size() == 2);
        assertThat(watch.missing(EACH_SECOND)).isEmpty();
        assertThat(runsSince(healed)).hasSizeBetween(59, 61);
    }

    /** Kills all nodes for ten minutes, and starts them again; when. */
    private long restartAll(JobOptions options) {
        startAll(EACH_MINUTE, options);
        cluster.settle(Duration.ofMinutes(3).plusSeconds(10)).crash(all()).settle(Duration.ofMinutes(10));
        long restarted = cluster.now();
        cluster.start(all()).settle(Duration.ofMillis(10));
        startAll(EACH_MINUTE, options);
        cluster.settle(Duration.ofMinutes(5));
        return restarted;
    }

    @Test
    void jobResumesFromTheTickItHadReachedThoughAllWereKilled() {
        long restarted = restartAll(ALL);
        assertThat(watch.missing(EACH_MINUTE)).isEmpty();
        assertThat(watch.duplicates()).isEmpty();
        assertThat(runsSince(restarted)).hasSizeBetween(14, 16);
    }

    @Test
    void ticksMissedWhileAllWereDownFollowThePolicy() {
        long restarted = restartAll(JobOptions.DEFAULT);
        assertThat(runsSince(restarted))
                .hasSizeBetween(5, 7)
                .first()
                .satisfies(run -> assertThat(run.occurrence.missed()).isBetween(8, 10));
        assertThat(watch.duplicates()).isEmpty();
    }

    @Test
    void clockStepCausesNoBurstAndNoLongSleep() {
        startAll(EACH_MINUTE, JobOptions.DEFAULT);
        cluster.settle(Duration.ofMinutes(3));
        for (Duration ahead : List.of(
                Duration.ofSeconds(50), Duration.ZERO, Duration.ofHours(-5), Duration.ZERO, Duration.ofSeconds(-50))) {
            cluster.protocols().clock(watch.lastRun().node, ahead);
            long set = cluster.now();
            cluster.settle(Duration.ofMinutes(6));
            assertThat(runsSince(set)).as("clock %s ahead", ahead).hasSizeBetween(5, 7);
        }
    }

    @Test
    void clockThatWasFarAheadAndIsRightAgainCausesNeither() {
        startAll(EACH_MINUTE, JobOptions.DEFAULT);
        cluster.settle(Duration.ofMinutes(3));
        int node = watch.lastRun().node;
        long ahead = cluster.now();
        cluster.protocols().clock(node, Duration.ofHours(5));
        cluster.settle(Duration.ofMinutes(6));
        assertThat(runsSince(ahead)).hasSizeLessThanOrEqualTo(7);
        long right = cluster.now();
        cluster.protocols().clock(node, Duration.ZERO);
        cluster.settle(Duration.ofMinutes(6));
        assertThat(runsSince(right)).hasSizeBetween(5, 8);
    }

    /** The first seeds, and those that once lost a tick: a node that knew nobody wrote the job again. */
    @Test
    @Tag("seeds")
    void noTickIsMissingWhateverHappensToNodesAndNetwork() {
        LongStream.concat(LongStream.range(0, Seeds.count(4)), LongStream.of(20, 60, 168, 272))
                .forEach(ScheduleScenario::play);
    }

    @Test
    void failedRunIsRetriedWithBackoff() {
        for (int node = 0; node < NODES; node++) {
            watch.start(
                    node,
                    Recurrence.every(Duration.ofHours(1)),
                    JobOptions.builder().attempts(4).build(),
                    occurrence -> {
                        throw new IllegalStateException("no luck");
                    });
        }
        cluster.settle(Duration.ofHours(1));
        List<Run> runs = watch.runs();
        assertThat(runs).extracting(run -> run.occurrence.attempt()).containsExactly(1, 2, 3, 4);
        assertThat(runs)
                .extracting(run -> run.occurrence.id())
                .containsOnly(runs.get(0).occurrence.id());
        assertThat(runs.get(3).begun - runs.get(2).ended).isBetween(4_000L, 4_100L);
        for (int node = 0; node < NODES; node++) {
            JobStatus status = watch.status(node);
            assertThat(status.lastFailure()).hasValueSatisfying(run -> {
                assertThat(run.isGivenUp()).isTrue();
                assertThat(run.error())
                        .hasValueSatisfying(error -> assertThat(error).contains("no luck"));
            });
            assertThat(status.next()).isPresent();
        }
    }

    @Test
    void runThatEndsItsNodesIsGivenUpAfterThree() {
        startAll(Recurrence.every(Duration.ofHours(1)), JobOptions.DEFAULT);
        for (int i = 0; i < 3; i++) {
            int before = watch.runs().size();
            while (watch.runs().size() == before) {
                cluster.settle(Duration.ofMillis(10));
            }
            // Near the end of the run, so that the others have learned of its beginning.
            cluster.settle(Duration.ofMillis(180)).crash(node(watch.lastRun().node));
        }
        cluster.settle(Duration.ofMinutes(10));
        assertThat(watch.runs()).hasSize(3);
        assertThat(watch.status(cluster.up().get(0)).lastFailure())
                .hasValueSatisfying(run -> assertThat(run.error().orElse("")).contains("3 times"));
        cluster.settle(Duration.ofHours(1));
        assertThat(watch.runs()).hasSize(4);
    }

    @Test
    void lastStartWinsAndOthersTakeOverWhenNobodyElseHasTheJob() {
        startAll(EACH_SECOND, JobOptions.DEFAULT);
        cluster.settle(Duration.ofSeconds(10)).crash(node(4)).settle(Duration.ofSeconds(10));
        cluster.start(node(4)).settle(Duration.ofSeconds(5));
        watch.start(4, Recurrence.every(Duration.ofSeconds(10)), JobOptions.DEFAULT);
        cluster.settle(Duration.ofSeconds(10));
        long changed = cluster.now();
        cluster.settle(Duration.ofMinutes(1));
        assertThat(runsSince(changed)).hasSizeBetween(5, 7).allMatch(run -> run.node == 4);
        cluster.crash(node(4)).settle(Duration.ofMinutes(1));
        long gone = cluster.now();
        cluster.settle(Duration.ofSeconds(10));
        assertThat(runsSince(gone)).hasSizeBetween(9, 11);
        assertThat(watch.status(0).recurrence()).isEqualTo("every:PT1S");
    }

    @Test
    void jobThatNobodyHasIsShownAsSuchAndForgotten() {
        watch.start(3, EACH_MINUTE, JobOptions.DEFAULT);
        watch.start(1, EACH_MINUTE, JobOptions.DEFAULT);
        cluster.settle(Duration.ofMinutes(3));
        watch.client(1).jobs();
        watch.close(3);
        watch.close(1);
        long closed = cluster.now();
        cluster.settle(Duration.ofMinutes(5));
        assertThat(runsSince(closed)).isEmpty();
        assertThat(watch.status(1).nodes()).isEmpty();
        assertThat(watch.unattended()).containsExactlyInAnyOrder(0, 1, 2, 3, 4);
    }
}
