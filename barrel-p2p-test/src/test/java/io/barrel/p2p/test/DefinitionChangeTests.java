package io.barrel.p2p.test;

import static io.barrel.p2p.test.NodeSelector.all;
import static io.barrel.p2p.test.NodeSelector.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.test.BlockingJobNodes.Run;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of ticks when a job or a reminder is defined again. */
class DefinitionChangeTests {

    private static final Reminder EACH_MINUTE = Reminder.every(Duration.ofMinutes(1));

    @AutoClose
    private final BlockingJobNodes nodes = new BlockingJobNodes(2);

    private void have(int node, long seconds, Missed missed, Duration takes) {
        nodes.at(node)
                .jobs
                .schedule(
                        "job",
                        Recurrence.every(Duration.ofSeconds(seconds)),
                        JobOptions.builder().missed(missed).build(),
                        nodes.recorded(node, occurrence -> nodes.work(takes)));
    }

    @ParameterizedTest
    @EnumSource(Missed.class)
    void ticksOfTheFormerRecurrenceRunOrAreCountedAfterAStopAndAnUpdate(Missed missed) {
        have(0, 2, missed, Duration.ZERO);
        nodes.advance(10);
        nodes.stop(0);
        long last = nodes.lastRun().tick();
        nodes.runs.clear();
        nodes.advance(40);

        long changed = nodes.wall(1);
        have(1, 3_600, missed, Duration.ZERO);
        nodes.advance(10);

        assertThat(nodes.runs).isNotEmpty().allMatch(run -> run.tick() <= changed + 1);
        assertThat(nodes.runs.size() + nodes.at(1).job().missed()).isEqualTo((changed + 1 - last) / 2_000);
    }

    @Test
    void ticksDuringARunThatOutlastsTheUpdateAreCounted() {
        have(0, 2, Missed.ONCE, Duration.ofSeconds(30));
        nodes.until(() -> !nodes.runs.isEmpty());
        nodes.advance(21);

        have(1, 3_600, Missed.ONCE, Duration.ZERO);
        nodes.advance(15);

        assertThat(nodes.runs).hasSize(2);
        assertThat(nodes.lastRun().tick() - nodes.runs.get(0).tick()).isEqualTo(20_000);
        assertThat(nodes.lastRun().occurrence.missed()).isEqualTo(9);
    }

    @Test
    void newRecurrenceDoesNotReachBack() {
        have(0, 3_600, Missed.ALL, Duration.ZERO);
        nodes.advance(30);
        long changed = nodes.wall(1);

        have(1, 2, Missed.ALL, Duration.ZERO);
        nodes.advance(10);

        assertThat(nodes.runs).hasSizeBetween(4, 5).allMatch(run -> run.tick() > changed);
    }

    @Test
    void formerDefinitionIsBackWithinSecondsOfARollback() {
        have(0, 2, Missed.ONCE, Duration.ZERO);
        nodes.advance(10);
        have(1, 1, Missed.ONCE, Duration.ZERO);
        nodes.advance(12);
        nodes.stop(1);
        Run last = nodes.lastRun();
        nodes.runs.clear();

        nodes.until(() -> !nodes.runs.isEmpty());

        Run next = nodes.lastRun();
        assertThat(next.begun - last.begun).isLessThan(6_000);
        assertThat(next.tick() - 2_000L * next.occurrence.missed())
                .as("the first tick that ran or was counted")
                .isBetween(last.tick() + 1, last.tick() + 2_000);
    }

    @ParameterizedTest
    @EnumSource(Missed.class)
    void releaseThatDiesBeforeItsFirstTickTakesNoTickAlong(Missed missed) {
        have(0, 2, missed, Duration.ZERO);
        nodes.advance(10);
        have(1, 86_400, missed, Duration.ZERO);
        nodes.advance(12);
        nodes.cluster.crash(node(1));
        nodes.advance(30);

        assertThat(nodes.runs).extracting(Run::tick).doesNotHaveDuplicates();
        assertThat(nodes.runs.size() + nodes.at(0).job().missed())
                .isGreaterThan(20)
                .isEqualTo((nodes.lastRun().tick() - nodes.runs.get(0).tick()) / 2_000 + 1);
    }

    private void handle(int node) {
        nodes.at(node).reminders.handle("topic", nodes.recorded(node, occurrence -> {}));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reminderThatIsScheduledAtEachStartFiresForATimeThatItMissed(boolean synchronizedFirst) {
        handle(0);
        nodes.await(nodes.at(0).reminders.schedule("topic", "r", EACH_MINUTE));
        nodes.until(() -> !nodes.runs.isEmpty());
        long first = nodes.lastRun().tick();
        nodes.advance(2);
        nodes.cluster.crash(all());
        nodes.advance(65);
        nodes.start(0);
        nodes.start(1);
        nodes.advance(synchronizedFirst ? 10 : 0);

        nodes.await(nodes.at(0).reminders.schedule("topic", "r", EACH_MINUTE));
        handle(0);
        nodes.advance(30);

        assertThat(nodes.runs).extracting(Run::tick).containsExactly(first, first + 60_000);
    }

    @Test
    void nodeThatHasNotReceivedAReminderDoesNotResetIt() {
        nodes.cluster.crash(node(1));
        nodes.await(nodes.at(0).reminders.schedule("topic", "r", EACH_MINUTE));
        long first =
                nodes.at(0).reminders.list("topic").get(0).next().orElseThrow().toEpochMilli();
        nodes.until(() -> nodes.wall(0) > first + 1_000);

        assertThat(nodes.start(1).reminders.list("topic")).isEmpty();
        nodes.await(nodes.at(1).reminders.schedule("topic", "r", EACH_MINUTE));
        handle(1);
        nodes.advance(30);

        assertThat(nodes.runs).extracting(Run::tick).containsExactly(first);
    }

    @Test
    void nodeWithAnOutdatedDiskDoesNotRepeatWhatFiredMeanwhile() {
        Reminder all = Reminder.every(Duration.ofSeconds(5)).missed(Missed.ALL);
        handle(0);
        nodes.await(nodes.at(0).reminders.schedule("topic", "r", all));
        nodes.advance(12);
        nodes.cluster.crash(node(1));
        nodes.advance(30);

        nodes.await(nodes.start(1).reminders.schedule("topic", "r", all));
        nodes.advance(30);

        List<Long> ticks = nodes.runs.stream().map(Run::tick).toList();
        assertThat(ticks).doesNotHaveDuplicates().isSorted();
        assertThat(ticks).hasSize((int) ((nodes.lastRun().tick() - ticks.get(0)) / 5_000 + 1));
    }

    @Test
    void nodeThatMissedACancellationDoesNotBringTheFormerTimesBack() {
        nodes.await(nodes.at(0).reminders.schedule("topic", "r", EACH_MINUTE));
        nodes.advance(2);
        nodes.cluster.crash(node(1));
        nodes.advance(35);
        long again = nodes.wall(0);
        nodes.await(nodes.at(0).reminders.cancel("topic", "r"));
        nodes.await(nodes.at(0).reminders.schedule("topic", "r", EACH_MINUTE));

        nodes.start(1);
        handle(0);
        nodes.until(() -> !nodes.runs.isEmpty());

        assertThat(nodes.lastRun().tick()).isGreaterThan(again);
    }

    @Test
    void reminderIsResetByACancellationOrAnotherRecurrence() {
        for (String name : List.of("cancelled", "changed")) {
            nodes.await(nodes.at(0).reminders.schedule("topic", name, EACH_MINUTE));
        }
        nodes.advance(70);
        long again = nodes.wall(0);

        nodes.await(nodes.at(0).reminders.cancel("topic", "cancelled"));
        nodes.await(nodes.at(0).reminders.schedule("topic", "cancelled", EACH_MINUTE));
        nodes.await(nodes.at(0).reminders.schedule("topic", "changed", Reminder.every(Duration.ofSeconds(30))));
        handle(1);
        nodes.advance(65);

        assertThat(nodes.runs).hasSizeGreaterThan(2).allMatch(run -> run.tick() > again);
    }
}
