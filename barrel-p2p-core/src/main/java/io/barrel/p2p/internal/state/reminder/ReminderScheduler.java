package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.replica.CapacityLimit;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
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
import java.util.Comparator;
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

    /**
     * The maximum number of reminders reviewed in one step, which takes a millisecond or two, so that the loop can do
     * other work in between.
     */
    static final int MAX_REVIEWS_PER_STEP = 250;

    private final StatePorts ports;
    private final long maxSkewMillis;
    private final BooleanSupplier isSynchronized;
    private final ClaimView claims;
    private final RunQuotas quotas;
    private final Consumer<ReplicaEntry> writes;
    private final Consumer<StateOutput> outputs;
    private final Map<String, ReminderTopic> topics = new TreeMap<>();
    private final ReminderView view = new ReminderView();
    private final UnattendedDetector unattendedDetector;
    private final long startedWall;
    private long startedAt = -1;
    private long now;
    private String lastServed = "";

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
        this.writes = writes;
        this.outputs = outputs;
        this.unattendedDetector = new UnattendedDetector(claims, ReminderTopic.NAMES);
        this.startedWall = ports.wallMillis().getAsLong();
    }

    /** Sets the monotonic time of the current input, in milliseconds. */
    public void setNow(long when) {
        now = when;
        if (startedAt < 0) {
            startedAt = when;
        }
        topics.values().forEach(topic -> topic.setNow(when));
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

    /** Runs the reminders of each topic. */
    public List<TaskRunner> taskRunners() {
        return topics.values().stream().map(ReminderTopic::taskRunner).toList();
    }

    private ReminderTopic topic(String name) {
        return topics.computeIfAbsent(name, key -> {
            ScheduleEntryTable entries = new ScheduleEntryTable(
                    name, ports, maxSkewMillis, isSynchronized, ReminderTopic::retentionMillis, writes);
            view.put(name, entries.all());
            ReminderTopic topic = new ReminderTopic(
                    name,
                    ports,
                    maxSkewMillis,
                    entries,
                    claims,
                    new LocalRuns(name, quotas),
                    new ReminderBacklog(startedAt, startedWall),
                    outputs);
            topic.setNow(now);
            return topic;
        });
    }

    /** Applies the latest entry of a reminder. */
    public void onEntry(ScheduleEntry entry) {
        ReminderTopic topic = topic(entry.topic());
        JobState before = topic.entries().update(entry);
        JobState state = entry.state();
        pending += pendingCount(state) - pendingCount(before);
        topic.onStateReplaced(entry.name(), before, state);
        // Also if this node wrote it: it may have prepared the entry before the progress.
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
        topics.values().forEach(ReminderTopic::onMemberChanged);
    }

    /** This node has taken a new incarnation, perhaps because its clock was ahead and is right now. */
    public void onNewIncarnation(long incarnation, boolean setBack) {
        for (ReminderTopic topic : topics.values()) {
            if (setBack) {
                // Other nodes have refused these.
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
            topic.onSeatNotice(notice);
        }
    }

    /** This node got or lost the lease of a topic. */
    public void onLeased(String name, boolean held) {
        topic(name).onLeased(held);
    }

    /** The wall clock was set. */
    public void onWallClockChanged() {
        topics.values().forEach(ReminderTopic::onWallClockChanged);
    }

    /** Begins no more runs, and leaves the reminders to other nodes. */
    public void retire() {
        retiring = true;
        topics.values().forEach(ReminderTopic::quit);
    }

    /** Leaves the reminders to other nodes while this one cannot hold them all. */
    public void suspend(boolean isSuspended) {
        suspended = isSuspended;
        if (suspended) {
            topics.values().forEach(ReminderTopic::quit);
        } else if (!retiring) {
            handled.forEach((name, options) -> topic(name).handle(options));
        }
    }

    /** Whether a topic would exceed the limit. Topics that have only removals do not count. */
    private boolean exceedsTopicLimit(String name) {
        if (topics.size() < Reminders.MAX_TOPICS) {
            return false;
        }
        ReminderTopic known = topics.get(name);
        return (known == null || !known.isInUse())
                && topics.values().stream().filter(ReminderTopic::isInUse).count() >= Reminders.MAX_TOPICS;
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

    /** Reviews the reminders that have changed or are due. Free threads go to the topics with the fewest, in turn. */
    public void review() {
        for (Restored reminder : List.copyOf(restored)) {
            ScheduleEntryTable entries = topic(reminder.entry().topic()).entries();
            if (reminder.entry().equals(entries.entry(reminder.entry().name()))) {
                entries.update(reminder.entry().name(), reminder.state());
            }
        }
        restored.clear();
        int left = MAX_REVIEWS_PER_STEP;
        for (ReminderTopic topic : topics.values()) {
            left -= topic.review(left);
        }
        List<String> busy = new ArrayList<>();
        topics.forEach((name, topic) -> {
            if (topic.taskRunner().canResume()) {
                busy.add(name);
            }
        });
        busy.sort(Comparator.comparingInt(
                        (String name) -> topic(name).taskRunner().runningCount())
                .thenComparing(name -> name.compareTo(lastServed) <= 0));
        for (String name : busy) {
            ReminderTopic topic = topic(name);
            Set<String> taken = topic.taskRunner().pollWaiting();
            if (!taken.isEmpty()) {
                lastServed = name;
                topic.resume(taken);
                left -= topic.review(left);
            }
        }
        topics.entrySet().removeIf(topic -> {
            boolean idle = topic.getValue().isIdle();
            if (idle) {
                view.remove(topic.getKey());
            }
            return idle;
        });
        view.setBelowLimits(pending < Reminders.MAX_REMINDERS && topics.size() < Reminders.MAX_TOPICS);
        if (now >= unattendedDetector.nextCheckAt()) {
            Set<String> awaited = new HashSet<>();
            topics.forEach((name, topic) -> {
                if (topic.hasUnfinished()) {
                    awaited.add(name);
                }
            });
            unattendedDetector
                    .check(awaited, topic -> false, now)
                    .forEach(topic -> emit(new RemindersUnattended(topic)));
        }
    }

    /** When {@link #review} is to be called next, by the monotonic clock; {@link Long#MAX_VALUE} if nothing waits. */
    public long nextReviewAt() {
        return topics.values().stream()
                .mapToLong(ReminderTopic::nextReviewAt)
                .reduce(topics.isEmpty() ? Long.MAX_VALUE : unattendedDetector.nextCheckAt(), Math::min);
    }
}
