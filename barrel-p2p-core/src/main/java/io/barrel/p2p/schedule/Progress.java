package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.Pulse;
import io.barrel.p2p.replica.Agenda;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.schedule.Task.Question;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs, or the reminders of one topic, whose seats this node holds: starts the occurrences that are due, and
 * retries what other nodes did not finish. Without the seat, it starts the attempts that are assigned to this node. It
 * moves the replicated state through {@link JobState.Phase}, and has a {@link TaskRun} for each attempt here. On the loop.
 */
final class Progress {

    /** The longest time between two reviews: the wall clock may have been set in between. */
    static final long LOOK_MILLIS = 60_000;

    /** The time until the next review if an update from another node may be imminent. */
    static final long SOON_MILLIS = 250;

    private final PartPorts ports;
    private final long maxSkewMillis;
    private final Entries book;
    private final Pulse pulse;
    private final OwnRuns runs;
    private final Agenda<String> agenda;
    private final Failover failover;
    private final Planner planner;
    private final Consumer<PartOutput> outputs;
    private final Set<String> waiting = new LinkedHashSet<>();
    private long incarnation;
    private long now;

    /** Has the next ticks computed. A recurrence may be code of the application, so the reply may come later. */
    interface Planner {

        /**
         * Requests a plan, which is passed to {@link Progress#planned}.
         *
         * @param after the last tick that is finished, as in {@link Plan#of}
         */
        void requestPlan(Task task, long after, long wallMillis);
    }

    Progress(
            PartPorts ports,
            long maxSkewMillis,
            Entries book,
            Pulse pulse,
            OwnRuns runs,
            Agenda<String> agenda,
            Failover failover,
            Planner planner,
            Consumer<PartOutput> outputs) {
        this.ports = ports;
        this.maxSkewMillis = maxSkewMillis;
        this.book = book;
        this.pulse = pulse;
        this.runs = runs;
        this.agenda = agenda;
        this.failover = failover;
        this.planner = planner;
        this.outputs = outputs;
        this.incarnation = ports.incarnation();
    }

    /** Sets the monotonic time of the current input, in milliseconds. */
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

    /** How many runs are in progress on this node. */
    int underWay() {
        return runs.underWay();
    }

    /** Interrupts all runs of this node. */
    void interrupt() {
        runs.active().keySet().forEach(name -> intervene(name, Intervention.STOP));
    }

    /** Stops waiting for the runs of this node, which other nodes repeat. */
    void putBack() {
        runs.active().forEach((name, run) -> {
            runs.finish(run, Result.PUT_BACK);
            settle(name);
        });
    }

    /** This node has taken a new incarnation. Its runs continue under it. */
    void reincarnated(long later) {
        long former = incarnation;
        incarnation = later;
        for (String name : runs.active().keySet()) {
            JobState state = book.state(name);
            if (state != null && isRunningHere(state, former)) {
                book.update(
                        name,
                        state.runBy(
                                new Runner(ports.self(), later, runner(state).since())));
            }
        }
    }

    private boolean isRunningHere(JobState state, long asIncarnation) {
        return state.isRunning() && runner(state).is(ports.self(), asIncarnation);
    }

    private static Runner runner(JobState running) {
        return Objects.requireNonNull(running.runner());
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

    /** Enforces the deadlines of the local run, and replicates its result once it has one. */
    void settle(String name) {
        JobState state = book.state(name);
        TaskRun run = runs.last(name);
        boolean isLocal = state != null && isRunningHere(state, incarnation);
        if (run != null) {
            supervise(name, run, isLocal && state != null && state.attempt().interrupt());
        }
        if (state == null || !isLocal) {
            return;
        }
        if (run == null || !run.is(state.turn().scheduledFor(), state.turn().attempt())) {
            // The entry shows a run that this node does not have.
            complete(name, state, Result.PUT_BACK);
        } else if (run.isActive()) {
            keep(name, state);
        } else {
            complete(name, state, run.result());
        }
    }

    private void supervise(String name, TaskRun run, boolean interruptRequested) {
        Intervention intervention = run.check(interruptRequested, now);
        if (run.deadline() != TaskRun.NO_DEADLINE) {
            agenda.add(name, run.deadline());
        }
        if (intervention != null) {
            if (intervention.kind() == Intervention.Kind.ABANDON) {
                runs.onAbandoned();
            }
            intervene(name, intervention);
        }
    }

    private void intervene(String name, Intervention intervention) {
        outputs.accept(new PartOutput.Notify(new TaskNotice.Intervene(book.topic(), name, intervention)));
    }

    private void complete(String name, JobState state, Result result) {
        book.update(name, failover.afterOwnRun(name, state.ended(runner(state), result, wall())));
    }

    /** Begins an attempt that is assigned to this node. Called while this node takes part, without the seat. */
    void assist(Task task) {
        JobState state = book.state(task.name);
        if (state == null || !state.isToRunAgain() || state.isHeldBack()) {
            return;
        }
        long wall = wall();
        JobState adopted = book.isSynchronized() ? failover.adopted(task.name, state, wall) : null;
        if (adopted != null) {
            book.update(task.name, adopted);
        } else if (!failover.isAssignedHere(state, wall) || runs.isBlocked(task.name)) {
            // It is up to the holder of the seat.
        } else if (state.due() > wall || !book.isSynchronized()) {
            agenda.add(task.name, now + (state.due() > wall ? Math.min(LOOK_MILLIS, state.due() - wall) : SOON_MILLIS));
        } else if (hasRoom(task)) {
            runAgain(task, state);
        } else if (wall < Failover.extendAt(state)) {
            agenda.add(task.name, now + Failover.extendAt(state) - wall);
        } else {
            book.update(task.name, Objects.requireNonNullElse(Failover.extended(state, wall), state));
        }
    }

    /** Writes the entry again from time to time, so that it does not expire. */
    private void keep(String name, JobState state) {
        book.update(name, state);
        agenda.add(name, now + LOOK_MILLIS);
    }

    /** Runs a task, or watches its run on another node. Called while this node holds the seat. */
    void lookAfter(Task task) {
        JobState state = book.state(task.name);
        if (!isCurrent()) {
            // Others may have taken over, or know more.
            agenda.add(task.name, now + SOON_MILLIS);
        } else if (book.entry(task.name) == null) {
            ask(task, 0);
        } else if (state != null) {
            switch (state.phase()) {
                case SCHEDULED -> onScheduled(task, state);
                case RUNNING -> onRunning(task, state);
                case RETRY_PENDING -> onRetryPending(task, state);
            }
        }
    }

    private boolean isCurrent() {
        return pulse.isFresh(now, wall()) && book.isSynchronized();
    }

    /** Waits for the tick, and then requests the plan with which the run starts. */
    private void onScheduled(Task task, JobState state) {
        keep(task.name, state);
        long wall = wall();
        long after = Math.max(state.previous(), book.reached(task.name));
        long due = state.due();
        if (state.isHeldBack()) {
            // An operator has paused it.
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

    /** Waits for the backoff, or for the node to which the attempt is assigned. */
    private void onRetryPending(Task task, JobState state) {
        keep(task.name, state);
        long wall = wall();
        long due = failover.isLeftToAnother(task.name, state) ? state.notBefore() : state.due();
        // If the time is later than any retry can be, the clock that set it was ahead.
        boolean isPlausible = state.due() - wall <= JobState.LAST_RETRY_MILLIS + maxSkewMillis;
        if (state.isHeldBack()) {
            // An operator has paused it.
        } else if (due > wall && isPlausible) {
            agenda.add(task.name, now + Math.min(LOOK_MILLIS, due - wall));
        } else if (failover.yields(task.name, state, wall)) {
            agenda.add(task.name, now + JobState.FIRST_RETRY_MILLIS);
        } else {
            runAgain(task, state);
        }
    }

    /** Waits until the run ends, or fails over if its node is gone. */
    private void onRunning(Task task, JobState state) {
        Runner runner = runner(state);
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
            book.update(task.name, orphaned);
        }
    }

    private void runAgain(Task task, JobState state) {
        if (state.isTooLate(state.turn().scheduledFor(), wall())) {
            book.update(task.name, state.givenUp(self(), "it is too late for another attempt", wall()));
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
            planner.requestPlan(task, after, wall());
        }
    }

    /** Whether a plan was requested recently, and the client has not responded yet or has failed. */
    private boolean isAsked(Task task) {
        Question open = task.question;
        return open != null && now - open.at() < LOOK_MILLIS;
    }

    /**
     * The client has computed the plan.
     *
     * @param plan null if it failed. It is requested again in a minute; until then the thread is free for others.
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
            book.update(name, state.planned(plan));
            if (plan.following() == 0) {
                // No tick follows. The request stays pending, so that it is repeated in a minute and not at once.
                task.question = question;
            }
        } else if (state != null) {
            begin(task, state.planned(plan));
        }
    }

    private void begin(Task task, JobState state) {
        JobState elsewhere = passedOn(task, state);
        if (elsewhere != null) {
            book.update(task.name, elsewhere);
            return;
        }
        if (!hasRoom(task)) {
            return;
        }
        task.missingSince = Long.MAX_VALUE;
        JobState begun = state.begun(self(), task.timeoutMillis);
        TaskRun run = new TaskRun(begun, now);
        runs.begin(task.name, run);
        agenda.add(task.name, run.deadline());
        book.update(task.name, begun);
        outputs.accept(
                new PartOutput.Notify(new TaskNotice.Run(book.topic(), task.name, task.declaration, begun.turn())));
    }
}
