package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.test.BlockingJobNodes.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that was interrupted or has failed goes on at another node. */
class RunFailoverTests {

    private static final Recurrence EACH_MINUTE = Recurrence.every(Duration.ofMinutes(1));
    private static final Job THROWS = occurrence -> {
        throw new IllegalStateException("an old version");
    };

    @AutoClose
    private final BlockingJobNodes nodes = new BlockingJobNodes(3);

    private final List<String> done = new ArrayList<>();

    private void have(int node, boolean asJob, Job job) {
        if (asJob) {
            nodes.at(node).jobs.schedule("job", EACH_MINUTE, nodes.recorded(node, job));
        } else {
            nodes.at(node).reminders.handle("topic", nodes.recorded(node, job));
        }
    }

    private void remind(int count, int attempts) {
        nodes.advance(10);
        for (int i = 0; i < count; i++) {
            nodes.await(nodes.at(0)
                    .reminders
                    .schedule(
                            "topic", "r" + i, Reminder.in(Duration.ofSeconds(1)).attempts(attempts)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runThatReturnsWhenItsNodeStopsRunsAgainElsewhere(boolean asJob) {
        for (int node = 0; node < 3; node++) {
            have(node, asJob, occurrence -> {
                try {
                    nodes.work(Duration.ofSeconds(30));
                    done.add(occurrence.id());
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
        remind(1, 1);
        nodes.until(() -> !nodes.runs.isEmpty());
        Run first = nodes.lastRun();

        nodes.stop(first.node);
        nodes.advance(35);

        assertThat(done).containsExactly(first.occurrence.id());
        assertThat(nodes.runs.get(1).occurrence.attempt()).isEqualTo(1);
    }

    @Test
    void runThatReturnsAfterAnInterruptOfSomebodyElseIsNoSuccess() {
        have(0, true, occurrence -> Thread.currentThread().interrupt());
        nodes.until(() -> nodes.runs.size() == 2);

        assertThat(nodes.lastRun().occurrence.attempt()).isEqualTo(2);
    }

    @Test
    void remindersReachTheOneNodeThatCanHandleThemWithinOneRound() {
        have(0, false, THROWS);
        have(1, false, occurrence -> done.add(occurrence.job()));
        have(2, false, THROWS);

        remind(20, 3);
        nodes.advance(6);

        assertThat(done).hasSize(20).doesNotHaveDuplicates();
    }

    @Test
    void remindersThatNodesCannotReadUseNoAttemptWhileAHandlerIsUntried() {
        have(0, false, UnreadablePayloadException::refuse);
        have(1, false, occurrence -> done.add(occurrence.job() + " " + occurrence.attempt()));
        have(2, false, UnreadablePayloadException::refuse);

        remind(20, 1);
        nodes.advance(3);

        assertThat(done).hasSize(20).doesNotHaveDuplicates().allMatch(run -> run.endsWith(" 1"));
    }

    @Test
    void reminderThatNoNodeCanReadUsesOneAttemptARoundAndIsGivenUp() {
        for (int node = 0; node < 3; node++) {
            have(node, false, UnreadablePayloadException::refuse);
        }

        remind(1, 2);
        nodes.advance(60);

        assertThat(nodes.runs).extracting(run -> run.occurrence.attempt()).containsExactly(1, 1, 1, 2, 2, 2);
        assertThat(nodes.runs.subList(3, 6)).extracting(run -> run.node).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void remindersWaitForAThreadOfTheNodeThatIsNext() {
        have(0, false, THROWS);
        have(1, false, occurrence -> {
            nodes.work(Duration.ofSeconds(15));
            done.add(occurrence.job());
        });

        remind(30, 2);
        nodes.advance(65);

        assertThat(done).hasSize(30).doesNotHaveDuplicates();
    }

    @Test
    void tickThatKeepsFailingDelaysAFrequentJobForTenTicksAtMost() {
        nodes.at(0).jobs.schedule("job", Recurrence.every(Duration.ofSeconds(2)), nodes.recorded(0, occurrence -> {
            if (occurrence.id().equals(nodes.runs.get(0).occurrence.id())) {
                throw new IllegalStateException("bad input");
            }
            done.add(occurrence.id());
        }));
        nodes.until(() -> !nodes.runs.isEmpty());

        nodes.advance(20);

        assertThat(nodes.runs.get(9).occurrence.attempt()).isEqualTo(10);
        assertThat(done).isNotEmpty();
    }

    @Test
    void slowHandlersOfOneTopicLeaveThreadsToJobsAndOtherTopics() {
        nodes.at(0).jobs.schedule("job", Recurrence.every(Duration.ofSeconds(2)), nodes.recorded(0, occurrence -> {}));
        nodes.at(0).reminders.handle("topic", occurrence -> nodes.work(Duration.ofMinutes(1)));
        nodes.at(0).reminders.handle("other", occurrence -> done.add(occurrence.job()));
        remind(30, 1);
        nodes.advance(4);
        int ticks = nodes.runs.size();

        nodes.await(nodes.at(0).reminders.schedule("other", "soon", Reminder.in(Duration.ofSeconds(1))));
        nodes.advance(10);

        assertThat(done).containsExactly("soon");
        assertThat(nodes.runs.size() - ticks).isGreaterThanOrEqualTo(5);
    }

    @Test
    void attemptsOfAJobRotateAmongTheNodes() {
        for (int node = 0; node < 3; node++) {
            have(node, true, THROWS);
        }
        nodes.until(() -> nodes.runs.size() == 3);

        assertThat(nodes.runs).extracting(run -> run.node).containsExactlyInAnyOrder(0, 1, 2);
        assertThat(nodes.runs).extracting(run -> run.occurrence.attempt()).containsExactly(1, 2, 3);
        assertThat(nodes.lastRun().begun - nodes.runs.get(0).begun).isBetween(3_000L, 3_200L);
    }

    @Test
    void attemptIsNotLostWithTheNodeThatWasToMakeIt() {
        have(0, true, THROWS);
        nodes.advance(5);
        have(1, true, THROWS);
        nodes.until(() -> !nodes.runs.isEmpty());
        nodes.cluster.crash(node(1));
        nodes.advance(12);

        assertThat(nodes.runs).hasSizeGreaterThan(1).allMatch(run -> run.node == 0);
    }
}
