package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.replica.CapacityLimit;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReviewQueue;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.LocalRuns;
import io.barrel.p2p.internal.state.task.Redefinition;
import io.barrel.p2p.internal.state.task.RunQuotas;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.internal.state.task.ScheduleEntryTable;
import io.barrel.p2p.internal.state.task.TaskRunner;
import io.barrel.p2p.internal.state.task.UnattendedDetector;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.ReminderFailed;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RemindersUnattended;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Schedules all reminders, by topic. On the loop, except for {@link #view} and {@link #prepare}. */
public final class ReminderScheduler {

    private final StatePorts ports;
    private final long maxSkewMillis;
    private final BooleanSupplier isSynchronized;
    private final ClaimView claims;
    private final RunQuotas quotas;
    private final Consumer<ReplicaEntry> writes;
    private final Consumer<StateOutput> outputs;
    private final Map<String, ReminderTopic> topics = new TreeMap<>();
    private final TopicAgenda agenda = new TopicAgenda();
    private final WaitingTopics waiting;

    /** The topics that count against the limit. */
    private final Set<String> inUse = new HashSet<>();

    private final ReminderView view = new ReminderView();
    private final UnattendedDetector unattendedDetector;
    private final long startedWall;
    private long startedAt = -1;
    private long now;

    /** How many reminders are pending or have failed. */
    private int pending;

    private boolean retiring;
    private boolean suspended;

    /** The topics for which this node has a handler, and its options. */
    private final Map<String, HandlerOptions> handled = new TreeMap<>();

    /** Progress that a new revision has replaced, to be put back at the next review. */
    private final List<Restored> restored = new ArrayList<>();

    private record Restored(ScheduleEntry entry, JobState state) {}

    public ReminderScheduler(
            StatePorts ports,
            long maxSkewMillis,
            BooleanSupplier isSynchronized,
            ClaimView claims,
            RunQuotas quotas,
            Consumer<ReplicaEntry> writes,
            Consumer<StateOutput> outputs) {
        this.ports = ports;
        this.maxSkewMillis = maxSkewMillis;
        this.isSynchronized = isSynchronized;
        this.claims = claims;
        this.quotas = quotas;
        this.waiting = new WaitingTopics(quotas);
        this.writes = writes;
        this.outputs = outputs;
        this.unattendedDetector = new UnattendedDetector(claims, ReminderTopic.NAMES);
        this.startedWall = ports.wallMillis().getAsLong();
    }

    /** An input begins, at that monotonic time in milliseconds. */
    public void onInput(StateInput input, long when) {
        now = when;
        if (startedAt < 0) {
            startedAt = when;
        }
        agenda.onInput(input instanceof StateInput.WakeUp, when);
    }

    /** The reminders as seen by other threads. */
    public ReminderView view() {
        return view;
    }

    /** The entry that gives a reminder that state as of that time. Writes nothing. */
    public ReplicaEntry prepare(String topic, String name, JobState state, Instant time) {
        long retention = ReminderTopic.retentionMillis(state);
        long forgottenFrom = retention == 0 ? 0 : time.toEpochMilli() + retention;
        return ScheduleCodec.encode(
                new ScheduleEntry(
                        topic, name, ports.clock().at(time), 0, ports.self(), forgottenFrom, ByteString.EMPTY, state),
                state);
    }

    /** The runners of the topics that hold a thread. */
    public List<TaskRunner> busyRunners() {
        List<TaskRunner> busy = new ArrayList<>();
        for (String name : quotas.threadHolders()) {
            ReminderTopic topic = topics.get(name);
            if (topic != null) {
                topic.setNow(now);
                busy.add(topic.taskRunner());
            }
        }
        return busy;
    }

    /** The earliest {@link TaskRunner#heldUpSince} of all topics. */
    public long heldUpSince() {
        return waiting.heldUpSince();
    }

    /** The topic of that name, for an input that may change it. The next review visits it. */
    private ReminderTopic topic(String name) {
        return touch(topics.computeIfAbsent(name, this::newTopic));
    }

    private ReminderTopic touch(ReminderTopic topic) {
        topic.setNow(now);
        agenda.onChanged(topic.name());
        return topic;
    }

    private void changeAll(Consumer<ReminderTopic> change) {
        topics.values().forEach(topic -> change.accept(touch(topic)));
    }

    private ReminderTopic newTopic(String name) {
        ScheduleEntryTable entries = new ScheduleEntryTable(
                name, ports, maxSkewMillis, isSynchronized, ReminderTopic::retentionMillis, writes);
        ReminderTopic topic = new ReminderTopic(
                name,
                ports,
                maxSkewMillis,
                entries,
                claims,
                new LocalRuns(name, quotas),
                new ReminderBacklog(startedAt, startedWall),
                inUse,
                outputs);
        view.put(name, entries.all(), topic.counts());
        return topic;
    }

    /** Applies the latest entry of a reminder. */
    public void onEntry(ScheduleEntry entry) {
        ReminderTopic topic = topic(entry.topic());
        JobState before = topic.entries().update(entry);
        JobState state = entry.state();
        pending += pendingCount(state) - pendingCount(before);
        topic.onStateReplaced(entry.name(), before, state);
        // Progress is restored even if this node wrote the entry, which it may have prepared before the progress.
        if (before != null && state != null && entry.step() == 0) {
            JobState further = Redefinition.restoredReminder(before, state);
            if (further != null) {
                restored.add(new Restored(entry, further));
            }
        }
        JobRun ended = state == null
                ? null
                : state.endedSince(before, ports.wallMillis().getAsLong());
        if (ended != null) {
            view.addRun(entry.topic(), ended.named(entry.name()), before != null);
        }
        JobRun failure = state == null ? null : state.abandonedSince(before);
        if (failure != null) {
            emit(new ReminderFailed(
                    entry.topic(),
                    entry.name(),
                    failure.scheduledFor(),
                    failure.node(),
                    failure.attempt(),
                    failure.error().orElse("")));
        }
    }

    /** 1 for a reminder that is pending or has failed, otherwise 0. */
    public static int pendingCount(@Nullable JobState state) {
        return state == null || ReminderTopic.retentionMillis(state) != 0 ? 0 : 1;
    }

    private void emit(NodeEvent event) {
        outputs.accept(new StateOutput.Emit(event));
    }

    /** An entry is archived, or set aside. */
    public void onEntryRemoved(ScheduleEntry entry) {
        ReminderTopic topic = topic(entry.topic());
        JobState before = topic.entries().state(entry.name());
        pending -= pendingCount(before);
        topic.entries().remove(entry.name());
        topic.onStateReplaced(entry.name(), before, null);
    }

    public void onMemberChanged() {
        changeAll(ReminderTopic::onMemberChanged);
    }

    /** This node has taken a new incarnation, perhaps because its clock was ahead and is right now. */
    public void onNewIncarnation(long incarnation, boolean setBack) {
        for (ReminderTopic topic : topics.values()) {
            touch(topic);
            if (setBack) {
                // Other nodes have refused the entries from the future.
                for (ScheduleEntry entry : topic.entries().futureDatedEntries()) {
                    JobState state = entry.state();
                    if (state != null) {
                        topic.entries().declare(entry.name(), state);
                    }
                }
            }
            topic.taskRunner().onNewIncarnation(incarnation);
        }
    }

    /** This node got or lost a seat of a topic. */
    public void onSeatNotice(SeatNotice notice) {
        ReminderTopic topic = topics.get(ReminderTopic.NAMES.name(notice.group()));
        if (topic != null) {
            touch(topic).onSeatNotice(notice);
        }
    }

    /** The run limit has begun or ceased to apply to a topic, or its resource was lost or regained. */
    public void onLimitChanged(String name) {
        ReminderTopic topic = topics.get(name);
        if (topic != null) {
            touch(topic).taskRunner().onLimitChanged();
        }
    }

    /** This node got or lost the lease of a topic. */
    public void onLeased(String name, boolean held) {
        topic(name).onLeased(held);
    }

    /** The wall clock was set. */
    public void onWallClockChanged() {
        changeAll(ReminderTopic::onWallClockChanged);
    }

    /** Begins no more runs, and leaves the reminders to other nodes. */
    public void retire() {
        retiring = true;
        changeAll(ReminderTopic::quit);
    }

    /** Leaves the reminders to other nodes while this one cannot hold them all. */
    public void suspend(boolean isSuspended) {
        suspended = isSuspended;
        if (suspended) {
            changeAll(ReminderTopic::quit);
        } else if (!retiring) {
            handled.forEach((name, options) -> topic(name).handle(options));
        }
    }

    /** Whether a topic would exceed the limit. Topics that have only removals do not count. */
    private boolean exceedsTopicLimit(String name) {
        return inUse.size() >= Reminders.MAX_TOPICS && !inUse.contains(name);
    }

    /** Whether the numbers of topics and reminders allow a reminder to be set; if not, the answer says why. */
    CommandResult checkCapacity(String topic, String name) {
        if (exceedsTopicLimit(topic)) {
            return CommandResult.full(
                    "the cluster has " + Reminders.MAX_TOPICS
                            + " topics, which is the maximum; what differs from reminder to reminder belongs in the name",
                    new CapacityLimit(
                            "topics", "Cancel the reminders of unused topics.", () -> exceedsTopicLimit(topic)));
        }
        if (pending >= Reminders.MAX_REMINDERS && pendingCount(view.get(topic, name)) == 0) {
            return CommandResult.full(
                    "the cluster has " + Reminders.MAX_REMINDERS + " reminders, which is the maximum",
                    new CapacityLimit("reminders", "Cancel reminders.", () -> pending >= Reminders.MAX_REMINDERS));
        }
        return CommandResult.DONE;
    }

    public CommandResult apply(ReminderCommand command) {
        CommandResult capacity = command instanceof ReminderCommand.Set set
                ? checkCapacity(set.topic(), set.name())
                : CommandResult.DONE;
        if (capacity.outcome() != CommandResult.Outcome.DONE) {
            return capacity;
        }
        ReminderTopic topic = topic(command.topic());
        if (command instanceof ReminderCommand.Handle handle) {
            handled.put(command.topic(), handle.options());
            if (!retiring && !suspended) {
                topic.handle(handle.options());
            }
        } else if (command instanceof ReminderCommand.Quit) {
            handled.remove(command.topic());
            topic.quit();
        } else if (command instanceof ReminderCommand.Set set) {
            topic.entries()
                    .declare(
                            set.name(),
                            Redefinition.scheduled(
                                    view.get(set.topic(), set.name()), set.state(), isSynchronized.getAsBoolean()));
        } else if (command instanceof ReminderCommand.Interrupt interrupt) {
            return topic.entries().requestInterrupt(interrupt.name());
        } else if (command instanceof ReminderCommand.Cancel cancel) {
            return cancel(topic.entries(), cancel);
        } else if (command instanceof ReminderCommand.FireNow fireNow) {
            JobState state = topic.entries().state(fireNow.name());
            return change(
                    topic,
                    fireNow.name(),
                    state == null ? null : state.firedNow(ports.wallMillis().getAsLong()));
        } else if (command instanceof ReminderCommand.Planned planned) {
            topic.onPlanned(planned.name(), planned.after(), planned.plan());
        } else if (command instanceof ReminderCommand.Ended ended) {
            topic.onRunEnded(ended.name(), ended.scheduledFor(), ended.attempt(), ended.result());
        } else {
            throw new UnhandledCaseException(command);
        }
        return CommandResult.DONE;
    }

    private static CommandResult cancel(ScheduleEntryTable entries, ReminderCommand.Cancel cancel) {
        ScheduleEntry held = entries.entry(cancel.name());
        boolean known = held != null
                && pendingCount(held.state()) != 0
                && (cancel.revision() == 0 || held.revision() < cancel.revision());
        entries.cancel(cancel.name(), cancel.revision());
        return known ? CommandResult.DONE : ReminderCommand.Cancel.UNKNOWN;
    }

    private static CommandResult change(ReminderTopic topic, String name, @Nullable JobState state) {
        ScheduleEntry held = topic.entries().entry(name);
        if (state == null || held == null || pendingCount(held.state()) == 0) {
            return CommandResult.refused("no such reminder is scheduled, or its handler is running");
        }
        topic.entries().declare(name, state);
        return CommandResult.DONE;
    }

    /** Reviews the reminders that have changed or are due. Then it starts those that have waited for a thread. */
    public void review() {
        for (Restored reminder : List.copyOf(restored)) {
            ScheduleEntryTable entries = topic(reminder.entry().topic()).entries();
            if (reminder.entry().equals(entries.entry(reminder.entry().name()))) {
                entries.update(reminder.entry().name(), reminder.state());
            }
        }
        restored.clear();
        if (retiring) {
            // The results of the last runs must be written before the node leaves.
            agenda.liftLimit();
        }
        agenda.advance(now, ports.wallMillis().getAsLong());
        for (String name = agenda.next(); name != null; name = agenda.next()) {
            review(topic(name));
        }
        for (ReminderTopic topic : waiting.resumable()) {
            if (topic.taskRunner().canResume()) {
                if (touch(topic).resume()) {
                    waiting.onServed(topic);
                }
                review(topic);
            }
        }
        view.setBelowLimits(pending < Reminders.MAX_REMINDERS && topics.size() < Reminders.MAX_TOPICS);
        if (now >= unattendedDetector.nextCheckAt()) {
            Set<String> awaited = new HashSet<>();
            topics.forEach((name, topic) -> {
                if (topic.counts().hasUnfinished()) {
                    awaited.add(name);
                }
            });
            unattendedDetector
                    .check(awaited, topic -> false, now)
                    .forEach(topic -> emit(new RemindersUnattended(topic)));
        }
    }

    private void review(ReminderTopic topic) {
        agenda.onReviewed(topic, topic.review(agenda.budget()));
        waiting.update(topic);
        if (topic.isIdle()) {
            topics.remove(topic.name());
            view.remove(topic.name());
            agenda.remove(topic.name());
        }
    }

    /** When {@link #review} is to be called next, by the monotonic clock; {@link Long#MAX_VALUE} if nothing waits. */
    public long nextReviewAt() {
        long next = agenda.nextReviewAt(now, ports.wallMillis().getAsLong());
        if (!waiting.resumable().isEmpty()) {
            next = Math.min(next, now + (agenda.budget() > 0 ? 0 : ReviewQueue.YIELD_MILLIS));
        }
        return topics.isEmpty() ? next : Math.min(next, unattendedDetector.nextCheckAt());
    }
}
