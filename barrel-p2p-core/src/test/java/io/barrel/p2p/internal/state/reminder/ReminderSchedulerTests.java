package io.barrel.p2p.internal.state.reminder;

import static io.barrel.p2p.internal.protocol.replica.StandaloneReplica.statePorts;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReviewQueue;
import io.barrel.p2p.internal.protocol.replica.StandaloneReplica;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.GroupScopes;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import io.barrel.p2p.internal.state.job.ScheduleNotice;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.ReminderCondition;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.internal.state.task.TaskNotice;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RemindersUnattended;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What one node does for reminders. */
class ReminderSchedulerTests {

    private static final long EPOCH = 1_800_000_000_000L;
    private static final NodeId SELF = NodeId.of("self@h");

    private final List<Object> outputs = new ArrayList<>();
    private long now;

    /** How often the wall-clock time was read in this step. Each review of a reminder does so, a few times at most. */
    private int reads;

    /** The greatest number of them in one step. */
    private int maxReads;

    private final StatePorts ports = statePorts(SELF, EPOCH << 16, this::wall, node -> null, new Random(1));
    private final ClaimReplica claims = new ClaimReplica(
            ClaimConfig.DEFAULT,
            WorkGate.Settings.OPEN,
            new GroupScopes(Scope.NONE, anyGroup -> true),
            ReplicaConfig.DEFAULT,
            ports,
            new RecordingEffects<>(output -> {}));
    private final ScheduleReplica replica = StandaloneReplica.schedules(2, ports, claims, outputs);

    private long wall() {
        reads++;
        return EPOCH + now;
    }

    private void handle(StateInput input) {
        claims.handle(new StateInput.WakeUp(), now);
        reads = 0;
        replica.handle(input, now);
        maxReads = Math.max(maxReads, reads);
    }

    private void submit(ReminderCommand command) {
        handle(new StateInput.Execute(command));
    }

    private void advance(Duration time) {
        now += time.toMillis();
        handle(new StateInput.WakeUp());
    }

    /** Handles a topic alone. */
    private void have(String topic) {
        submit(new ReminderCommand.Handle(topic, HandlerOptions.DEFAULT));
        for (int seat = 0; seat < ReminderTopic.SEATS; seat++) {
            handle(new StateInput.Notified(new SeatNotice.Granted("reminder:" + topic, seat, new Fence(1, SELF))));
        }
    }

    private void schedule(String topic, String name, Duration delay) {
        submit(new ReminderCommand.Set(topic, name, Reminder.in(delay).state(wall())));
    }

    private <N> List<N> notices(Class<N> type) {
        return outputs.stream()
                .filter(StateOutput.Notify.class::isInstance)
                .map(output -> ((StateOutput.Notify) output).notice())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private void end(TaskNotice.Run run, RunResult result) {
        outputs.clear();
        submit(new ReminderCommand.Ended(
                run.topic(),
                run.name(),
                run.occurrence().scheduledFor(),
                run.occurrence().attempt(),
                result));
    }

    @Test
    void countsAgreeWithTheEntriesWhileTheyChangeAndTheClockIsSet() {
        Random random = new Random(7);
        have("t");
        List<TaskNotice.Run> begun = new ArrayList<>();
        Set<ReminderCondition> seen = EnumSet.noneOf(ReminderCondition.class);
        for (int step = 0; step < 3_000; step++) {
            String name = "r" + random.nextInt(40);
            outputs.clear();
            switch (random.nextInt(8)) {
                case 0 -> submit(new ReminderCommand.Cancel("t", name));
                case 1, 2 -> advance(Duration.ofSeconds(random.nextInt(20)));
                case 3, 4 ->
                    submit(new ReminderCommand.Set(
                            "t",
                            name,
                            Reminder.in(Duration.ofSeconds(random.nextInt(30)))
                                    .attempts(1)
                                    .state(wall())));
                default -> {
                    if (!begun.isEmpty()) {
                        end(begun.remove(0), random.nextBoolean() ? RunResult.DONE : RunResult.failed("no"));
                    }
                }
            }
            begun.addAll(notices(TaskNotice.Run.class));
            long time = wall() + random.nextInt(200_000) - 100_000;
            List<JobState> states = replica.reminders().topic("t").values().stream()
                    .map(ScheduleEntry::state)
                    .toList();

            ReminderCounts.Snapshot counts = replica.reminders().counts("t", time);

            for (ReminderCondition condition : ReminderCondition.values()) {
                assertThat(counts.count(condition))
                        .isEqualTo(states.stream()
                                .filter(state -> ReminderCondition.of(state, time) == condition)
                                .count());
                if (counts.count(condition) > 0) {
                    seen.add(condition);
                }
            }
            assertThat(counts.next())
                    .isEqualTo(states.stream()
                            .mapToLong(JobState::next)
                            .filter(next -> next != 0)
                            .min()
                            .orElse(0));
            assertThat(counts.overrunning())
                    .isEqualTo(states.stream()
                            .filter(state -> state.isOverrunning(time))
                            .count());
        }
        assertThat(seen).containsOnly(ReminderCondition.values());
    }

    @Test
    void busyTopicLeavesThreadsToOthers() {
        have("busy");
        have("calm");
        for (int i = 0; i < 10; i++) {
            schedule("busy", "b" + i, Duration.ofSeconds(1));
        }
        advance(Duration.ofSeconds(1));
        List<TaskNotice.Run> first = notices(TaskNotice.Run.class);
        assertThat(first).hasSize(2).allMatch(run -> run.topic().equals("busy"));
        schedule("calm", "c", Duration.ZERO);
        end(first.get(0), RunResult.DONE);
        assertThat(notices(TaskNotice.Run.class))
                .extracting(TaskNotice.Run::topic)
                .containsExactly("calm");
    }

    @Test
    void remindersThatCannotBeReadLeaveTheThreadsToOthers() {
        have("t");
        for (String name : List.of("a", "b")) {
            submit(new ReminderCommand.Set(
                    "t", name, Reminder.every(Duration.ofSeconds(1)).state(wall())));
        }
        schedule("t", "c", Duration.ofSeconds(1));
        advance(Duration.ofSeconds(1));
        assertThat(notices(TaskNotice.Run.class)).isEmpty();
        notices(ReminderPlanRequest.class)
                .forEach(request ->
                        submit(new ReminderCommand.Planned(request.topic(), request.name(), request.after(), null)));
        assertThat(notices(TaskNotice.Run.class))
                .extracting(TaskNotice.Run::name)
                .containsExactly("c");
    }

    @Test
    void retiringNodeInterruptsHandlersAndRequeuesTheirReminders() {
        have("t");
        schedule("t", "a", Duration.ofSeconds(1));
        advance(Duration.ofSeconds(1));
        assertThat(notices(TaskNotice.Run.class)).hasSize(1);
        handle(new StateInput.Execute(new ScheduleCommand.Retire()));
        assertThat(outputs).contains(new StateOutput.SubmitCommand(new ClaimCommand.Quit("reminder:t")));
        assertThat(notices(ScheduleNotice.Retired.class)).isEmpty();
        advance(Duration.ofSeconds(15));
        assertThat(notices(TaskNotice.Intervene.class)).hasSize(1);
        advance(Duration.ofSeconds(2));
        assertThat(notices(ScheduleNotice.Retired.class)).hasSize(1);
        assertThat(replica.reminders().get("t", "a")).isNotNull().matches(JobState::isAwaitingRetry);
    }

    @Test
    void retiringNodeTakesNoOtherTopic() {
        handle(new StateInput.Execute(new ScheduleCommand.Retire()));
        submit(new ReminderCommand.Handle("t", HandlerOptions.DEFAULT));
        assertThat(outputs).noneMatch(StateOutput.SubmitCommand.class::isInstance);
    }

    @Test
    void runEndsHereThoughItsSeatHasMoved() {
        have("t");
        schedule("t", "a", Duration.ofSeconds(1));
        advance(Duration.ofSeconds(1));
        TaskNotice.Run run = notices(TaskNotice.Run.class).get(0);
        int seat = ReminderTopic.seat("a");
        handle(new StateInput.Notified(new SeatNotice.Lost("reminder:t", seat, new Fence(1, SELF), LossReason.MOVED)));
        assertThat(notices(TaskNotice.Intervene.class)).isEmpty();
        end(run, RunResult.DONE);
        assertThat(replica.reminders().get("t", "a")).isNotNull().matches(JobState::isFinished);
    }

    @Test
    void topicThatQuitsForgetsItsWaitingReminders() {
        have("t");
        for (String name : List.of("a", "b", "c", "d")) {
            schedule("t", name, Duration.ofSeconds(1));
        }
        advance(Duration.ofSeconds(1));
        List<TaskNotice.Run> runs = notices(TaskNotice.Run.class);
        submit(new ReminderCommand.Quit("t"));
        runs.forEach(run -> end(run, RunResult.DONE));

        assertThat(runs).hasSize(2);
        assertThat(replica)
                .extracting("reminders.topics.t.taskRunner.admitted", InstanceOfAssertFactories.SET)
                .isEmpty();
    }

    @Test
    void topicsThatWaitForAThreadTakeTurns() {
        List<String> topics = List.of("a", "b", "c", "d", "e");
        for (String topic : topics) {
            have(topic);
            for (int i = 0; i < 4; i++) {
                schedule(topic, "r" + i, Duration.ofSeconds(1));
            }
        }
        advance(Duration.ofSeconds(1));
        Deque<TaskNotice.Run> running = new ArrayDeque<>(notices(TaskNotice.Run.class));
        List<String> served = new ArrayList<>();
        while (!running.isEmpty()) {
            served.add(running.element().topic());
            end(running.remove(), RunResult.DONE);
            running.addAll(notices(TaskNotice.Run.class));
        }

        assertThat(served).hasSize(20);
        assertThat(served.subList(5, 10)).containsExactlyInAnyOrderElementsOf(topics);
    }

    @Test
    void backlogOfOneTopicDoesNotHoldUpTheNext() {
        have("a");
        have("z");
        for (int i = 0; i < 10 * ReviewQueue.BATCH; i++) {
            schedule("a", "r" + i, Duration.ofSeconds(10));
        }
        schedule("z", "r", Duration.ofSeconds(10));
        finish();

        advance(Duration.ofSeconds(10));
        advance(Duration.ofMillis(1));
        end(notices(TaskNotice.Run.class).get(0), RunResult.DONE);

        assertThat(notices(TaskNotice.Run.class))
                .extracting(TaskNotice.Run::topic)
                .containsExactly("z");
    }

    @Test
    void payloadIsKeptUntilTheReminderIsOver() {
        have("t");
        Reminder reminder =
                Reminder.in(Duration.ofSeconds(1)).payload(new byte[1000]).attempts(1);
        for (String name : List.of("a", "b")) {
            submit(new ReminderCommand.Set("t", name, reminder.state(wall())));
        }
        advance(Duration.ofSeconds(1));
        List<TaskNotice.Run> runs = notices(TaskNotice.Run.class);
        assertThat(runs).hasSize(2).allMatch(run -> run.definition().payload().size() == 1000);
        end(runs.get(0), RunResult.DONE);
        end(runs.get(1), new RunResult(RunResult.Kind.FAILED, "no luck"));
        assertThat(payload("a")).isZero();
        assertThat(payload("b")).as("comes again on demand").isEqualTo(1000);
    }

    private int payload(String name) {
        JobState state = Objects.requireNonNull(replica.reminders().get("t", name), "a state");
        return state.definition().payload().size();
    }

    @Test
    void finishedReminderExpiresAfterTenMinutes() {
        have("t");
        schedule("t", "a", Duration.ofSeconds(1));
        advance(Duration.ofSeconds(1));
        end(notices(TaskNotice.Run.class).get(0), RunResult.DONE);
        now += Duration.ofMinutes(9).toMillis();
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.reminders().get("t", "a")).isNotNull();
        now += Duration.ofMinutes(2).toMillis();
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.reminders().get("t", "a")).isNull();
    }

    @Test
    void topicThatNobodyHandlesIsReportedOnceWhileItHasPendingReminders() {
        schedule("t", "a", Duration.ofDays(1));
        schedule("cancelled", "b", Duration.ofDays(1));
        submit(new ReminderCommand.Cancel("cancelled", "b"));
        outputs.clear();
        for (int i = 0; i < 5; i++) {
            advance(Duration.ofMinutes(1));
        }
        assertThat(outputs)
                .filteredOn(StateOutput.Emit.class::isInstance)
                .containsExactly(new StateOutput.Emit(new RemindersUnattended("t")));
    }

    /** Goes on until nothing is left to be done at once. */
    private void finish() {
        do {
            outputs.clear();
            handle(new StateInput.WakeUp());
        } while (outputs.contains(new StateOutput.ScheduleWakeUp(ReviewQueue.YIELD_MILLIS)));
    }

    @Test
    void manyRemindersAreReviewedInSmallSteps() {
        int portion = ReviewQueue.BATCH;
        JobState midnight = Reminder.in(Duration.ofDays(1)).state(wall());
        for (int i = 0; i < 20 * portion; i++) {
            submit(new ReminderCommand.Set("t", "r" + i, midnight));
            outputs.clear();
        }
        assertThat(maxReads).isLessThan(20);
        have("t");
        finish();
        assertThat(maxReads).as("with a new handler").isBetween(portion, 5 * portion);
        advance(Duration.ofDays(1));
        finish();
        advance(Duration.ofSeconds(1));
        finish();
        assertThat(replica.reminders().topics().stream()
                        .flatMap(topic -> replica.reminders().topic(topic).values().stream())
                        .map(ScheduleEntry::state)
                        .filter(state -> state != null && state.runner() != null))
                .as("as many as there are threads")
                .hasSize(2);
        assertThat(maxReads).as("when all are due").isLessThan(5 * portion);
        submit(new ReminderCommand.Quit("t"));
        finish();
        assertThat(maxReads).as("without a handler").isLessThan(5 * portion);
    }

    @Test
    @Tag("long")
    void topicsAreBounded() {
        JobState state = Reminder.in(Duration.ofDays(1)).state(wall());
        for (int i = 0; i < Reminders.MAX_TOPICS; i++) {
            submit(new ReminderCommand.Set("t" + i, "r", state));
        }
        assertThat(lastResult()).isEqualTo(CommandResult.DONE);
        submit(new ReminderCommand.Set("one-more", "r", state));
        assertThat(lastResult().detail()).contains("belongs in the name");
    }

    @Test
    @Tag("long")
    void remindersAreBounded() {
        JobState state = Reminder.in(Duration.ofDays(1)).state(wall());
        for (int i = 0; i < Reminders.MAX_REMINDERS; i++) {
            submit(new ReminderCommand.Set("t", "r" + i, state));
            outputs.clear();
        }
        submit(new ReminderCommand.Set("t", "one-more", state));
        assertThat(lastResult().outcome()).isEqualTo(CommandResult.Outcome.FULL);
        outputs.clear();
        submit(new ReminderCommand.Set("t", "r1", state));
        assertThat(lastResult()).isEqualTo(CommandResult.DONE);
        outputs.clear();
        submit(new ReminderCommand.Cancel("t", "r1"));
        submit(new ReminderCommand.Set("t", "one-more", state));
        assertThat(lastResult()).isEqualTo(CommandResult.DONE);
    }

    private CommandResult lastResult() {
        return outputs.stream()
                .filter(StateOutput.CommandCompleted.class::isInstance)
                .map(output -> ((StateOutput.CommandCompleted) output).result())
                .reduce((one, other) -> other)
                .orElseThrow();
    }
}
