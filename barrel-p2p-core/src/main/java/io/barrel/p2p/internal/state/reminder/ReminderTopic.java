package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.protocol.replica.DeadlineQueue;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.internal.state.task.AttemptFailover;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.LeaseWanted;
import io.barrel.p2p.internal.state.task.LocalRuns;
import io.barrel.p2p.internal.state.task.LocalTask;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.internal.state.task.ScheduleEntryTable;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TaskRunner;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.schedule.HandlerOptions;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.schedule.RetryBackoff;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the reminders of one topic. If this node has a handler for it, it joins the group of nodes that have one.
 * A reminder fires on the node that holds its seat. On the loop.
 *
 * <p>If all work is leased, the topic has one lease. Its holder stands in for the seats of all nodes that work under
 * it, and leaves the other seats to nodes that do not yet, as in a rolling update.
 */
public final class ReminderTopic {

    /** The names of the groups whose participants handle a topic. */
    public static final GroupNames NAMES = new GroupNames("reminder:", "a topic", Reminders.MAX_TOPIC);

    /** How long after its last firing a reminder is archived. */
    public static final long DONE_MILLIS = 600_000;

    /** How long after its cancellation a reminder is archived. */
    static final long CANCELLED_MILLIS = 3_600_000;

    /** How long a node that cannot fire a reminder leaves its topic to others. */
    private static final long RESIGN_MILLIS = 600_000;

    /** How many seats share the reminders. */
    static final int SEATS = 64;

    /** How often a leased topic looks at the seats of other nodes, of which it gets no notice. */
    private static final long LEASE_REVIEW_MILLIS = 1_000;

    private final String name;
    private final StatePorts ports;
    private final long maxSkewMillis;
    private final ScheduleEntryTable entries;
    private final ClaimView claims;
    private final LocalRuns runs;
    private final Consumer<StateOutput> outputs;
    private final ReminderBacklog backlog;
    private final TaskRunner taskRunner;
    private final Set<String> changed = new LinkedHashSet<>();

    /** The names of all topics that have a handler here, or reminders that are pending or have failed. */
    private final Set<String> inUse;

    /** The reminders that existed when the handler was registered and have not been reviewed since. */
    private Iterator<String> unreviewed = Collections.emptyIterator();

    /** When to review reminders again, by the monotonic clock. */
    private final DeadlineQueue<String> deadlines = new DeadlineQueue<>(Comparator.naturalOrder());

    /** The reminders that are not due yet, by the wall clock. Empty without a handler. */
    private DeadlineQueue<String> upcoming = new DeadlineQueue<>(Comparator.naturalOrder());

    /** The reminders that are due, or run anywhere, by their seats. Empty without a handler. */
    private final Map<Integer, Map<String, DueReminder>> due = new HashMap<>();

    /** Since when this node holds a seat; {@link Long#MAX_VALUE} if it does not. */
    private final long[] heldSince = new long[SEATS];

    private boolean handled;
    private boolean fit;
    private boolean leaseWanted;
    private boolean leased;
    private long timeoutMillis;
    private RetryBackoff backoff = RetryBackoff.DEFAULT;
    private long now;

    /** How many reminders are pending, running or failed. */
    private int pending;

    private final ReminderCounts counts = new ReminderCounts();

    /** A reminder that is due or runs. */
    private static final class DueReminder extends LocalTask {

        final int seat;

        /** Whether the backlog has released this reminder. */
        boolean admitted;

        DueReminder(String name, TaskDefinition definition) {
            super(name, definition);
            this.seat = seat(name);
        }
    }

    ReminderTopic(
            String name,
            StatePorts ports,
            long maxSkewMillis,
            ScheduleEntryTable entries,
            ClaimView claims,
            LocalRuns runs,
            ReminderBacklog backlog,
            Set<String> inUse,
            Consumer<StateOutput> outputs) {
        this.name = name;
        this.ports = ports;
        this.maxSkewMillis = maxSkewMillis;
        this.entries = entries;
        this.claims = claims;
        this.runs = runs;
        this.backlog = backlog;
        this.inUse = inUse;
        this.outputs = outputs;
        this.taskRunner = new TaskRunner(
                ports,
                maxSkewMillis,
                entries,
                claims,
                runs,
                deadlines,
                new AttemptFailover(ports, claims, reminder -> NAMES.group(name)),
                this::requestPlan,
                outputs);
        loseSeats();
    }

    /** How long all nodes keep a reminder in that state; 0 until somebody changes it. */
    static long retentionMillis(JobState state) {
        if (!state.isFinished() || state.isFailed()) {
            return 0;
        }
        return state.equals(JobState.CANCELLED) ? CANCELLED_MILLIS : DONE_MILLIS;
    }

    /** The seat that a reminder belongs to. The same on all nodes. */
    public static int seat(String reminder) {
        int hash = reminder.hashCode();
        return (hash ^ hash >>> 16) & (SEATS - 1);
    }

    /** Sets the monotonic time of the current input, in milliseconds. */
    void setNow(long when) {
        now = when;
        taskRunner.setNow(when);
    }

    String name() {
        return name;
    }

    ScheduleEntryTable entries() {
        return entries;
    }

    TaskRunner taskRunner() {
        return taskRunner;
    }

    /** Whether this object can be forgotten. */
    boolean isIdle() {
        return !handled && entries.all().isEmpty() && runs.isIdle();
    }

    private void updateInUse() {
        if (handled || pending > 0) {
            inUse.add(name);
        } else {
            inUse.remove(name);
        }
    }

    /** This node has a handler. */
    void handle(HandlerOptions handler) {
        Duration timeout = handler.timeout();
        timeoutMillis = timeout == null ? 0 : timeout.toMillis();
        backoff = handler.backoff();
        runs.setConcurrency(handler.concurrency());
        if (!handled) {
            handled = true;
            fit = true;
            updateInUse();
            runs.setInUse(true);
            unreviewed = entries.all().keySet().iterator();
            // A seat moves at once. Runs in progress end here, and the next holder can see them.
            ClaimOptions options =
                    new ClaimOptions(SEATS, Placement.SPREAD, true, 0, false, 1, 0, ports.alwaysLeased());
            outputs.accept(new StateOutput.SubmitCommand(new ClaimCommand.Enter(NAMES.group(name), options, false)));
        }
    }

    /** The handler of this node was closed, or the node is about to stop. */
    void quit() {
        if (handled) {
            handled = false;
            updateInUse();
            runs.setInUse(false);
            wantLease(false);
            loseSeats();
            unreviewed = Collections.emptyIterator();
            runs.release();
            backlog.clear();
            due.clear();
            taskRunner.forgetWaiting();
            upcoming = new DeadlineQueue<>(Comparator.naturalOrder());
            outputs.accept(new StateOutput.SubmitCommand(new ClaimCommand.Quit(NAMES.group(name))));
        }
    }

    private void loseSeats() {
        Arrays.fill(heldSince, Long.MAX_VALUE);
    }

    /** This node got or lost a seat. */
    void onSeatNotice(SeatNotice notice) {
        int seat = notice.seat();
        if (handled && seat >= 0 && seat < SEATS && !ports.alwaysLeased()) {
            setHeld(seat, notice instanceof SeatNotice.Granted);
        }
    }

    private void setHeld(int seat, boolean held) {
        heldSince[seat] = held ? now : Long.MAX_VALUE;
        for (DueReminder reminder : due.getOrDefault(seat, Map.of()).values()) {
            taskRunner.onSeatChanged(reminder, false);
            changed.add(reminder.name);
        }
    }

    private @Nullable DueReminder due(String reminder) {
        return due.getOrDefault(seat(reminder), Map.of()).get(reminder);
    }

    void onLeased(boolean held) {
        leased = held && leaseWanted;
    }

    /** The node with the first of the leased seats asks for the lease. A former holder goes on until it is idle. */
    private void reviewLease() {
        if (!isLeased()) {
            return;
        }
        GroupView group = claims.group(NAMES.group(name));
        NodeId first = null;
        for (int seat = 0; seat < SEATS && first == null; seat++) {
            first = exclusiveHolder(group, seat);
        }
        wantLease(ports.self().equals(first) || (taskRunner.runningCount() > 0 && group.isExclusive(ports.self())));
        for (int seat = 0; seat < SEATS; seat++) {
            boolean held = leased && exclusiveHolder(group, seat) != null;
            if (held != (heldSince[seat] != Long.MAX_VALUE)) {
                setHeld(seat, held);
            }
        }
    }

    private boolean isLeased() {
        return handled && ports.alwaysLeased();
    }

    private static @Nullable NodeId exclusiveHolder(GroupView group, int seat) {
        Fence fence = group.holder(seat);
        return fence != null && group.isExclusive(fence.holder()) ? fence.holder() : null;
    }

    private void wantLease(boolean wanted) {
        if (leaseWanted != wanted) {
            leaseWanted = wanted;
            leased = false;
            outputs.accept(new StateOutput.Notify(new LeaseWanted(NAMES.group(name), wanted)));
        }
    }

    /** The state of a reminder was replaced. It is null before the first one, and after the last one. */
    void onStateReplaced(String reminder, @Nullable JobState before, @Nullable JobState after) {
        counts.onStateReplaced(reminder, before, after);
        pending += ReminderScheduler.pendingCount(after) - ReminderScheduler.pendingCount(before);
        updateInUse();

        changed.add(reminder);
    }

    ReminderCounts counts() {
        return counts;
    }

    /** Reviews the waiting reminders for which there is a thread now. Returns whether there were any. */
    boolean resume() {
        reviewLease();
        List<String> taken = taskRunner.pollWaiting();
        taken.forEach(this::review);
        return !taken.isEmpty();
    }

    /** A member joined or left. It may have run a reminder whose seat this node holds. */
    void onMemberChanged() {
        backlog.onMemberChanged(now);
        changed.addAll(counts.running());
    }

    /** The wall clock was set. */
    void onWallClockChanged() {
        due.values().forEach(ofSeat -> changed.addAll(ofSeat.keySet()));
    }

    /** The client has computed the plan of a reminder; null if it could not. */
    void onPlanned(String reminder, long after, @Nullable TickPlan plan) {
        DueReminder task = due(reminder);
        if (task != null) {
            taskRunner.onPlanned(task, after, plan);
            changed.add(reminder);
        }
        if (plan == null) {
            resignSeats();
        }
    }

    /** This node cannot read a reminder, or hangs under the lease. It leaves all reminders to others for a while. */
    private void resignSeats() {
        String group = NAMES.group(name);
        boolean others = claims.group(group).participants().stream()
                .anyMatch(other -> other.eligible() && !other.node().equals(ports.self()));
        if (handled && others) {
            outputs.accept(new StateOutput.SubmitCommand(new ClaimCommand.Resign(group, RESIGN_MILLIS)));
        }
    }

    /** A handler has ended. */
    void onRunEnded(String reminder, long scheduledFor, int attempt, RunResult result) {
        runs.end(reminder, scheduledFor, attempt, result);
        if (result.payloadRefused() && isLeased()) {
            // The lease does not follow a single attempt, so another node can only try it with the whole topic.
            resignSeats();
        }
        changed.add(reminder);
    }

    /**
     * Reviews reminders that have changed or are due, and then those that were there before the handler.
     *
     * @param max how many it may review
     * @return how many it has reviewed
     */
    int review(int max) {
        if (hasFitnessChanged()) {
            fit = !fit;
            outputs.accept(new StateOutput.SubmitCommand(new ClaimCommand.Fit(NAMES.group(name), fit)));
        }
        reviewLease();
        deadlines.pollDue(now, max, changed::add);
        upcoming.pollDue(wall(), max, changed::add);
        for (String reminder : backlog.pollDue(now)) {
            DueReminder task = due(reminder);
            if (task != null) {
                task.admitted = true;
                changed.add(reminder);
            }
        }
        int reviewed = 0;
        for (; reviewed < max && !changed.isEmpty(); reviewed++) {
            String reminder = changed.iterator().next();
            changed.remove(reminder);
            review(reminder);
        }
        for (; reviewed < max && unreviewed.hasNext(); reviewed++) {
            review(unreviewed.next());
        }
        return reviewed;
    }

    private void review(String reminder) {
        taskRunner.reconcile(reminder);
        JobState state = entries.state(reminder);
        if (!handled || state == null || state.isFinished()) {
            upcoming.remove(reminder);
            removeDue(reminder);
            runs.remove(reminder);
        } else if (isUpcoming(state)) {
            removeDue(reminder);
            upcoming.remove(reminder);
            upcoming.add(reminder, state.due());
        } else {
            upcoming.remove(reminder);
            DueReminder task = due.computeIfAbsent(seat(reminder), seat -> new LinkedHashMap<>())
                    .computeIfAbsent(reminder, key -> new DueReminder(reminder, state.definition()));
            runIfDue(task, state);
        }
    }

    private void removeDue(String reminder) {
        DueReminder task = due(reminder);
        if (task != null) {
            due.computeIfPresent(task.seat, (seat, all) -> all.remove(reminder, task) && all.isEmpty() ? null : all);
            taskRunner.onSeatChanged(task, false);
            backlog.remove(reminder);
        }
    }

    /** Whether a reminder is not due yet. One whose last time lies far ahead, by a wrong clock, is planned again. */
    private boolean isUpcoming(JobState state) {
        long wall = wall();
        return !state.isStarted() && state.due() > wall && state.previous() <= wall + maxSkewMillis;
    }

    private void runIfDue(DueReminder task, JobState state) {
        task.definition = state.definition();
        task.timeoutMillis = task.definition.timeoutMillis() == 0 ? timeoutMillis : task.definition.timeoutMillis();
        task.backoff = backoff;
        task.lacksLease = ports.alwaysLeased() && !leased;
        long since = heldSince[task.seat];
        boolean isHeld = since != Long.MAX_VALUE;
        if (task.held != isHeld) {
            taskRunner.onSeatChanged(task, isHeld);
        }
        if (!isHeld) {
            taskRunner.runIfAssigned(task);
            return;
        }
        if (now < since + TaskRunner.RECHECK_MILLIS) {
            // The previous holder may have started the reminder, and that update may arrive later than the seat.
            deadlines.add(task.name, since + TaskRunner.RECHECK_MILLIS);
        } else if (!state.isStarted() && !task.admitted && backlog.isOld(state.due())) {
            backlog.add(task.name);
        } else {
            taskRunner.runIfDue(task);
            if (ports.alwaysLeased() && runs.isBlocked(task.name)) {
                resignSeats();
            }
        }
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }

    private boolean hasFitnessChanged() {
        return handled && fit != runs.isFit();
    }

    /** Whether {@link #review} has something to do at once. */
    boolean hasChanges() {
        return !changed.isEmpty() || unreviewed.hasNext() || hasFitnessChanged();
    }

    /** When {@link #review} is to be called next, by the monotonic clock; {@link Long#MAX_VALUE} if nothing waits. */
    long nextDeadline() {
        long next = Math.min(deadlines.nextDeadline(), backlog.nextDueAt());
        return isLeased() ? Math.min(next, now + LEASE_REVIEW_MILLIS) : next;
    }

    /** When the next reminder is due, by the wall clock. */
    long nextDueWall() {
        return upcoming.nextDeadline();
    }

    /** A reminder that does not repeat is planned at once: that needs no code of the application. */
    private void requestPlan(LocalTask reminder, long after, long wallMillis) {
        JobState state = entries.state(reminder.name);
        if (state == null) {
            return;
        }
        long time = state.occurrence().scheduledFor();
        if (reminder.definition.recurrence().isEmpty()) {
            taskRunner.onPlanned(reminder, after, TickPlan.once(reminder.definition, time, after, wallMillis));
        } else {
            outputs.accept(new StateOutput.Notify(
                    new ReminderPlanRequest(name, reminder.name, reminder.definition, time, after, wallMillis)));
        }
    }
}
