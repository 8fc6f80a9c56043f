package io.barrel.p2p.internal.state.schedule;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.CapacityLimit;
import io.barrel.p2p.internal.protocol.replica.CatchUp;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.DeadlineQueue;
import io.barrel.p2p.internal.protocol.replica.DurableState;
import io.barrel.p2p.internal.protocol.replica.ImportCommand;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.Replica;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReviewQueue;
import io.barrel.p2p.internal.protocol.replica.SnapshotCommand;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.protocol.replica.SyncPorts;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.NameSharing;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.internal.state.job.JobScheduler;
import io.barrel.p2p.internal.state.job.JobScopes;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import io.barrel.p2p.internal.state.job.ScheduleNotice;
import io.barrel.p2p.internal.state.job.ScheduleView;
import io.barrel.p2p.internal.state.reminder.ApplyCommand;
import io.barrel.p2p.internal.state.reminder.CheckCommand;
import io.barrel.p2p.internal.state.reminder.ReminderCommand;
import io.barrel.p2p.internal.state.reminder.ReminderHold;
import io.barrel.p2p.internal.state.reminder.ReminderImport;
import io.barrel.p2p.internal.state.reminder.ReminderNames;
import io.barrel.p2p.internal.state.reminder.ReminderScheduler;
import io.barrel.p2p.internal.state.reminder.ReminderTopic;
import io.barrel.p2p.internal.state.reminder.ReminderView;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.LocalRuns;
import io.barrel.p2p.internal.state.task.RunDrainer;
import io.barrel.p2p.internal.state.task.RunLimit;
import io.barrel.p2p.internal.state.task.RunQuotas;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.internal.state.task.ScheduleEntryTable;
import io.barrel.p2p.internal.state.task.TaskRunner;
import io.barrel.p2p.internal.state.task.UnattendedDetector;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.schedule.JobFailed;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.JobUnattended;
import io.barrel.p2p.schedule.ScheduleConfig;
import io.barrel.p2p.schedule.Schedules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replicates jobs, reminders and their state to every node (docs/contributing/protocol.md, Schedules). The node that
 * holds the seat of a job or a reminder runs it.
 *
 * <p>It is confined to the loop, except for the methods that say "any thread". They read views, the clock and a
 * volatile field.
 */
public final class ScheduleReplica implements DurableState {

    /** The name of this replicated state. */
    public static final String NAME = ScheduleCodec.REPLICA;

    /** The shortest time for which a job that no node has is kept. */
    static final long RETENTION_MILLIS = 7 * 86_400_000L;

    private final Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects;
    private final Replica replica;
    private final StatePorts ports;

    private final JobScopes scopes;
    private final ScheduleEntryTable jobs;
    private final ReviewQueue changed = new ReviewQueue(job -> 1);
    private final ScheduleView view = new ScheduleView();
    private final DeadlineQueue<String> deadlines = new DeadlineQueue<>(Comparator.naturalOrder());
    private final RunQuotas quotas;
    private final LocalRuns runs;
    private final JobScheduler scheduler;
    private final UnattendedDetector unattendedDetector;
    private final ReminderScheduler reminders;
    private final RunDrainer drainer;
    private final PacedOutputs retirement;
    private long now;
    private long wakeAt = Long.MAX_VALUE;
    private boolean suspended;
    private boolean retiring;
    private volatile long heldUpSince = Long.MAX_VALUE;

    /** Creates a replica that knows no jobs and no reminders yet. */
    public ScheduleReplica(
            ScheduleConfig config,
            ReplicaConfig replica,
            StatePorts ports,
            SyncPorts sync,
            ClaimView claims,
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        this.effects = effects;
        this.ports = ports;
        SchedulePolicy policy = new SchedulePolicy(ports.clock(), ports.wallMillis());
        this.replica =
                new Replica(replica, policy, policy, sync, ports.random(), effects.nested(this::onReplicaOutput));
        this.drainer = new RunDrainer(config.stopTimeout().toMillis());
        this.retirement = new PacedOutputs(effects::emit);
        long maxSkewMillis = replica.maxClockSkew().toMillis();
        this.quotas = new RunQuotas(config.threads());
        this.scopes = new JobScopes(ports, claims, this.replica::get, this::put);
        this.jobs = new ScheduleEntryTable(
                ScheduleCodec.JOBS,
                ports,
                maxSkewMillis,
                this::isSynchronized,
                state -> RETENTION_MILLIS + ScheduleEntryTable.MARGIN_MILLIS,
                scopes::write);
        this.runs = new LocalRuns(ScheduleCodec.JOBS, quotas);
        this.unattendedDetector = new UnattendedDetector(claims, JobScheduler.NAMES);
        this.scheduler = new JobScheduler(ports, maxSkewMillis, jobs, claims, runs, deadlines, this::output);
        this.reminders = new ReminderScheduler(
                ports, maxSkewMillis, this::isSynchronized, claims, quotas, this::put, this::output);
    }

    /** Whether a group of claims is that of a topic of reminders, to which no scope applies. */
    public static boolean isTopic(String group) {
        return ReminderTopic.NAMES.matches(group);
    }

    private void output(StateOutput output) {
        if (retiring && output instanceof StateOutput.SubmitCommand) {
            retirement.add(output);
        } else {
            effects.emit(output);
        }
    }

    private boolean isSynchronized() {
        return replica.isSynchronized(now);
    }

    @Override
    public SyncView sync() {
        return replica.sync();
    }

    /** How many anti-entropy sessions with other nodes have completed. */
    public long completedSyncs() {
        return replica.sessionsCompleted();
    }

    /** Brings this replica up to date after a pause. */
    public CatchUp catchUp() {
        return replica.catchUp();
    }

    private void put(ReplicaEntry entry) {
        replica.handle(new ReplicaInput.Put(entry), now);
    }

    @Override
    public String name() {
        return NAME;
    }

    /** The jobs. Any thread. */
    public ScheduleView view() {
        return view;
    }

    /** The earliest {@link TaskRunner#heldUpSince} of the jobs and all topics. Any thread. */
    public long heldUpSince() {
        return heldUpSince;
    }

    /** The reminders. Any thread. */
    public ReminderView reminders() {
        return reminders.view();
    }

    /** As {@link ReminderScheduler#prepare}. Any thread. */
    public ReplicaEntry prepare(String topic, String name, JobState state, Instant time) {
        return reminders.prepare(topic, name, state, time);
    }

    @Override
    public void handle(StateInput input, long when) {
        now = when;
        scheduler.setNow(when);
        reminders.onInput(input, when);
        changed.onInput(input);
        if (input instanceof ReplicaInput replicaInput) {
            replica.handle(replicaInput, now);
        } else if (input instanceof StateInput.Execute submitted) {
            execute(submitted.command());
        } else if (input instanceof StateInput.Notified notified) {
            onNotice(notified.notice());
        } else if (input instanceof StateInput.MemberChanged) {
            // That member may have run a job whose seat this node holds.
            scheduler.heldJobs().forEach(changed::addInBulk);
            reminders.onMemberChanged();
        } else if (input instanceof StateInput.IncarnationChanged reincarnated) {
            onNewIncarnation(reincarnated);
        } else if (input instanceof StateInput.WakeUp) {
            wakeAt = Long.MAX_VALUE;
            retirement.onWakeUp();
        } else if (input instanceof StateInput.Leaving) {
            // Claims hand the seats over.
            scheduler.startup().onLeaving();
        } else if (input instanceof StateInput.KeepTombstones) {
            // Each entry says itself when it is archived.
        } else {
            throw new UnhandledCaseException(input);
        }
        if (suspended != (sync().phase() == SyncView.Phase.FULL)) {
            // A full replica suspends this node, or it would keep seats whose jobs and reminders it never runs.
            suspended = !suspended;
            scheduler.suspend(suspended).forEach(changed::addInBulk);
            reminders.suspend(suspended);
        }
        scheduler.startup().check(now);
        // After a pause, runs wait for a neighbour: one that no peer learns of would be repeated after a failover.
        if (!ports.pauses().health().awaitsAcknowledgement()) {
            review();
            scheduleWakeup();
        }
        wakeAt(Math.min(retirement.nextBatchAt(now), scheduler.startup().nextCheckAt()));
    }

    private void execute(StateCommand command) {
        if (command instanceof ScheduleCommand.Operate operate) {
            scheduler.startup().submit(operate, now);
        } else {
            effects.emit(new StateOutput.CommandCompleted(command, apply(command)));
        }
    }

    private void onNotice(StateNotice notice) {
        if (notice instanceof SeatNotice seat && JobScheduler.NAMES.matches(seat.group())) {
            String job = JobScheduler.NAMES.name(seat.group());
            if (scheduler.onSeatChanged(job, seat instanceof SeatNotice.Granted)) {
                changed.add(job);
            }
        } else if (notice instanceof SeatNotice seat && ReminderTopic.NAMES.matches(seat.group())) {
            reminders.onSeatNotice(seat);
        } else if (notice instanceof NameSharing.Changed shared && JobScheduler.NAMES.matches(shared.group())) {
            changed.add(JobScheduler.NAMES.name(shared.group()));
        }
    }

    private void onNewIncarnation(StateInput.IncarnationChanged reincarnated) {
        if (reincarnated.clockSetBack()) {
            // Entries from the future are replaced by what other nodes know. If none knows the job, it starts again.
            jobs.futureDatedEntries().forEach(this::discard);
            replica.resynchronize();
        }
        scheduler.taskRunner().onNewIncarnation(reincarnated.incarnation());
        reminders.onNewIncarnation(reincarnated.incarnation(), reincarnated.clockSetBack());
    }

    private void discard(ScheduleEntry entry) {
        replica.discard(scopes.key(entry.name()), now);
        removeJob(entry.name());
    }

    private CommandResult apply(StateCommand command) {
        if (command instanceof ReminderCommand.Set set && !fits(set)) {
            return CommandResult.full(sync().memory());
        }
        if (command instanceof ReminderCommand reminderCommand) {
            return reminders.apply(reminderCommand);
        }
        if (command instanceof CheckCommand check) {
            return check.apply(replica, reminders);
        }
        if (command instanceof ApplyCommand prepared) {
            return prepared.apply(replica, ports.clock(), this::put);
        }
        if (command instanceof ReminderHold.Command hold) {
            return hold.apply(replica, reminders, ports.wallMillis().getAsLong(), this::put);
        }
        if (command instanceof SnapshotCommand snapshot) {
            return snapshot.apply(replica);
        }
        if (command instanceof ImportCommand entries) {
            return entries.apply(
                    replica, entry -> false, new ReminderImport(replica, reminders, ports, this::put), ports);
        }
        if (command instanceof ScheduleCommand.Declare declare) {
            if (jobs.entry(declare.job()) == null && jobs.all().size() >= Schedules.MAX_JOBS) {
                return CommandResult.full(
                        "the cluster has " + Schedules.MAX_JOBS + " jobs, which is the maximum",
                        CapacityLimit.untilRestart("jobs"));
            }
            scheduler.declare(declare);
            changed.add(declare.job());
        } else if (command instanceof ScheduleCommand.Leased leased) {
            onLeased(leased.group(), leased.held());
        } else if (command instanceof ScheduleCommand.Limit limit) {
            setLimit(limit.limit());
        } else if (command instanceof ScheduleCommand.TurnOff turnOff) {
            scheduler.turnOff(turnOff.job(), turnOff.off());
            changed.add(turnOff.job());
        } else if (command instanceof ScheduleCommand.Starting starting) {
            scheduler.startup().setStarting(starting.starting());
            scheduler.heldJobs().forEach(changed::addInBulk);
        } else if (command instanceof ScheduleCommand.Withdraw withdraw) {
            scheduler.withdraw(withdraw.job());
            view.setConflict(withdraw.job(), null);
        } else if (command instanceof ScheduleCommand.Planned planned) {
            scheduler.onPlanned(planned.job(), planned.after(), planned.plan());
            changed.add(planned.job());
        } else if (command instanceof ScheduleCommand.Ended ended) {
            runs.end(ended.job(), ended.scheduledFor(), ended.attempt(), ended.result());
            changed.add(ended.job());
        } else if (command instanceof ScheduleCommand.StoreCopy copy) {
            replica.handle(new ReplicaInput.Delta(copy.from(), copy.entries()), now);
            return copy.entries().stream().allMatch(this::isKnown)
                    ? CommandResult.DONE
                    : CommandResult.refused("an entry was not accepted");
        } else if (command instanceof ScheduleCommand.WallClockChanged) {
            scheduler.heldJobs().forEach(changed::addInBulk);
            reminders.onWallClockChanged();
        } else if (command instanceof ScheduleCommand.Retire) {
            retiring = true;
            drainer.begin(now);
            reminders.retire();
            scheduler.retire();
        } else {
            throw new UnhandledCaseException(command);
        }
        return CommandResult.DONE;
    }

    private void setLimit(RunLimit limit) {
        RunLimit former = quotas.limit();
        quotas.setLimit(limit);
        scheduler.taskRunner().onLimitChanged();
        (limit.max() == former.max()
                        ? difference(limit.jobs(), former.jobs())
                        : limit.jobs().stream().sorted())
                .forEach(changed::addInBulk);
        difference(limit.topics(), former.topics()).forEach(reminders::onLimitChanged);
    }

    /** The names that only one of two sets has, in order. */
    private static Stream<String> difference(Set<String> one, Set<String> other) {
        return Stream.concat(one.stream(), other.stream())
                .filter(name -> one.contains(name) != other.contains(name))
                .sorted();
    }

    private void onLeased(String group, boolean held) {
        if (isTopic(group)) {
            reminders.onLeased(ReminderTopic.NAMES.name(group), held);
        } else {
            scheduler.onLeased(JobScheduler.NAMES.name(group), held);
            changed.add(JobScheduler.NAMES.name(group));
        }
    }

    private boolean fits(ReminderCommand.Set set) {
        return replica.fits(ScheduleCodec.key(set.topic(), set.name()), ScheduleCodec.size(set.state()));
    }

    /** Whether this node has an entry, or a later one with its key. */
    private boolean isKnown(ReplicaEntry entry) {
        ReplicaEntry held = replica.get(entry.key());
        return held != null
                && ByteString.unsignedLexicographicalComparator().compare(held.version(), entry.version()) >= 0;
    }

    /** Reviews the jobs that have changed or are due, until no further change follows. */
    private void review() {
        runs.setInUse(scheduler.hasAny());
        deadlines.pollDue(now, changed::addInBulk);
        for (String job = nextToReview(); job != null; job = nextToReview()) {
            review(job);
        }
        unattendedDetector
                .check(jobs.all().keySet(), scheduler::isStopped, now)
                .forEach(job -> emit(new JobUnattended(job)));
        reminders.review();
        if (quotas.pollFitnessChange()) {
            quotas.limit().jobs().stream().sorted().forEach(changed::addInBulk);
            quotas.limit().topics().forEach(reminders::onLimitChanged);
            review();
            return;
        }
        heldUpSince = Math.min(scheduler.taskRunner().heldUpSince(), reminders.heldUpSince());
        if (drainer.check(this::busyRunners, now)) {
            retirement.add(new StateOutput.Notify(new ScheduleNotice.Retired()));
        }
    }

    private @Nullable String nextToReview() {
        String job = changed.poll();
        if (job != null) {
            return job;
        }
        scheduler.taskRunner().pollWaiting().forEach(changed::add);
        return changed.poll();
    }

    private List<TaskRunner> busyRunners() {
        List<TaskRunner> busy = new ArrayList<>(reminders.busyRunners());
        busy.add(scheduler.taskRunner());
        return busy;
    }

    private void review(String job) {
        if (scheduler.has(job)) {
            scopes.pullFromOtherScopes(job);
        }
        scheduler.review(job);
        view.setConflict(job, scheduler.conflict(job));
        scopes.pushToOtherScopes(job, scheduler.has(job), isSynchronized());
    }

    private void scheduleWakeup() {
        long next = Math.min(deadlines.nextDeadline(), Math.min(drainer.nextCheckAt(), reminders.nextReviewAt()));
        next = Math.min(next, changed.nextBatchAt(now));
        if (!jobs.all().isEmpty()) {
            next = Math.min(next, unattendedDetector.nextCheckAt());
        }
        wakeAt(next);
    }

    private void wakeAt(long next) {
        if (next < wakeAt) {
            wakeAt = next;
            effects.emit(new StateOutput.ScheduleWakeUp(Math.max(0, next - now)));
        }
    }

    private void emit(NodeEvent event) {
        effects.emit(new StateOutput.Emit(event));
    }

    private void onReplicaOutput(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed changes) {
            onEntryReplaced(active(changes.before()), active(changes.after()));
        } else if (output instanceof StateOutput stateOutput) {
            effects.emit(stateOutput);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            effects.emit(new RefusedUpdate(refused.from(), "an entry of " + NAME, refused.refusal()));
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    /** Archived entries are left to the replica, which needs no more than their bytes. */
    private static @Nullable ReplicaEntry active(@Nullable ReplicaEntry entry) {
        return entry == null || entry.isArchived() ? null : entry;
    }

    private void onEntryReplaced(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        ReplicaEntry held = after == null ? before : after;
        if (held == null) {
            return;
        }
        ScheduleEntry entry = ScheduleCodec.decode(held);
        boolean isJob = entry.topic().equals(ScheduleCodec.JOBS);
        String name = isJob ? JobScopes.job(entry.name()) : entry.name();
        if (isJob ? !JobScheduler.NAMES.isValid(name) : !ReminderNames.areValid(entry.topic(), name)) {
            // The entry is only kept for nodes that understand its name.
            return;
        }
        if (!isJob) {
            if (after == null) {
                reminders.onEntryRemoved(entry);
            } else {
                reminders.onEntry(entry);
            }
        } else if (!scopes.onEntryChanged(entry.name(), after != null)) {
            changed.add(name);
        } else if (after == null) {
            removeJob(name);
        } else {
            onJobEntry(entry.named(name));
        }
    }

    private void onJobEntry(ScheduleEntry job) {
        JobState former = jobs.update(job);
        scheduler.onEntryReplaced(job, former);
        JobState state = job.state();
        if (state != null) {
            view.put(job);
            reportFailure(job.name(), former, state);
        }
        changed.add(job.name());
    }

    private void removeJob(String job) {
        jobs.remove(job);
        runs.remove(job);
        view.remove(job);
        changed.add(job);
    }

    private void reportFailure(String job, @Nullable JobState before, JobState after) {
        JobRun failure = after.abandonedSince(before);
        if (failure != null) {
            emit(new JobFailed(
                    job,
                    failure.scheduledFor(),
                    failure.node(),
                    failure.attempt(),
                    failure.error().orElse("")));
        }
    }
}
