package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.protocol.replica.DeadlineQueue;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.task.LocalTask.PendingPlan;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs, or the reminders of one topic, whose seats this node holds: starts due occurrences, and retries what
 * other nodes did not finish. Without the seat, it starts the attempts assigned to this node. It moves the replicated
 * state through {@link JobState.Phase}, and has a {@link TaskRun} for each attempt here. On the loop.
 */
public final class TaskRunner {

    /** The longest time between two reviews: the wall clock may have been set in between. */
    public static final long MAX_REVIEW_MILLIS = 60_000;

    /** The time until the next review if an update from another node may be imminent. */
    public static final long RECHECK_MILLIS = 250;

    private final StatePorts ports;
    private final long maxSkewMillis;
    private final ScheduleEntryTable table;
    private final ClaimView claims;
    private final LocalRuns runs;
    private final DeadlineQueue<String> deadlines;
    private final AttemptFailover failover;
    private final Planner planner;
    private final Consumer<StateOutput> outputs;
    private final WaitingTasks waiting;

    /** The tasks that have left {@link #waiting}, or found it empty, and have not begun yet. */
    private final Set<String> admitted = new HashSet<>();

    private long incarnation;
    private long now;

    /** Has the next ticks computed. A recurrence may be code of the application, so the reply may come later. */
    public interface Planner {

        /**
         * Requests a plan, which is passed to {@link TaskRunner#onPlanned}.
         *
         * @param after the last tick that is finished, as in {@link TickPlan#of}
         */
        void requestPlan(LocalTask task, long after, long wallMillis);
    }

    public TaskRunner(
            StatePorts ports,
            long maxSkewMillis,
            ScheduleEntryTable table,
            ClaimView claims,
            LocalRuns runs,
            DeadlineQueue<String> deadlines,
            AttemptFailover failover,
            Planner planner,
            Consumer<StateOutput> outputs) {
        this.ports = ports;
        this.maxSkewMillis = maxSkewMillis;
        this.table = table;
        this.claims = claims;
        this.runs = runs;
        this.waiting = new WaitingTasks(runs);
        this.deadlines = deadlines;
        this.failover = failover;
        this.planner = planner;
        this.outputs = outputs;
        this.incarnation = ports.incarnation();
    }

    /** Sets the monotonic time of the current input, in milliseconds. */
    public void setNow(long when) {
        now = when;
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }

    /** This node got or lost the seat. */
    public void onSeatChanged(LocalTask task, boolean held) {
        task.held = held;
        waiting.remove(task.name);
        admitted.remove(task.name);
        task.missingSince = Long.MAX_VALUE;
        clearPendingPlan(task);
    }

    /** This node got or lost the lease of an exclusive job. */
    public void onLeaseChanged(LocalTask task, boolean held) {
        task.lacksLease = !held;
        clearPendingPlan(task);
    }

    private void clearPendingPlan(LocalTask task) {
        task.pendingPlan = null;
        task.heldUpAt = Long.MAX_VALUE;
        runs.release(task.name);
    }

    /** How many runs are in progress on this node. */
    public int runningCount() {
        return runs.runningCount();
    }

    /** Interrupts all runs of this node. */
    void interruptAll() {
        runs.active().keySet().forEach(name -> intervene(name, WatchdogAction.STOP));
    }

    /** Stops waiting for the runs of this node, which other nodes repeat. */
    void requeueAll() {
        runs.active().forEach((name, run) -> {
            runs.finish(name, run, RunResult.REQUEUED);
            reconcile(name);
        });
    }

    /** This node has taken a new incarnation. Its runs continue under it. */
    public void onNewIncarnation(long later) {
        long former = incarnation;
        incarnation = later;
        for (String name : runs.active().keySet()) {
            JobState state = table.state(name);
            if (state != null && isRunningHere(state, former)) {
                table.update(
                        name,
                        state.runBy(
                                new RunOwner(ports.self(), later, runner(state).since())));
            }
        }
    }

    private boolean isRunningHere(JobState state, long asIncarnation) {
        return state.isRunning() && runner(state).is(ports.self(), asIncarnation);
    }

    private static RunOwner runner(JobState running) {
        return Objects.requireNonNull(running.runner());
    }

    /** Whether any task waits for a thread or the {@link RunLimit}. */
    public boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** Whether {@link #pollWaiting} has a task, as when the last one that it returned was skipped. */
    public boolean canResume() {
        return hasWaiting()
                && !waiting.startable(Math.min(1, runs.freeThreads())).isEmpty();
    }

    /** Removes and returns the waiting tasks for which there is a thread now. */
    public List<String> pollWaiting() {
        List<String> taken = waiting.startable(runs.freeThreads());
        taken.forEach(waiting::remove);
        admitted.addAll(taken);
        return taken;
    }

    /** This node runs none of the tasks any more. Runs in progress go on. */
    public void forgetWaiting() {
        waiting.clear();
        admitted.clear();
    }

    /** The {@link RunLimit} applies to other tasks than before. */
    public void onLimitChanged() {
        waiting.onLimitChanged();
    }

    /** Since when a task with the {@link RunLimit} waits, by the monotonic clock; {@link Long#MAX_VALUE} if none. */
    public long limitedSince() {
        return waiting.limitedSince();
    }

    /** As {@link #limitedSince}, but only while the {@link RunLimit} holds the task up. */
    public long heldUpSince() {
        return runs.isAtLimit() ? limitedSince() : Long.MAX_VALUE;
    }

    /** Whether other runs take the {@link RunLimit}. A task that waits for its own previous run does not count. */
    private boolean isHeldUp(String name) {
        return runs.isAtLimit() && runs.isLimited(name) && !runs.hasThread(name);
    }

    /** Enforces the deadlines of the local run, and replicates its result once it has one. */
    public void reconcile(String name) {
        JobState state = table.state(name);
        TaskRun run = runs.last(name);
        boolean isLocal = state != null && isRunningHere(state, incarnation);
        if (run != null) {
            supervise(name, run, isLocal && state != null && state.attempt().interrupt());
        }
        if (state == null || !isLocal) {
            return;
        }
        if (run == null
                || !run.is(state.occurrence().scheduledFor(), state.occurrence().attempt())) {
            // The entry shows a run that this node does not have.
            complete(name, state.requeued(wall()));
        } else if (run.isActive()) {
            refresh(name, state);
        } else {
            JobState passedOn = run.result().payloadRefused() ? failover.passedOn(name, state, wall()) : null;
            if (passedOn != null) {
                table.update(name, passedOn);
            } else {
                complete(name, state.ended(runner(state), run.result(), run.backoff(), wall()));
            }
        }
    }

    private void supervise(String name, TaskRun run, boolean interruptRequested) {
        WatchdogAction action = run.check(interruptRequested, now);
        if (run.deadline() != TaskRun.NO_DEADLINE) {
            deadlines.add(name, run.deadline());
        }
        if (action != null) {
            if (action.kind() == WatchdogAction.Kind.ABANDON) {
                runs.onAbandoned(name);
            }
            intervene(name, action);
        }
    }

    private void intervene(String name, WatchdogAction action) {
        outputs.accept(new StateOutput.Notify(new TaskNotice.Intervene(table.topic(), name, action)));
    }

    private void complete(String name, JobState ended) {
        table.update(name, failover.afterLocalRun(name, ended));
    }

    /** Begins an attempt that is assigned to this node. Called while this node takes part, without the seat. */
    public void runIfAssigned(LocalTask task) {
        JobState state = table.state(task.name);
        if (state != null && state.isRunning()) {
            trackIfUnknown(task, runner(state));
        }
        if (state == null || !state.isAwaitingRetry() || state.isBlockedByPause()) {
            return;
        }
        long wall = wall();
        // If this node cannot begin the attempt, the holder of the seat takes it over.
        if (failover.isAssignedHere(task.name, state, wall) && !runs.isBlocked(task.name) && runs.isFitFor(task.name)) {
            runAssigned(task, state, wall);
        }
    }

    private void runAssigned(LocalTask task, JobState state, long wall) {
        task.runsNext = true;
        if (state.due() > wall || !isCurrent(task) || task.lacksLease || isLeftToNonMember(task)) {
            deadlines.add(
                    task.name,
                    now + (state.due() > wall ? Math.min(MAX_REVIEW_MILLIS, state.due() - wall) : RECHECK_MILLIS));
        } else if (canBeginOrEnqueue(task)) {
            retry(task, state);
        } else if (wall < AttemptFailover.extendAt(state)) {
            deadlines.add(task.name, now + AttemptFailover.extendAt(state) - wall);
        } else {
            table.update(task.name, Objects.requireNonNullElse(AttemptFailover.extended(state, wall), state));
        }
    }

    /** Writes the entry again from time to time, so that it does not expire. */
    private void refresh(String name, JobState state) {
        table.update(name, state);
        deadlines.add(name, now + MAX_REVIEW_MILLIS);
    }

    /** Runs a task, or watches its run on another node. Called while this node holds the seat. */
    public void runIfDue(LocalTask task) {
        task.runsNext = true;
        JobState state = table.state(task.name);
        if (!isCurrent(task) || isLeftToNonMember(task)) {
            // Other nodes may have taken the task over, or have a later state of it.
            deadlines.add(task.name, now + RECHECK_MILLIS);
        } else if (mayBeStale(task) && (state == null || !state.isStarted())) {
            // The task is reviewed again when this node gets its lease.
        } else if (table.entry(task.name) == null) {
            requestPlan(task, 0);
        } else if (state != null) {
            switch (state.phase()) {
                case SCHEDULED -> onScheduled(task, state);
                case RUNNING -> onRunning(task, state);
                case RETRY_PENDING -> onRetryPending(task, state);
            }
        }
    }

    /** Whether the task may be with a node that is no member, whose progress a write of this node would replace. */
    private boolean mayBeStale(LocalTask task) {
        return ports.alwaysLeased() && task.lacksLease;
    }

    /**
     * Whether a member that cannot use its database may run the task too. It cannot take a lease or record a run, and
     * does not know the reminders that this node or its peers have set.
     */
    private boolean isLeftToNonMember(LocalTask task) {
        if (!ports.defersWork().getAsBoolean() || ports.alwaysLeased() || task.exclusive || runs.isLimited(task.name)) {
            return false;
        }
        ScheduleEntry entry = table.entry(task.name);
        if (entry == null || entry.topic().equals(ScheduleCodec.JOBS)) {
            return true;
        }
        // A former process of the same name, as in a StatefulSet, may have been linked with that member.
        MemberLiveness writer = ports.roster().apply(entry.writer());
        return writer == null || Long.compareUnsigned(entry.revision(), writer.incarnation()) < 0;
    }

    /** A run may read maps, which are synchronized separately. */
    private boolean isCurrent(LocalTask task) {
        return claims.isCurrent(task.exclusive, now, wall())
                && table.isSynchronized()
                && !ports.isStarting().getAsBoolean();
    }

    /** Waits for the tick, and then requests the plan with which the run starts. */
    private void onScheduled(LocalTask task, JobState state) {
        refresh(task.name, state);
        long wall = wall();
        long after = Math.max(state.previous(), table.reached(task.name));
        long due = state.due();
        if (state.isBlockedByPause()) {
            // An operator has paused the job.
            task.heldUpAt = Long.MAX_VALUE;
        } else if (after > wall + maxSkewMillis) {
            requestPlan(task, 0);
        } else if (due <= after) {
            requestPlan(task, after);
        } else if (due > wall) {
            deadlines.add(task.name, now + Math.min(MAX_REVIEW_MILLIS, due - wall));
        } else if (isPlanPending(task)) {
            deadlines.add(task.name, now + MAX_REVIEW_MILLIS);
        } else if (reassigned(task, state) != null) {
            requestPlan(task, after);
        } else if (canBeginOrEnqueue(task)) {
            runs.reserve(task.name);
            requestPlan(task, after);
        } else if (!task.lacksLease && isHeldUp(task.name)) {
            task.heldUpAt = Math.min(task.heldUpAt, wall);
        }
    }

    /** Waits for the backoff, or for the node to which the attempt is assigned. */
    private void onRetryPending(LocalTask task, JobState state) {
        refresh(task.name, state);
        long wall = wall();
        boolean elsewhere = failover.isAssignedElsewhere(task.name, state);
        // The assignee may be gone when the backoff ends, so the task is reviewed then in any case.
        long due = elsewhere && state.due() <= wall ? state.notBefore() : state.due();
        if (state.isTooLate(state.occurrence().scheduledFor(), state.due())) {
            // The retry will not run, so later ticks wait only until it can be given up.
            due = state.occurrence().scheduledFor() + state.definition().notLaterMillis() + 1;
        }
        if (state.isBlockedByPause()) {
            // An operator has paused the job.
        } else if (due > wall && !state.isRetryFromTheFuture(wall + maxSkewMillis)) {
            task.runsNext = !elsewhere;
            deadlines.add(task.name, now + Math.min(MAX_REVIEW_MILLIS, due - wall));
        } else {
            retry(task, state);
        }
    }

    /** Waits until the run ends, or fails over if its node is gone. */
    private void onRunning(LocalTask task, JobState state) {
        RunOwner runner = runner(state);
        long grace = runner.graceMillis(ports, incarnation);
        if (grace == Long.MAX_VALUE) {
            task.runsNext = runner.node().equals(ports.self());
            task.missingSince = Long.MAX_VALUE;
            deadlines.add(task.name, now + MAX_REVIEW_MILLIS);
            return;
        }
        task.missingSince = Math.min(task.missingSince, now);
        long until = (trackIfUnknown(task, runner) ? task.unknownSince : task.missingSince) + grace;
        if (now < until) {
            deadlines.add(task.name, until);
            return;
        }
        JobState orphaned = state.orphaned(runner, wall());
        if (orphaned.isAwaitingRetry() && !orphaned.isBlockedByPause()) {
            retry(task, orphaned);
        } else if (!mayBeStale(task)) {
            table.update(task.name, orphaned);
        }
    }

    /** Whether the roster does not know the node of a run, as when all nodes were replaced. */
    private boolean trackIfUnknown(LocalTask task, RunOwner runner) {
        boolean unknown = !runner.node().equals(ports.self()) && ports.roster().apply(runner.node()) == null;
        if (unknown && !runner.equals(task.unknownRunner)) {
            task.unknownRunner = runner;
            task.unknownSince = now;
        }
        return unknown;
    }

    private void retry(LocalTask task, JobState state) {
        if (mayBeStale(task)) {
            return;
        }
        if (state.isTooLate(state.occurrence().scheduledFor(), wall())) {
            table.update(task.name, state.abandoned(self(), "it is too late for another attempt", wall()));
        } else {
            begin(task, state);
        }
    }

    /** The state with the attempt for another node, if a run that ignores its interrupt is in the way here. */
    private @Nullable JobState reassigned(LocalTask task, JobState state) {
        return runs.isBlocked(task.name) ? failover.reassigned(task.name, state, wall()) : null;
    }

    private RunOwner self() {
        return new RunOwner(ports.self(), incarnation, wall());
    }

    /**
     * Whether a run can begin now. It queues behind the waiting tasks, or one that is always due would starve them. A
     * task that lacks its lease is reviewed when it gets it.
     */
    private boolean canBeginOrEnqueue(LocalTask task) {
        if (task.lacksLease) {
            return false;
        }
        if (runs.hasCapacityFor(task.name) && (admitted.contains(task.name) || !canResume())) {
            admitted.add(task.name);
            return true;
        }
        admitted.remove(task.name);
        waiting.add(task.name, now);
        return false;
    }

    private void requestPlan(LocalTask task, long after) {
        deadlines.add(task.name, now + MAX_REVIEW_MILLIS);
        if (!isPlanPending(task)) {
            task.pendingPlan = new PendingPlan(after, table.entry(task.name), now);
            planner.requestPlan(task, after, wall());
        }
    }

    /** Whether a plan was requested recently, and the client has not responded yet or has failed. */
    private boolean isPlanPending(LocalTask task) {
        PendingPlan open = task.pendingPlan;
        return open != null && now - open.requestedAt() < MAX_REVIEW_MILLIS;
    }

    /**
     * The client has computed the plan.
     *
     * @param plan null if it failed. It is requested again in a minute; until then the thread is free for others.
     */
    public void onPlanned(LocalTask task, long after, @Nullable TickPlan plan) {
        PendingPlan pending = task.pendingPlan;
        if (pending == null || pending.after() != after || !task.held) {
            return;
        }
        if (plan == null) {
            runs.release(task.name);
            return;
        }
        String name = task.name;
        boolean skipped = plan.hasMissedSince(task.heldUpAt, task.definition, wall());
        clearPendingPlan(task);
        ScheduleEntry entry = table.entry(name);
        if (!Objects.equals(entry, pending.entry()) || !isCurrent(task)) {
            return;
        }
        if (skipped) {
            outputs.accept(new StateOutput.Notify(new RunSkipped(table.topic(), name)));
        }
        JobState state = entry == null ? JobState.newJob(task.definition) : entry.state();
        if (state != null && plan.run() == 0) {
            table.update(name, state.planned(plan));
            if (plan.following() == 0) {
                // No tick follows. The request stays pending, so that it is repeated in a minute and not at once.
                task.pendingPlan = pending;
            }
        } else if (task.lacksLease) {
            // The request stays pending until the lease is there, or it would be repeated at once.
            task.pendingPlan = pending;
        } else if (state != null && !begin(task, state.planned(plan))) {
            // The task waits with its due tick in the entry. Without one, it would be planned again at once.
            table.update(name, state.planned(plan.notStarted()));
        }
    }

    /** Starts the attempt, or assigns it to another node. Returns false if the task has to wait. */
    private boolean begin(LocalTask task, JobState state) {
        JobState elsewhere = reassigned(task, state);
        if (elsewhere != null) {
            table.update(task.name, elsewhere);
            return true;
        }
        if (!canBeginOrEnqueue(task)) {
            return false;
        }
        task.missingSince = Long.MAX_VALUE;
        JobState started = state.started(self(), task.timeoutMillis);
        TaskRun run = new TaskRun(started, task.backoff, now);
        admitted.remove(task.name);
        runs.begin(task.name, run);
        deadlines.add(task.name, run.deadline());
        table.update(task.name, started);
        outputs.accept(new StateOutput.Notify(
                new TaskNotice.Run(table.topic(), task.name, task.definition, started.occurrence())));
        return true;
    }
}
