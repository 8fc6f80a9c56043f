package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.protocol.replica.DeadlineQueue;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.ClaimOptions;
import io.barrel.p2p.internal.state.claim.ClaimOptions.Placement;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.GroupNames;
import io.barrel.p2p.internal.state.task.AttemptFailover;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.LeaseWanted;
import io.barrel.p2p.internal.state.task.LocalRuns;
import io.barrel.p2p.internal.state.task.LocalTask;
import io.barrel.p2p.internal.state.task.PreviousRecurrence;
import io.barrel.p2p.internal.state.task.Redefinition;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.internal.state.task.ScheduleEntryTable;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TaskRunner;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the jobs of this node. For each job whose seat this node holds, it starts the occurrences that are due,
 * and retries those that other nodes did not finish. On the loop.
 */
public final class JobScheduler {

    /** The names of the groups whose participants may run a job. */
    public static final GroupNames NAMES = new GroupNames("job:", "a job", Schedules.MAX_NAME);

    /** How often a node on standby checks whether others still have the job. */
    private static final long CHECK_MILLIS = 1_000;

    private final StatePorts ports;
    private final ScheduleEntryTable table;
    private final ClaimView claims;
    private final DeadlineQueue<String> deadlines;
    private final Consumer<StateOutput> outputs;
    private final LocalRuns runs;
    private final TaskRunner taskRunner;
    private final DisabledJobs turnedOff;
    private final JobStartup startup;

    /** The state before a new revision, for jobs that have not been reviewed since. */
    private final Map<String, JobState> replaced = new HashMap<>();

    private final Map<String, LocalJob> jobs = new TreeMap<>();
    private boolean retiring;
    private boolean suspended;
    private long now;

    public JobScheduler(
            StatePorts ports,
            long maxSkewMillis,
            ScheduleEntryTable table,
            ClaimView claims,
            LocalRuns runs,
            DeadlineQueue<String> deadlines,
            Consumer<StateOutput> outputs) {
        this.ports = ports;
        this.table = table;
        this.claims = claims;
        this.deadlines = deadlines;
        this.outputs = outputs;
        this.runs = runs;
        this.taskRunner = new TaskRunner(
                ports,
                maxSkewMillis,
                table,
                claims,
                runs,
                deadlines,
                new AttemptFailover(ports, claims, NAMES::group),
                this::requestPlan,
                outputs);
        this.turnedOff = new DisabledJobs(ports, table, claims, deadlines);
        JobOperations operations = new JobOperations(ports, table, claims);
        this.startup = new JobStartup(
                table::isSynchronized,
                ports.isStarting(),
                command -> operations.apply(command.job(), command.operation(), jobs.get(command.job())),
                outputs);
    }

    /** Sets the monotonic time of the current input, in milliseconds. */
    public void setNow(long when) {
        now = when;
        taskRunner.setNow(when);
    }

    /** Runs the jobs whose seats this node holds. */
    public TaskRunner taskRunner() {
        return taskRunner;
    }

    public void declare(ScheduleCommand.Declare declare) {
        TaskDefinition definition = declare.definition();
        LocalJob job = jobs.computeIfAbsent(declare.job(), name -> {
            LocalJob added = new LocalJob(name, definition);
            added.delayed = declare.initialDelayMillis() != 0;
            added.readyAt = now + declare.initialDelayMillis();
            added.readyAtWall = wall() + declare.initialDelayMillis();
            added.exclusive = declare.exclusive() || ports.alwaysLeased();
            added.lacksLease = added.exclusive;
            return added;
        });
        job.timeoutMillis = declare.timeoutMillis();
        job.backoff = declare.backoff();
        if (!job.definition.equals(definition)) {
            job.definition = definition;
            job.reconciled = false;
        }
    }

    /** Whether the application on this node has any job. */
    public boolean hasAny() {
        return !jobs.isEmpty();
    }

    /** Whether the application on this node has that job. */
    public boolean has(String name) {
        return jobs.containsKey(name);
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }

    public void turnOff(String name, boolean off) {
        turnedOff.set(name, off, now);
    }

    /** Whether somebody has paused a job or turned it off, so that it needs no node. */
    public boolean isStopped(String name) {
        JobState state = table.state(name);
        return state != null && (state.control().off() || state.control().paused());
    }

    /** Takes the operations on jobs. */
    public JobStartup startup() {
        return startup;
    }

    /** Null unless the job has been on standby for longer than a rollout explains. */
    public @Nullable JobConflict conflict(String name) {
        LocalJob job = jobs.get(name);
        if (job == null || job.standby == null || retiring || suspended) {
            return null;
        }
        JobState state = table.state(name);
        List<NodeId> nodes = job.standby.settledNodes(now);
        return state == null || nodes.isEmpty()
                ? null
                : new JobConflict(name, job.definition, state.definition(), nodes);
    }

    /** An entry has replaced one with that state. */
    public void onEntryReplaced(ScheduleEntry entry, @Nullable JobState before) {
        JobState state = entry.state();
        replaced.remove(entry.name());
        if (before == null || state == null) {
            return;
        }
        if (entry.step() == 0 && !entry.writer().equals(ports.self())) {
            replaced.put(entry.name(), before);
        }
    }

    public void withdraw(String name) {
        LocalJob job = jobs.remove(name);
        if (job != null) {
            leaveGroup(job);
            wantLease(job, false);
        }
    }

    /** This node got or lost the seat of a job. Returns whether it has that job. */
    public boolean onSeatChanged(String name, boolean held) {
        LocalJob job = jobs.get(name);
        if (job != null) {
            taskRunner.onSeatChanged(job, held);
        }
        return job != null;
    }

    /** Begins no more runs, and leaves the jobs to other nodes. */
    public void retire() {
        retiring = true;
        jobs.values().forEach(this::leaveGroup);
    }

    /** Leaves the jobs to other nodes while this one cannot hold their state. Returns the jobs of this node. */
    public Set<String> suspend(boolean isSuspended) {
        suspended = isSuspended;
        if (suspended) {
            jobs.values().forEach(this::leaveGroup);
        }
        return jobs.keySet();
    }

    /** The jobs whose seat this node holds. */
    public Set<String> heldJobs() {
        Set<String> held = new LinkedHashSet<>();
        jobs.values().stream().filter(job -> job.held).forEach(job -> held.add(job.name));
        return held;
    }

    /** Reviews a job: joins its group, and runs it if it is due here. */
    public void review(String name) {
        restore(name);
        taskRunner.reconcile(name);
        LocalJob job = jobs.get(name);
        if (job == null) {
            turnedOff.review(name, now);
            return;
        }
        job.runsNext = false;
        if (!retiring && !suspended && isReady(job)) {
            participate(job);
            if (job.joined && job.fit != runs.isFitFor(name)) {
                job.fit = !job.fit;
                outputs.accept(new StateOutput.SubmitCommand(new ClaimCommand.Fit(NAMES.group(name), job.fit)));
            }
            if (job.held) {
                clearOffFlag(name);
                runIfDue(job);
            } else if (job.joined) {
                taskRunner.runIfAssigned(job);
            }
        }
        wantLease(job, job.runsNext);
    }

    /** While the application starts, only a run that was asked for begins. */
    private void runIfDue(LocalJob job) {
        JobState state = table.state(job.name);
        if (now >= startup.holdUntil() || (state != null && state.control().requested() != 0)) {
            taskRunner.runIfDue(job);
        } else {
            job.runsNext = true;
            deadlines.add(job.name, Math.min(startup.holdUntil(), now + CHECK_MILLIS));
        }
    }

    /** The holder of the seat keeps the lease between runs, and leaves it to another node for an attempt there. */
    private void wantLease(LocalJob job, boolean wanted) {
        if (job.exclusive && job.leaseWanted != wanted) {
            job.leaseWanted = wanted;
            job.lacksLease = true;
            outputs.accept(new StateOutput.Notify(new LeaseWanted(NAMES.group(job.name), wanted)));
        }
    }

    /** As {@link ScheduleCommand.Leased}. */
    public void onLeased(String name, boolean held) {
        LocalJob job = jobs.get(name);
        if (job != null && job.exclusive) {
            taskRunner.onLeaseChanged(job, held);
        }
    }

    /** Restores the progress that the writer of a new revision had not received. */
    private void restore(String name) {
        JobState before = replaced.remove(name);
        JobState state = table.state(name);
        JobState restored = before == null || state == null ? null : Redefinition.restoredJob(before, state, wall());
        if (restored != null) {
            table.update(name, restored);
        }
    }

    /** A node that could not see this one has marked the job as off. */
    private void clearOffFlag(String name) {
        JobState state = table.state(name);
        if (state != null && state.control().off() && table.isSynchronized()) {
            table.update(name, state.with(state.control().withOff(false)));
        }
    }

    /** During its initial delay this node is among those that have the job, but takes no seat. */
    private boolean isReady(LocalJob job) {
        if (!job.delayed) {
            return true;
        }
        long left = Math.min(job.readyAt - now, job.readyAtWall - wall());
        if (left <= 0) {
            job.delayed = false;
            abstain(job, 0);
            return true;
        }
        if (!job.joined) {
            joinGroup(job);
            abstain(job, job.readyAt - now);
        }
        deadlines.add(job.name, now + Math.min(left, CHECK_MILLIS));
        return false;
    }

    private void abstain(LocalJob job, long millis) {
        if (job.joined && !job.held) {
            outputs.accept(new StateOutput.SubmitCommand(new ClaimCommand.Resign(NAMES.group(job.name), millis)));
        }
    }

    private void participate(LocalJob job) {
        String group = NAMES.group(job.name);
        if (claims.group(group).yields()) {
            // The job is that of another application, so its definition stays.
            job.reconciled = false;
            job.standby = null;
            joinGroup(job);
            return;
        }
        JobState state = table.state(job.name);
        boolean same = state == null || state.definition().equals(job.definition);
        if (state != null && (!same || state.control().off()) && !job.reconciled) {
            if (table.isSynchronized() && !claims.mayYetYield(group)) {
                redeclare(job, state, wall());
                same = true;
            } else {
                deadlines.add(job.name, now + TaskRunner.RECHECK_MILLIS);
            }
        }
        // A job that is off is reconciled only by its declaration, which skips the ticks of that time.
        job.reconciled |= state != null && same && !state.control().off() && table.isSynchronized();
        if (state == null || same || !job.reconciled) {
            job.standby = null;
            joinGroup(job);
        } else {
            standBy(job, state);
        }
    }

    /** Another node has written a later definition. The nodes that have it run the job, as long as there are any. */
    private void standBy(LocalJob job, JobState state) {
        leaveGroup(job);
        JobStandby standby = job.standby == null ? new JobStandby(ports) : job.standby;
        job.standby = standby;
        if (standby.hasExpired(claims.group(NAMES.group(job.name)).participants(), now) && table.isSynchronized()) {
            // Only the lease shows whether a node that is no member has the job.
            job.runsNext = ports.alwaysLeased();
            if (!job.runsNext || !job.lacksLease) {
                redeclare(job, state, standby.resumesFrom(state));
                joinGroup(job);
                return;
            }
        }
        deadlines.add(job.name, now + CHECK_MILLIS);
    }

    /** Writes the definition of this node, whose ticks count from that time on. */
    private void redeclare(LocalJob job, JobState state, long since) {
        job.reconciled = true;
        JobState declared = Redefinition.declared(state.with(state.control().withOff(false)), job.definition, since);
        boolean skipsTicks = state.control().off() && !DisabledJobs.mayBeAway(state, wall());
        table.declare(job.name, skipsTicks ? Redefinition.fromNow(declared, wall()) : declared);
    }

    private void joinGroup(LocalJob job) {
        if (!job.joined) {
            job.joined = true;
            job.fit = true;
            ClaimOptions seat = new ClaimOptions(1, Placement.SPREAD, false, 0, false, 1, 0, job.exclusive);
            outputs.accept(new StateOutput.SubmitCommand(new ClaimCommand.Enter(NAMES.group(job.name), seat, false)));
        }
    }

    private void leaveGroup(LocalJob job) {
        if (job.joined) {
            job.joined = false;
            taskRunner.onSeatChanged(job, false);
            wantLease(job, false);
            outputs.accept(new StateOutput.SubmitCommand(new ClaimCommand.Quit(NAMES.group(job.name))));
        }
    }

    /** The client has computed the plan of a job; null if it could not. */
    public void onPlanned(String name, long after, @Nullable TickPlan plan) {
        LocalJob job = jobs.get(name);
        if (job != null) {
            taskRunner.onPlanned(job, after, plan);
        }
    }

    private void requestPlan(LocalTask job, long after, long wallMillis) {
        JobState state = table.state(job.name);
        PreviousRecurrence former =
                state == null || after == 0 ? null : state.control().previousRecurrence();
        outputs.accept(new StateOutput.Notify(new ScheduleNotice.PlanRequested(job.name, after, wallMillis, former)));
    }
}
