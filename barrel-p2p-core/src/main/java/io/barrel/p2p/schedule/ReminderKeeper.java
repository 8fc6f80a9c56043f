package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimView;
import io.barrel.p2p.claim.SeatNotice;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.ReplicaEntry;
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

/** Schedules all reminders, by topic. On the loop, except for {@link #view}. */
final class ReminderKeeper {

    /**
     * The maximum number of reminders reviewed in one step, which takes a millisecond or two, so that the loop can do
     * other work in between.
     */
    static final int MOST_AT_ONCE = 250;

    private final PartPorts ports;
    private final long maxSkewMillis;
    private final BooleanSupplier isSynchronized;
    private final ClaimView claims;
    private final Threads threads;
    private final Consumer<ReplicaEntry> writes;
    private final Consumer<PartOutput> outputs;
    private final Map<String, ReminderTopic> topics = new TreeMap<>();
    private final ReminderView view = new ReminderView();
    private final Attendance attendance;
    private final long startedWall;
    private long startedAt = -1;
    private long now;

    /** How many reminders are pending or have failed. */
    private int pending;

    private boolean retiring;
    private boolean suspended;

    /** The topics for which this node has a handler, and its timeout in milliseconds. */
    private final Map<String, Long> handled = new TreeMap<>();

    /** Progress that a new revision has replaced, to be put back at the next review. */
    private final List<Restored> restored = new ArrayList<>();

    private record Restored(ScheduleEntry entry, JobState state) {}

    ReminderKeeper(
            PartPorts ports,
            long maxSkewMillis,
            BooleanSupplier isSynchronized,
            ClaimView claims,
            Threads threads,
            Consumer<ReplicaEntry> writes,
            Consumer<PartOutput> outputs) {
        this.ports = ports;
        this.maxSkewMillis = maxSkewMillis;
        this.isSynchronized = isSynchronized;
        this.claims = claims;
        this.threads = threads;
        this.writes = writes;
        this.outputs = outputs;
        this.attendance = new Attendance(claims, ReminderTopic.NAMES);
        this.startedWall = ports.wallMillis().getAsLong();
    }

    /** Sets the monotonic time of the current input, in milliseconds. */
    void at(long when) {
        now = when;
        if (startedAt < 0) {
            startedAt = when;
        }
        topics.values().forEach(topic -> topic.at(when));
    }

    /** The reminders as seen by other threads. */
    ReminderView view() {
        return view;
    }

    /** Runs the reminders of each topic. */
    List<Progress> progress() {
        return topics.values().stream().map(ReminderTopic::progress).toList();
    }

    private ReminderTopic topic(String name) {
        return topics.computeIfAbsent(name, key -> {
            Entries entries =
                    new Entries(name, ports, maxSkewMillis, isSynchronized, ReminderTopic::keptMillis, writes);
            view.show(name, entries.all());
            ReminderTopic topic = new ReminderTopic(
                    name,
                    ports,
                    maxSkewMillis,
                    entries,
                    claims,
                    new OwnRuns(threads),
                    new Backlog(startedAt, startedWall),
                    outputs);
            topic.at(now);
            return topic;
        });
    }

    /** Applies the latest entry of a reminder. */
    void take(ScheduleEntry received) {
        ReminderTopic topic = topic(received.topic());
        ScheduleEntry entry = withTimeoutOf(topic.entries().entry(received.name()), received);
        JobState before = topic.entries().take(entry);
        JobState state = entry.state();
        pending += count(state) - count(before);
        topic.replaced(entry.name(), before, state);
        if (before != null
                && state != null
                && entry.step() == 0
                && !entry.writer().equals(ports.self())) {
            JobState further = Redefinition.restoredReminder(before, state);
            if (further != null) {
                restored.add(new Restored(entry, further));
            }
        }
        JobRun ended = state == null
                ? null
                : state.endedSince(before, ports.wallMillis().getAsLong());
        if (ended != null) {
            view.ran(entry.topic(), ended.named(entry.name()), before != null);
        }
        JobRun failure = state == null ? null : state.givenUpSince(before);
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

    /** A node of e3651f1 drops the timeout when it writes progress. The next write of this node brings it back. */
    private static ScheduleEntry withTimeoutOf(@Nullable ScheduleEntry held, ScheduleEntry entry) {
        JobState before = held == null || held.revision() != entry.revision() ? null : held.state();
        JobState state = entry.state();
        if (before == null
                || state == null
                || count(state) == 0
                || before.declaration().timeoutMillis() <= state.declaration().timeoutMillis()) {
            return entry;
        }
        return new ScheduleEntry(
                entry.topic(),
                entry.name(),
                entry.revision(),
                entry.step(),
                entry.writer(),
                entry.forgottenFrom(),
                entry.runs(),
                state.with(state.declaration().withTimeout(before.declaration().timeoutMillis())));
    }

    /** 1 for a reminder that is pending or has failed, otherwise 0. */
    static int count(@Nullable JobState state) {
        return state == null || ReminderTopic.keptMillis(state) != 0 ? 0 : 1;
    }

    private void emit(NodeEvent event) {
        outputs.accept(new PartOutput.Emit(event));
    }

    /** An entry is archived, or set aside. */
    void forget(ScheduleEntry entry) {
        ReminderTopic topic = topic(entry.topic());
        JobState before = topic.entries().state(entry.name());
        pending -= count(before);
        topic.entries().forget(entry.name());
        topic.replaced(entry.name(), before, null);
    }

    void memberChanged() {
        topics.values().forEach(ReminderTopic::memberChanged);
    }

    /** This node has taken a new incarnation, perhaps because its clock was ahead and is right now. */
    void reincarnated(long incarnation, boolean setBack) {
        for (ReminderTopic topic : topics.values()) {
            if (setBack) {
                // Other nodes have refused these.
                for (ScheduleEntry entry : topic.entries().fromTheFuture()) {
                    JobState state = entry.state();
                    if (state != null) {
                        topic.entries().declare(entry.name(), state);
                    }
                }
            }
            topic.progress().reincarnated(incarnation);
        }
    }

    /** This node got or lost a seat of a topic. */
    void heard(SeatNotice notice) {
        ReminderTopic topic = topics.get(ReminderTopic.NAMES.name(notice.group()));
        if (topic != null) {
            topic.heard(notice);
        }
    }

    /** The wall clock was set. */
    void look() {
        topics.values().forEach(ReminderTopic::look);
    }

    /** Begins no more runs, and leaves the reminders to other nodes. */
    void retire() {
        retiring = true;
        topics.values().forEach(ReminderTopic::quit);
    }

    /** Leaves the reminders to other nodes while this one cannot hold them all. */
    void suspend(boolean isSuspended) {
        suspended = isSuspended;
        if (suspended) {
            topics.values().forEach(ReminderTopic::quit);
        } else if (!retiring) {
            handled.forEach((name, timeout) -> topic(name).handle(timeout));
        }
    }

    /** Whether a topic would exceed the limit. Topics that have only removals do not count. */
    private boolean isOneTooMany(String name) {
        if (topics.size() < Reminders.MAX_TOPICS) {
            return false;
        }
        ReminderTopic known = topics.get(name);
        return (known == null || !known.isInUse())
                && topics.values().stream().filter(ReminderTopic::isInUse).count() >= Reminders.MAX_TOPICS;
    }

    /** Whether the numbers of topics and reminders allow a reminder to be set; if not, the answer says why. */
    Answer hasRoomFor(String topic, String name) {
        if (isOneTooMany(topic)) {
            return Answer.full("the cluster has " + Reminders.MAX_TOPICS
                    + " topics, which is the maximum; what differs from reminder to reminder belongs in the name");
        }
        if (pending >= Reminders.MAX_REMINDERS && count(view.get(topic, name)) == 0) {
            return Answer.full("the cluster has " + Reminders.MAX_REMINDERS + " reminders, which is the maximum");
        }
        return Answer.DONE;
    }

    Answer tell(ReminderCommand command) {
        Answer room = command instanceof ReminderCommand.Set set ? hasRoomFor(set.topic(), set.name()) : Answer.DONE;
        if (room.outcome() != Answer.Outcome.DONE) {
            return room;
        }
        ReminderTopic topic = topic(command.topic());
        if (command instanceof ReminderCommand.Handle handle) {
            handled.put(command.topic(), handle.timeoutMillis());
            if (!retiring && !suspended) {
                topic.handle(handle.timeoutMillis());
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
        } else if (command instanceof ReminderCommand.Hurry hurry) {
            JobState state = topic.entries().state(hurry.name());
            return change(
                    topic,
                    hurry.name(),
                    state == null ? null : state.atOnce(ports.wallMillis().getAsLong()));
        } else if (command instanceof ReminderCommand.Planned planned) {
            topic.planned(planned.name(), planned.after(), planned.plan());
        } else if (command instanceof ReminderCommand.Ended ended) {
            topic.ended(ended.name(), ended.scheduledFor(), ended.attempt(), ended.result());
        } else {
            throw new UnhandledCaseException(command);
        }
        return Answer.DONE;
    }

    private static Answer cancel(Entries entries, ReminderCommand.Cancel cancel) {
        ScheduleEntry held = entries.entry(cancel.name());
        boolean known = held != null
                && count(held.state()) != 0
                && (cancel.revision() == 0 || held.revision() < cancel.revision());
        entries.cancel(cancel.name(), cancel.revision());
        return known ? Answer.DONE : ReminderCommand.Cancel.UNKNOWN;
    }

    private static Answer change(ReminderTopic topic, String name, @Nullable JobState state) {
        ScheduleEntry held = topic.entries().entry(name);
        if (state == null || held == null || count(held.state()) == 0) {
            return Answer.refused("there is no such reminder to come, or it runs at the moment");
        }
        topic.entries().declare(name, state);
        return Answer.DONE;
    }

    /** Reviews the reminders that have changed or are due. Free threads go to the topics that have the fewest. */
    void review() {
        for (Restored of : List.copyOf(restored)) {
            Entries entries = topic(of.entry().topic()).entries();
            if (of.entry().equals(entries.entry(of.entry().name()))) {
                entries.update(of.entry().name(), of.state());
            }
        }
        restored.clear();
        int left = MOST_AT_ONCE;
        for (ReminderTopic topic : topics.values()) {
            left -= topic.review(left);
        }
        List<ReminderTopic> busy = new ArrayList<>(topics.values());
        busy.sort(Comparator.comparingInt(topic -> topic.progress().underWay()));
        for (ReminderTopic topic : busy) {
            Set<String> taken = topic.progress().takeWaiting();
            if (!taken.isEmpty()) {
                topic.resume(taken);
                left -= topic.review(left);
            }
        }
        topics.entrySet().removeIf(topic -> {
            boolean idle = topic.getValue().isIdle();
            if (idle) {
                view.forget(topic.getKey());
            }
            return idle;
        });
        if (now >= attendance.lookAt()) {
            Set<String> awaited = new HashSet<>();
            topics.forEach((name, topic) -> {
                if (topic.isAwaited()) {
                    awaited.add(name);
                }
            });
            attendance.look(awaited, topic -> false, now).forEach(topic -> emit(new RemindersUnattended(topic)));
        }
    }

    /** When {@link #review} is to be called next, by the monotonic clock; {@link Long#MAX_VALUE} if nothing waits. */
    long next() {
        return topics.values().stream()
                .mapToLong(ReminderTopic::next)
                .reduce(topics.isEmpty() ? Long.MAX_VALUE : attendance.lookAt(), Math::min);
    }
}
