package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.Pulse;
import io.barrel.p2p.replica.Agenda;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.schedule.OwnRuns.OwnRun;
import io.barrel.p2p.schedule.Task.Question;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs jobs or reminders whose seats this node holds: begins the occurrences that are due, and runs again what other
 * nodes did not finish. Without the seat, it begins the attempts that are assigned to this node. On the loop.
 */
final class Progress {

    /** The longest time between two reviews: the wall clock may have been set in between. */
    static final long LOOK_MILLIS = 60_000;

    /** The time until the next review if others may be about to tell something new. */
    static final long SOON_MILLIS = 250;

    private final PartPorts ports;
    private final long maxSkewMillis;
    private final TaskBook book;
    private final Pulse pulse;
    private final OwnRuns runs;
    private final Agenda<String> agenda;
    private final TaskCalls calls;
    private final Failover failover;
    private final Watchdog watchdog;
    private final Set<String> waiting = new LinkedHashSet<>();
    private long incarnation;
    private long now;

    Progress(
            PartPorts ports,
            long maxSkewMillis,
            TaskBook book,
            Pulse pulse,
            OwnRuns runs,
            Agenda<String> agenda,
            Failover failover,
            TaskCalls calls) {
        this.ports = ports;
        this.maxSkewMillis = maxSkewMillis;
        this.book = book;
        this.pulse = pulse;
        this.runs = runs;
        this.agenda = agenda;
        this.calls = calls;
        this.failover = failover;
        this.watchdog = new Watchdog(agenda);
        this.incarnation = ports.incarnation();
    }

    /** The monotonic time of what is handled now, in milliseconds. */
    void at(long when) {
        now = when;
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }

    /** This node got or lost the seat. */
    void seat(Task task, boolean held) {
        task.held = held;
        task.missingSince = Long.MAX_VALUE;
        answered(task);
    }

    private void answered(Task task) {
        task.question = null;
        runs.release(task.name);
    }

    /** How many runs are under way on this node. */
    int underWay() {
        return runs.underWay();
    }

    /** Interrupts all runs of this node. */
    void interrupt() {
        runs.jobs().forEach(name -> calls.intervene(name, Intervention.STOP));
    }

    /** Stops waiting for the runs of this node, which other nodes repeat. */
    void putBack() {
        for (String name : runs.jobs()) {
            OwnRun run = runs.last(name);
            if (run != null) {
                runs.end(name, run.scheduledFor(), run.attempt(), Result.PUT_BACK);
                settle(name);
            }
        }
    }

    /** This node has taken a new incarnation. Its runs continue under it. */
    void reincarnated(long later) {
        long former = incarnation;
        incarnation = later;
        for (String name : runs.jobs()) {
            ScheduleEntry entry = book.entry(name);
            JobState state = entry == null ? null : entry.state();
            Runner runner = state == null ? null : state.runner();
            if (entry != null && state != null && runner != null && runner.is(ports.self(), former)) {
                book.progress(entry, state.runBy(new Runner(ports.self(), later, runner.since())));
            }
        }
    }

    /** Removes and returns the waiting tasks for which there is a thread now. */
    Set<String> takeWaiting() {
        Set<String> taken = new LinkedHashSet<>();
        Iterator<String> next = waiting.iterator();
        while (taken.size() < runs.free() && next.hasNext()) {
            String name = next.next();
            if (!runs.hasThread(name)) {
                taken.add(name);
                next.remove();
            }
        }
        return taken;
    }

    /** Watches the run of this node. If the entry says that this node runs something but it does not, corrects it. */
    void settle(String name) {
        ScheduleEntry entry = book.entry(name);
        JobState state = entry == null ? null : entry.state();
        Runner runner = state == null ? null : state.runner();
        boolean isOwn = runner != null && runner.is(ports.self(), incarnation);
        supervise(name, isOwn && state != null && state.attempt().interrupt());
        if (entry == null || state == null || runner == null || !isOwn) {
            return;
        }
        Turn turn = state.turn();
        OwnRun run = runs.last(name);
        Result result = run != null && run.is(turn.scheduledFor(), turn.attempt()) ? run.result() : Result.PUT_BACK;
        if (result == null) {
            keep(entry, state);
        } else {
            book.progress(entry, failover.afterOwnRun(name, state.ended(runner, result, wall())));
        }
    }

    private void supervise(String name, boolean interruptRequested) {
        if (!runs.isUnderWay(name)) {
            watchdog.end(name);
        }
        Intervention next = watchdog.check(name, interruptRequested, now);
        if (next != null) {
            calls.intervene(name, next);
            if (next.kind() == Intervention.Kind.ABANDON) {
                runs.abandon(name, next.result());
                watchdog.end(name);
            }
        }
    }

    /** Begins an attempt that is assigned to this node. Called while this node takes part, without the seat. */
    void assist(Task task) {
        ScheduleEntry entry = book.entry(task.name);
        JobState state = entry == null ? null : entry.state();
        if (state == null || !state.isToRunAgain() || state.isHeldBack()) {
            return;
        }
        long wall = wall();
        JobState adopted = book.isSynchronized() ? failover.adopted(task.name, state, wall) : null;
        if (adopted != null) {
            write(task.name, adopted);
        } else if (!failover.isAssignedHere(state, wall) || runs.isBlocked(task.name)) {
            // It is up to the holder of the seat.
        } else if (state.due() > wall || !book.isSynchronized()) {
            agenda.add(task.name, now + (state.due() > wall ? Math.min(LOOK_MILLIS, state.due() - wall) : SOON_MILLIS));
        } else if (hasRoom(task)) {
            runAgain(task, state);
        } else if (wall < Failover.extendAt(state)) {
            agenda.add(task.name, now + Failover.extendAt(state) - wall);
        } else {
            write(task.name, Objects.requireNonNullElse(Failover.extended(state, wall), state));
        }
    }

    /** Writes the entry again from time to time, so that it does not expire. */
    private void keep(ScheduleEntry entry, JobState state) {
        book.progress(entry, state);
        agenda.add(entry.name(), now + LOOK_MILLIS);
    }

    /** Runs a task, or watches its run on another node. Called while this node holds the seat. */
    void lookAfter(Task task) {
        ScheduleEntry entry = book.entry(task.name);
        JobState state = entry == null ? null : entry.state();
        if (!isCurrent()) {
            // Others may have taken over, or know more.
            agenda.add(task.name, now + SOON_MILLIS);
        } else if (entry == null) {
            ask(task, 0);
        } else if (state != null && state.runner() != null) {
            watch(task, state, state.runner());
        } else if (state != null) {
            keep(entry, state);
            await(task, state);
        }
    }

    private boolean isCurrent() {
        return pulse.isFresh(now, wall()) && book.isSynchronized();
    }

    private void await(Task task, JobState state) {
        long wall = wall();
        long after = Math.max(state.previous(), book.reached(task.name));
        long due = state.due();
        if (state.isHeldBack()) {
            // An operator has paused it.
        } else if (state.isToRunAgain()) {
            awaitAttempt(task, state, wall);
        } else if (after > wall + maxSkewMillis) {
            ask(task, 0);
        } else if (due <= after) {
            ask(task, after);
        } else if (due > wall) {
            agenda.add(task.name, now + Math.min(LOOK_MILLIS, due - wall));
        } else if (isAsked(task)) {
            agenda.add(task.name, now + LOOK_MILLIS);
        } else if (passedOn(task, state) != null) {
            ask(task, after);
        } else if (hasRoom(task)) {
            runs.reserve(task.name);
            ask(task, after);
        }
    }

    private void awaitAttempt(Task task, JobState state, long wall) {
        long due = failover.isLeftToAnother(task.name, state) ? state.notBefore() : state.due();
        // If the time is later than any retry can be, the clock that set it was ahead.
        if (due > wall && state.due() - wall <= JobState.LAST_RETRY_MILLIS + maxSkewMillis) {
            agenda.add(task.name, now + Math.min(LOOK_MILLIS, due - wall));
        } else if (failover.yields(task.name, state, wall)) {
            agenda.add(task.name, now + JobState.FIRST_RETRY_MILLIS);
        } else {
            runAgain(task, state);
        }
    }

    /** Another node runs the task. Waits until the run ends or its node is gone. */
    private void watch(Task task, JobState state, Runner runner) {
        long grace = runner.graceMillis(ports, incarnation);
        if (grace == Long.MAX_VALUE) {
            task.missingSince = Long.MAX_VALUE;
            agenda.add(task.name, now + LOOK_MILLIS);
            return;
        }
        task.missingSince = Math.min(task.missingSince, now);
        long until = task.missingSince + grace;
        if (now < until) {
            agenda.add(task.name, until);
            return;
        }
        JobState orphaned = state.orphaned(runner, wall());
        if (orphaned.isToRunAgain() && !orphaned.isHeldBack()) {
            runAgain(task, orphaned);
        } else {
            write(task.name, orphaned);
        }
    }

    private void runAgain(Task task, JobState state) {
        if (state.isTooLate(state.turn().scheduledFor(), wall())) {
            write(task.name, state.givenUp(self(), "it is too late for another attempt", wall()));
        } else {
            begin(task, state);
        }
    }

    /** The state with the attempt for another node, if a run that ignores its interrupt is in the way here. */
    private @Nullable JobState passedOn(Task task, JobState state) {
        return runs.isBlocked(task.name) ? failover.passedOn(task.name, state, wall()) : null;
    }

    private Runner self() {
        return new Runner(ports.self(), incarnation, wall());
    }

    private boolean hasRoom(Task task) {
        boolean room = runs.hasRoomFor(task.name);
        if (!room) {
            waiting.add(task.name);
        }
        return room;
    }

    private void ask(Task task, long after) {
        agenda.add(task.name, now + LOOK_MILLIS);
        if (!isAsked(task)) {
            task.question = new Question(after, book.entry(task.name), now);
            calls.ask(task, after, wall());
        }
    }

    /** Whether the client was asked lately, and has not answered yet or could not. */
    private boolean isAsked(Task task) {
        Question open = task.question;
        return open != null && now - open.at() < LOOK_MILLIS;
    }

    /**
     * The client has worked out what follows.
     *
     * @param plan null if it could not. It is asked again in a minute, and others can have the thread until then.
     */
    void planned(Task task, long after, @Nullable Plan plan) {
        Question question = task.question;
        if (question == null || question.after() != after || !task.held) {
            return;
        }
        if (plan == null) {
            runs.release(task.name);
            return;
        }
        String name = task.name;
        answered(task);
        ScheduleEntry entry = book.entry(name);
        if (!Objects.equals(entry, question.about()) || !isCurrent()) {
            return;
        }
        JobState state = entry == null ? JobState.begin(task.declaration) : entry.state();
        if (state != null && plan.run() == 0) {
            write(name, state.planned(plan));
            if (plan.following() == 0) {
                // Nothing follows. The question stays open, so that it is not asked again at once, but in a minute.
                task.question = question;
            }
        } else if (state != null) {
            begin(task, state.planned(plan));
        }
    }

    private void begin(Task task, JobState state) {
        JobState elsewhere = passedOn(task, state);
        if (elsewhere != null) {
            write(task.name, elsewhere);
            return;
        }
        if (!hasRoom(task)) {
            return;
        }
        task.missingSince = Long.MAX_VALUE;
        JobState begun = state.begun(self(), task.timeoutMillis);
        watchdog.begin(task.name, begun, now);
        Turn turn = begun.turn();
        runs.begin(task.name, turn.scheduledFor(), turn.attempt());
        write(task.name, begun);
        calls.run(task, turn);
    }

    private void write(String name, JobState state) {
        ScheduleEntry entry = book.entry(name);
        if (entry == null) {
            book.create(name, state);
        } else {
            book.progress(entry, state);
        }
    }
}
