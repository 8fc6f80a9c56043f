package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.schedule.JobFailed;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.schedule.ScheduledJob;
import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Jobs on nodes on loopback. */
@Tag("long")
@Tag("extended")
class SchedulesTests extends LocalNodesTest {

    private static final Recurrence EACH_SECOND = Recurrence.every(Duration.ofSeconds(1));
    private static final String SUMS = "sums";

    private final List<Occurrence> ran = new CopyOnWriteArrayList<>();

    private static JobStatus status(LocalNode node) {
        return node.p2p.schedules().jobs().get(0);
    }

    @Test
    void jobRunsOnOneNodeAndAllKnowIt() {
        start(3, UnaryOperator.identity());
        nodes.forEach(node -> node.p2p.schedules().schedule(SUMS, EACH_SECOND, ran::add));
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> ran.size() >= 3);
        assertThat(ran).extracting(Occurrence::id).doesNotHaveDuplicates();
        assertThat(ran).allSatisfy(occurrence -> {
            assertThat(occurrence.job()).isEqualTo(SUMS);
            assertThat(occurrence.attempt()).isEqualTo(1);
            assertThat(occurrence.scheduledFor())
                    .isEqualTo(occurrence.scheduledFor().truncatedTo(ChronoUnit.SECONDS));
        });
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(nodes).allSatisfy(node -> {
                    assertThat(node.p2p.schedules().jobs()).hasSize(1);
                    assertThat(status(node).lastRun()).isPresent();
                    assertThat(status(node).next()).isPresent();
                    assertThat(status(node).nodes()).hasSize(3);
                }));
    }

    @Test
    void jobThatFailsIsRetriedAndThenAbandoned() {
        LocalNode node = start("n0");
        List<JobFailed> events = new CopyOnWriteArrayList<>();
        node.p2p.subscribe(JobFailed.class, events::add);
        JobOptions twice = JobOptions.builder().attempts(2).build();
        node.p2p.schedules().schedule(SUMS, Recurrence.every(Duration.ofSeconds(3)), twice, occurrence -> {
            ran.add(occurrence);
            throw new IllegalArgumentException("no sum");
        });
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> !events.isEmpty());
        assertThat(ran.get(1).id()).isEqualTo(ran.get(0).id());
        assertThat(ran.get(1).attempt()).isEqualTo(2);
        assertThat(events.get(0)).satisfies(failed -> {
            assertThat(failed.attempts()).isEqualTo(2);
            assertThat(failed.node()).isEqualTo(node.name);
            assertThat(failed.error()).contains("no sum");
        });
        assertThat(status(node).lastFailure())
                .flatMap(JobRun::error)
                .hasValueSatisfying(error -> assertThat(error).contains("no sum"));
    }

    @Test
    void retiringNodeEndsItsRunsAndOthersContinue() {
        start(2, UnaryOperator.identity());
        CountDownLatch end = new CountDownLatch(1);
        List<NodeId> began = new CopyOnWriteArrayList<>();
        List<NodeId> ended = new CopyOnWriteArrayList<>();
        nodes.forEach(node -> node.p2p.schedules().schedule(SUMS, EACH_SECOND, occurrence -> {
            began.add(node.name);
            end.await();
            ended.add(node.name);
        }));
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> began.size() == 1);
        LocalNode first = nodes.stream()
                .filter(node -> node.name.equals(began.get(0)))
                .findFirst()
                .orElseThrow();
        CompletableFuture<Void> retired = first.p2p.retire().toCompletableFuture();
        assertThat(retired).isNotDone();
        end.countDown();
        await().atMost(LONG_AWAIT_TIMEOUT).until(retired::isDone);
        assertThat(ended).startsWith(first.name);
        first.p2p.stop();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> ended.stream().anyMatch(name -> !name.equals(first.name)));
    }

    @Test
    void runThatTakesTooLongIsInterruptedAndRunAgainElsewhere() {
        start(
                2,
                builder -> builder.with(ScheduleConfig.builder()
                        .stopTimeout(Duration.ofMillis(100))
                        .build()));
        CountDownLatch never = new CountDownLatch(1);
        nodes.forEach(node -> node.p2p.schedules().schedule(SUMS, EACH_SECOND, occurrence -> {
            ran.add(occurrence);
            if (ran.size() == 1) {
                never.await();
            }
        }));
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> ran.size() == 1);
        await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> nodes.get(0).p2p.schedules().jobs().stream()
                        .anyMatch(job -> job.runningOn().isPresent()));
        String first = status(nodes.get(0)).runningOn().orElseThrow().value();
        LocalNode busy = nodes.stream()
                .filter(node -> node.name.value().equals(first))
                .findFirst()
                .orElseThrow();
        CompletableFuture<Void> retired = busy.p2p.retire().toCompletableFuture();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> retired.isDone() && ran.size() >= 2);
        assertThat(ran.get(1).id()).isEqualTo(ran.get(0).id());
    }

    @Test
    void jobResumesFromWhereItWasWhenItsOnlyNodeHasRestarted() {
        LocalNode node = node("n0", UnaryOperator.identity());
        Path kept = base.resolve("n0").resolve("store");
        node.start();
        assertThat(kept).doesNotExist();
        JobOptions all = JobOptions.builder().missed(Missed.ALL).build();
        node.p2p.schedules().schedule(SUMS, EACH_SECOND, all, ran::add);
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> ran.size() >= 2);
        node.p2p.stop();
        assertThat(kept).isNotEmptyDirectory();
        int before = ran.size();
        await().atMost(LONG_AWAIT_TIMEOUT).pollDelay(Duration.ofSeconds(3)).until(() -> true);
        node.start();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> ran.size() >= before + 4);
        for (int i = 1; i < ran.size(); i++) {
            assertThat(ran.get(i).scheduledFor())
                    .isEqualTo(ran.get(i - 1).scheduledFor().plusSeconds(1));
        }
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(node.p2p.store().entries()).isEqualTo(1));
        assertThat(node.p2p.store().problem()).isEmpty();
    }

    @Test
    void jobIsClosedAndItsNameFree() {
        LocalNode node = start("n0");
        ScheduledJob job = node.p2p.schedules().schedule(SUMS, EACH_SECOND, ran::add);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node.p2p.schedules().schedule(SUMS, EACH_SECOND, ran::add))
                .withMessageContaining(SUMS);
        job.close();
        node.p2p.schedules().schedule(SUMS, EACH_SECOND, ran::add);
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> !ran.isEmpty());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node.p2p.schedules().schedule("", EACH_SECOND, ran::add))
                .withMessageContaining("160");
    }
}
