package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimCommand;
import io.barrel.p2p.claim.ClaimOptions;
import io.barrel.p2p.claim.ClaimOptions.Placement;
import io.barrel.p2p.claim.ClaimView;
import io.barrel.p2p.claim.GroupNames;
import io.barrel.p2p.claim.SeatNotice;
import io.barrel.p2p.replica.Agenda;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the reminders of one topic. If this node has a handler for it, it joins the group of nodes that have one.
 * A reminder fires on the node that holds its seat. On the loop.
 */
final class ReminderTopic {

    /** The names of the groups whose participants handle a topic. */
    static final GroupNames NAMES = new GroupNames("reminder:", "a topic", Reminders.MAX_TOPIC);

    /** How long after its last firing a reminder is archived. */
    static final long DONE_MILLIS = 600_000;

    /** How long after it was cancelled. */
    static final long CANCELLED_MILLIS = 3_600_000;

    /** How long a node that cannot read a recurrence leaves its topic to others. */
    private static final long UNREADABLE_MILLIS = 600_000;

    /** How many seats share the reminders. */
    static final int SEATS = 64;

    private static final ClaimOptions OPTIONS =
            new ClaimOptions(SEATS, Placement.SPREAD, true, Failover.LEVEL, false, 1, 10_000);

    private final String name;
    private final PartPorts ports;
    private final long maxSkewMillis;
    private final Entries entries;
    private final ClaimView claims;
    private final OwnRuns runs;
    private final Consumer<PartOutput> outputs;
    private final Backlog backlog;
    private final Progress progress;
    private final Set<String> changed = new LinkedHashSet<>();

    /** The reminders that existed when the handler was registered and have not been reviewed since. */
    private Iterator<String> unseen = Collections.emptyIterator();

    /** When to review reminders again, by the monotonic clock. */
    private final Agenda<String> agenda = new Agenda<>(Comparator.naturalOrder());

    /** The reminders that are not due yet, by the wall clock. Empty without a handler. */
    private Agenda<String> coming = new Agenda<>(Comparator.naturalOrder());

    /** The reminders that are due, or run anywhere. Empty without a handler. */
    private final Map<String, Due> due = new LinkedHashMap<>();

    /** Since when this node holds a seat; {@link Long#MAX_VALUE} if it does not. */
    private final long[] heldSince = new long[SEATS];

    private boolean handled;
    private long timeoutMillis;
    private long now;

    /** How many reminders are pending or running. */
    private int awaited;

    /** The same, including those that have failed. */
    private int pending;

    /** Those whose handlers are running on any node. */
    private final Set<String> running = new HashSet<>();

    /** A reminder that is due or runs. */
    private static final class Due extends Task {

        final int seat;

        /** Whether it was taken from the backlog. */
        boolean admitted;

        Due(String name, Declaration declaration) {
            super(name, declaration);
            this.seat = seat(name);
        }
    }

    ReminderTopic(
            String name,
            PartPorts ports,
            long maxSkewMillis,
            Entries entries,
            ClaimView claims,
            OwnRuns runs,
            Backlog backlog,
            Consumer<PartOutput> outputs) {
        this.name = name;
        this.ports = ports;
        this.maxSkewMillis = maxSkewMillis;
        this.entries = entries;
        this.claims = claims;
        this.runs = runs;
        this.backlog = backlog;
        this.outputs = outputs;
        this.progress = new Progress(
                ports,
                maxSkewMillis,
                entries,
                claims.pulse(),
                runs,
                agenda,
                new Failover(ports, claims, reminder -> NAMES.group(name), outputs),
                this::requestPlan,
                outputs);
        loseSeats();
    }

    /** How long all nodes keep a reminder in that state; 0 until somebody changes it. */
    static long keptMillis(JobState state) {
        if (!state.isOver() || state.isFailed()) {
            return 0;
        }
        return state.equals(JobState.CANCELLED) ? CANCELLED_MILLIS : DONE_MILLIS;
    }

    /** The seat that a reminder belongs to. The same on all nodes. */
    static int seat(String reminder) {
        int hash = reminder.hashCode();
        return (hash ^ hash >>> 16) & (SEATS - 1);
    }

    /** Sets the monotonic time of the current input, in milliseconds. */
    void at(long when) {
        now = when;
        progress.at(when);
    }

    Entries entries() {
        return entries;
    }

    Progress progress() {
        return progress;
    }

    /** Whether this object can be forgotten. */
    boolean isIdle() {
        return !handled && entries.all().isEmpty() && runs.isIdle();
    }

    /** Whether it has a handler here, or reminders that are pending or have failed. */
    boolean isInUse() {
        return handled || pending > 0;
    }

    /** This node has a handler, with a timeout for reminders without their own; 0 for none. */
    void handle(long handlerTimeoutMillis) {
        timeoutMillis = handlerTimeoutMillis;
        if (!handled) {
            handled = true;
            runs.used(true);
            unseen = entries.all().keySet().iterator();
            outputs.accept(new PartOutput.Order(new ClaimCommand.Enter(NAMES.group(name), OPTIONS, false)));
        }
    }

    /** The handler of this node was closed, or the node is about to stop. */
    void quit() {
        if (handled) {
            handled = false;
            runs.used(false);
            loseSeats();
            unseen = Collections.emptyIterator();
            runs.release();
            backlog.clear();
            due.clear();
            coming = new Agenda<>(Comparator.naturalOrder());
            outputs.accept(new PartOutput.Order(new ClaimCommand.Quit(NAMES.group(name))));
        }
    }

    private void loseSeats() {
        Arrays.fill(heldSince, Long.MAX_VALUE);
    }

    /** This node got or lost a seat. */
    void heard(SeatNotice notice) {
        int seat = notice.seat();
        if (!handled || seat < 0 || seat >= SEATS) {
            return;
        }
        heldSince[seat] = notice instanceof SeatNotice.Granted ? now : Long.MAX_VALUE;
        for (Due reminder : due.values()) {
            if (reminder.seat == seat) {
                progress.seat(reminder, false);
                changed.add(reminder.name);
            }
        }
        if (notice instanceof SeatNotice.Releasing) {
            // Runs in progress end here. The next holder can see them.
            outputs.accept(new PartOutput.Order(
                    new ClaimCommand.ReleasedAll(notice.group(), Map.of(notice.seat(), notice.fence()))));
        }
    }

    /** The state of a reminder was replaced. It is null before the first one, and after the last one. */
    void replaced(String reminder, @Nullable JobState before, @Nullable JobState after) {
        awaited += count(after) - count(before);
        pending += ReminderKeeper.count(after) - ReminderKeeper.count(before);
        if (after != null && after.isRunning()) {
            running.add(reminder);
        } else {
            running.remove(reminder);
        }
        changed.add(reminder);
    }

    private static int count(@Nullable JobState state) {
        return state == null || state.isOver() ? 0 : 1;
    }

    /** Whether any reminder is pending or running. */
    boolean isAwaited() {
        return awaited > 0;
    }

    /** There are threads for reminders that have waited for one. */
    void resume(Set<String> reminders) {
        reminders.forEach(this::review);
    }

    /** A member joined or left. It may have run a reminder whose seat this node holds. */
    void memberChanged() {
        backlog.memberChanged(now);
        changed.addAll(running);
    }

    /** The wall clock was set. */
    void look() {
        changed.addAll(due.keySet());
    }

    /** The client has computed the plan of a reminder; null if it could not. */
    void planned(String reminder, long after, @Nullable Plan plan) {
        Due task = due.get(reminder);
        if (task != null) {
            progress.planned(task, after, plan);
            changed.add(reminder);
        }
        if (plan == null) {
            leaveToOthers();
        }
    }

    /** This node cannot read a recurrence. It leaves all reminders to others for a while, if there are any. */
    private void leaveToOthers() {
        String group = NAMES.group(name);
        boolean others = claims.group(group).participants().stream()
                .anyMatch(other -> other.eligible() && !other.node().equals(ports.self()));
        if (handled && others) {
            outputs.accept(new PartOutput.Order(new ClaimCommand.Resign(group, UNREADABLE_MILLIS)));
        }
    }

    /** A handler has ended. */
    void ended(String reminder, long scheduledFor, int attempt, Result result) {
        runs.end(reminder, scheduledFor, attempt, result);
        changed.add(reminder);
    }

    /**
     * Reviews reminders that have changed or are due, and then those that were there before the handler.
     *
     * @param most how many it may review
     * @return how many it has reviewed
     */
    int review(int most) {
        agenda.take(now, most, changed::add);
        coming.take(wall(), most, changed::add);
        for (String reminder : backlog.take(now)) {
            Due task = due.get(reminder);
            if (task != null) {
                task.admitted = true;
                changed.add(reminder);
            }
        }
        int reviewed = 0;
        for (; reviewed < most && !changed.isEmpty(); reviewed++) {
            String reminder = changed.iterator().next();
            changed.remove(reminder);
            review(reminder);
        }
        for (; reviewed < most && unseen.hasNext(); reviewed++) {
            review(unseen.next());
        }
        return reviewed;
    }

    private void review(String reminder) {
        progress.settle(reminder);
        JobState state = entries.state(reminder);
        if (!handled || state == null || state.isOver()) {
            coming.remove(reminder);
            forget(reminder);
            runs.forget(reminder);
        } else if (isComing(state)) {
            forget(reminder);
            coming.remove(reminder);
            coming.add(reminder, state.due());
        } else {
            coming.remove(reminder);
            lookAfter(due.computeIfAbsent(reminder, key -> new Due(reminder, state.declaration())), state);
        }
    }

    private void forget(String reminder) {
        Due task = due.remove(reminder);
        if (task != null) {
            progress.seat(task, false);
            backlog.remove(reminder);
        }
    }

    /** Whether it is not due yet. If its last time lies far ahead, a clock was wrong: then it is planned again. */
    private boolean isComing(JobState state) {
        long wall = wall();
        return !state.isBegun() && state.due() > wall && state.previous() <= wall + maxSkewMillis;
    }

    private void lookAfter(Due task, JobState state) {
        task.declaration = state.declaration();
        task.timeoutMillis = task.declaration.timeoutMillis() == 0 ? timeoutMillis : task.declaration.timeoutMillis();
        long since = heldSince[task.seat];
        boolean isHeld = since != Long.MAX_VALUE;
        if (task.held != isHeld) {
            progress.seat(task, isHeld);
        }
        if (!isHeld) {
            progress.assist(task);
            return;
        }
        if (now < since + Progress.SOON_MILLIS) {
            // The previous holder may have started it, and that update may arrive later than the seat.
            agenda.add(task.name, since + Progress.SOON_MILLIS);
        } else if (!state.isBegun() && !task.admitted && backlog.isOld(state.due())) {
            backlog.add(task.name);
        } else {
            progress.lookAfter(task);
        }
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }

    /** When {@link #review} is to be called next, by the monotonic clock. */
    long next() {
        if (!changed.isEmpty() || unseen.hasNext()) {
            return now;
        }
        long first = coming.next();
        long next = Math.min(agenda.next(), backlog.next());
        return first == Long.MAX_VALUE
                ? next
                : Math.min(next, now + Math.min(Progress.LOOK_MILLIS, Math.max(0, first - wall())));
    }

    /** A reminder that does not repeat is planned at once: that needs no code of the application. */
    private void requestPlan(Task reminder, long after, long wallMillis) {
        JobState state = entries.state(reminder.name);
        if (state == null) {
            return;
        }
        long time = state.turn().scheduledFor();
        if (reminder.declaration.recurrence().isEmpty()) {
            progress.planned(reminder, after, Plan.once(reminder.declaration, time, after, wallMillis));
        } else {
            outputs.accept(new PartOutput.Notify(
                    new ReminderPlanRequest(name, reminder.name, reminder.declaration, time, after, wallMillis)));
        }
    }
}
