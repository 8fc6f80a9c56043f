package io.barrel.p2p.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.ClaimCommand;
import io.barrel.p2p.claim.ClaimConfig;
import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.GroupScopes;
import io.barrel.p2p.claim.SeatNotice;
import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.machine.ProtocolOutput;
import io.barrel.p2p.machine.RecordingEffects;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.LoneNode;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** What one node does for reminders. */
class ReminderKeeperTests {

    private static final long EPOCH = 1_800_000_000_000L;
    private static final NodeId SELF = NodeId.of("self@h");

    private final List<ProtocolOutput> outputs = new ArrayList<>();
    private long now;

    /** How often the wall-clock time was read in this step. Each review of a reminder does so, a few times at most. */
    private int reads;

    /** The greatest number of them in one step. */
    private int mostReads;

    private final PartPorts ports = new PartPorts(
            SELF,
            EPOCH << 16,
            new HybridClock(this::wall, Duration.ofMinutes(1)),
            this::wall,
            () -> false,
            node -> null,
            new Random(1));
    private final ClaimReplica claims = new ClaimReplica(
            ClaimConfig.DEFAULT,
            GroupScopes.NONE,
            ReplicaConfig.DEFAULT,
            ports,
            (group, before, after) -> List.of(),
            new RecordingEffects<>(output -> {}));
    private final ScheduleReplica replica = LoneNode.started(new ScheduleReplica(
            ScheduleConfig.builder().threads(2).build(),
            ReplicaConfig.DEFAULT,
            ports,
            LoneNode.ports(ports),
            claims.view(),
            new RecordingEffects<>(outputs::add)));

    private long wall() {
        reads++;
        return EPOCH + now;
    }

    private void handle(PartInput input) {
        claims.handle(new PartInput.Woken(), now);
        reads = 0;
        replica.handle(input, now);
        mostReads = Math.max(mostReads, reads);
    }

    private void tell(ReminderCommand command) {
        handle(new PartInput.Told(command));
    }

    private void pass(Duration time) {
        now += time.toMillis();
        handle(new PartInput.Woken());
    }

    /** Handles a topic alone. */
    private void have(String topic) {
        tell(new ReminderCommand.Handle(topic, 0));
        for (int seat = 0; seat < ReminderTopic.SEATS; seat++) {
            handle(new PartInput.Notified(new SeatNotice.Granted("reminder:" + topic, seat, new Fence(1, SELF))));
        }
    }

    private void schedule(String topic, String name, Duration delay) {
        tell(new ReminderCommand.Set(topic, name, Reminder.in(delay).state(wall())));
    }

    private <N> List<N> notices(Class<N> type) {
        return outputs.stream()
                .filter(PartOutput.Notify.class::isInstance)
                .map(output -> ((PartOutput.Notify) output).notice())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private void end(TaskNotice.Run run, Result result) {
        outputs.clear();
        tell(new ReminderCommand.Ended(
                run.topic(), run.name(), run.turn().scheduledFor(), run.turn().attempt(), result));
    }

    @Test
    void busyTopicLeavesThreadsToOthers() {
        have("busy");
        have("calm");
        for (int i = 0; i < 10; i++) {
            schedule("busy", "b" + i, Duration.ofSeconds(1));
        }
        pass(Duration.ofSeconds(1));
        List<TaskNotice.Run> first = notices(TaskNotice.Run.class);
        assertThat(first).hasSize(2).allMatch(run -> run.topic().equals("busy"));
        schedule("calm", "c", Duration.ZERO);
        end(first.get(0), Result.DONE);
        assertThat(notices(TaskNotice.Run.class))
                .extracting(TaskNotice.Run::topic)
                .containsExactly("calm");
    }

    @Test
    void remindersThatCannotBeReadLeaveTheThreadsToOthers() {
        have("t");
        for (String name : List.of("a", "b")) {
            tell(new ReminderCommand.Set(
                    "t", name, Reminder.every(Duration.ofSeconds(1)).state(wall())));
        }
        schedule("t", "c", Duration.ofSeconds(1));
        pass(Duration.ofSeconds(1));
        assertThat(notices(TaskNotice.Run.class)).isEmpty();
        notices(ReminderPlanRequest.class)
                .forEach(asked -> tell(new ReminderCommand.Planned(asked.topic(), asked.name(), asked.after(), null)));
        assertThat(notices(TaskNotice.Run.class))
                .extracting(TaskNotice.Run::name)
                .containsExactly("c");
    }

    @Test
    void whoRetiresInterruptsHandlersAndPutsTheirRemindersBack() {
        have("t");
        schedule("t", "a", Duration.ofSeconds(1));
        pass(Duration.ofSeconds(1));
        assertThat(notices(TaskNotice.Run.class)).hasSize(1);
        handle(new PartInput.Told(new ScheduleCommand.Retire()));
        assertThat(outputs).contains(new PartOutput.Order(new ClaimCommand.Quit("reminder:t")));
        assertThat(notices(ScheduleNotice.Retired.class)).isEmpty();
        pass(Duration.ofSeconds(15));
        assertThat(notices(TaskNotice.Intervene.class)).hasSize(1);
        pass(Duration.ofSeconds(2));
        assertThat(notices(ScheduleNotice.Retired.class)).hasSize(1);
        assertThat(replica.reminders().get("t", "a")).isNotNull().matches(JobState::isToRunAgain);
    }

    @Test
    void whoRetiresTakesNoOtherTopic() {
        handle(new PartInput.Told(new ScheduleCommand.Retire()));
        tell(new ReminderCommand.Handle("t", 0));
        assertThat(outputs).noneMatch(PartOutput.Order.class::isInstance);
    }

    @Test
    void seatIsGivenAwayAtOnceThoughAHandlerIsAtWork() {
        have("t");
        schedule("t", "a", Duration.ofSeconds(1));
        pass(Duration.ofSeconds(1));
        TaskNotice.Run run = notices(TaskNotice.Run.class).get(0);
        int seat = ReminderTopic.seat("a");
        handle(new PartInput.Notified(new SeatNotice.Releasing("reminder:t", seat, new Fence(1, SELF))));
        assertThat(outputs)
                .contains(new PartOutput.Order(
                        new ClaimCommand.ReleasedAll("reminder:t", Map.of(seat, new Fence(1, SELF)))));
        end(run, Result.DONE);
        assertThat(replica.reminders().get("t", "a")).isNotNull().matches(JobState::isOver);
    }

    @Test
    void payloadIsKeptUntilTheReminderIsOver() {
        have("t");
        Reminder reminder =
                Reminder.in(Duration.ofSeconds(1)).payload(new byte[1000]).attempts(1);
        for (String name : List.of("a", "b")) {
            tell(new ReminderCommand.Set("t", name, reminder.state(wall())));
        }
        pass(Duration.ofSeconds(1));
        List<TaskNotice.Run> runs = notices(TaskNotice.Run.class);
        assertThat(runs).hasSize(2).allMatch(run -> run.declaration().payload().size() == 1000);
        end(runs.get(0), Result.DONE);
        end(runs.get(1), new Result(Result.Kind.FAILED, "no luck"));
        assertThat(payload("a")).isZero();
        assertThat(payload("b")).as("comes again on demand").isEqualTo(1000);
    }

    private int payload(String name) {
        JobState state = Objects.requireNonNull(replica.reminders().get("t", name), "a state");
        return state.declaration().payload().size();
    }

    @Test
    void oneThatIsOverIsForgottenAfterTenMinutes() {
        have("t");
        schedule("t", "a", Duration.ofSeconds(1));
        pass(Duration.ofSeconds(1));
        end(notices(TaskNotice.Run.class).get(0), Result.DONE);
        now += Duration.ofMinutes(9).toMillis();
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.reminders().get("t", "a")).isNotNull();
        now += Duration.ofMinutes(2).toMillis();
        handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        assertThat(replica.reminders().get("t", "a")).isNull();
    }

    @Test
    void topicThatNobodyHandlesIsReportedOnceWhileItHasRemindersToCome() {
        schedule("t", "a", Duration.ofDays(1));
        schedule("cancelled", "b", Duration.ofDays(1));
        tell(new ReminderCommand.Cancel("cancelled", "b"));
        outputs.clear();
        for (int i = 0; i < 5; i++) {
            pass(Duration.ofMinutes(1));
        }
        assertThat(outputs)
                .filteredOn(PartOutput.Emit.class::isInstance)
                .containsExactly(new PartOutput.Emit(new RemindersUnattended("t")));
    }

    /** Goes on until nothing is left to be done at once. */
    private void finish() {
        do {
            outputs.clear();
            handle(new PartInput.Woken());
        } while (outputs.contains(new PartOutput.Wake(0)));
    }

    @Test
    void manyRemindersAreReviewedInSmallSteps() {
        int portion = ReminderKeeper.MOST_AT_ONCE;
        JobState midnight = Reminder.in(Duration.ofDays(1)).state(wall());
        for (int i = 0; i < 20 * portion; i++) {
            tell(new ReminderCommand.Set("t", "r" + i, midnight));
            outputs.clear();
        }
        assertThat(mostReads).isLessThan(20);
        have("t");
        finish();
        assertThat(mostReads).as("with a new handler").isBetween(portion, 5 * portion);
        pass(Duration.ofDays(1));
        finish();
        pass(Duration.ofSeconds(1));
        finish();
        assertThat(replica.reminders().states().filter(state -> state.runner() != null))
                .as("as many as there are threads")
                .hasSize(2);
        assertThat(mostReads).as("when all are due").isLessThan(5 * portion);
        tell(new ReminderCommand.Quit("t"));
        finish();
        assertThat(mostReads).as("without a handler").isLessThan(5 * portion);
    }

    @Test
    void topicsAreBounded() {
        JobState state = Reminder.in(Duration.ofDays(1)).state(wall());
        for (int i = 0; i < Reminders.MAX_TOPICS; i++) {
            tell(new ReminderCommand.Set("t" + i, "r", state));
        }
        assertThat(answer()).isEqualTo(Answer.DONE);
        tell(new ReminderCommand.Set("one-more", "r", state));
        assertThat(answer().detail()).contains("belongs in the name");
    }

    @Test
    void noMoreAreTakenThanTheBound() {
        JobState state = Reminder.in(Duration.ofDays(1)).state(wall());
        for (int i = 0; i < Reminders.MAX_REMINDERS; i++) {
            tell(new ReminderCommand.Set("t", "r" + i, state));
            outputs.clear();
        }
        tell(new ReminderCommand.Set("t", "one-more", state));
        assertThat(answer().outcome()).isEqualTo(Answer.Outcome.FULL);
        outputs.clear();
        tell(new ReminderCommand.Set("t", "r1", state));
        assertThat(answer()).isEqualTo(Answer.DONE);
        outputs.clear();
        tell(new ReminderCommand.Cancel("t", "r1"));
        tell(new ReminderCommand.Set("t", "one-more", state));
        assertThat(answer()).isEqualTo(Answer.DONE);
    }

    private Answer answer() {
        return outputs.stream()
                .filter(PartOutput.Answered.class::isInstance)
                .map(output -> ((PartOutput.Answered) output).answer())
                .reduce((one, other) -> other)
                .orElseThrow();
    }
}
