package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.claim.ClaimView;
import io.barrel.p2p.claim.SeatNotice;
import io.barrel.p2p.claim.Sharing;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.machine.Effects;
import io.barrel.p2p.replica.Agenda;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.DurablePart;
import io.barrel.p2p.replica.ImportCommand;
import io.barrel.p2p.replica.PartInput;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.Replica;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.replica.ReplicaEnvelope;
import io.barrel.p2p.replica.ReplicaInput;
import io.barrel.p2p.replica.ReplicaOutput;
import io.barrel.p2p.replica.ReplicaTimer;
import io.barrel.p2p.replica.SnapshotCommand;
import io.barrel.p2p.replica.SyncPorts;
import io.barrel.p2p.replica.SyncView;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Replicates jobs, reminders and their state to every node (docs/protocol.md, Schedules). The node that holds the seat
 * of a job or a reminder runs it.
 *
 * <p>{@link #view} may be called from any thread, everything else only on the loop.
 */
public final class ScheduleReplica implements DurablePart {

    /** The name of this replicated state. */
    public static final String NAME = ScheduleCodec.REPLICA;

    /** The shortest time for which a job that no node has is kept. */
    static final long KEPT_MILLIS = 7 * 86_400_000L;

    private final Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects;
    private final Replica replica;
    private final PartPorts ports;

    private final JobScopes scopes;
    private final Entries jobs;
    private final Set<String> changed = new LinkedHashSet<>();
    private final ScheduleView view = new ScheduleView();
    private final Agenda<String> agenda = new Agenda<>(Comparator.naturalOrder());
    private final OwnRuns runs;
    private final JobKeeper keeper;
    private final Attendance attendance;
    private final ReminderKeeper reminders;
    private final Retirement retirement;
    private long now;
    private long wakeAt = Long.MAX_VALUE;
    private boolean suspended;

    /** Creates a replica that knows no jobs and no reminders yet. */
    public ScheduleReplica(
            ScheduleConfig config,
            ReplicaConfig replica,
            PartPorts ports,
            SyncPorts sync,
            ClaimView claims,
            Effects<ReplicaEnvelope, ReplicaTimer, PartOutput> effects) {
        this.effects = effects;
        this.ports = ports;
        SchedulePolicy policy = new SchedulePolicy(ports.clock(), ports.wallMillis());
        this.replica = new Replica(replica, policy, policy, sync, ports.random(), effects.nested(this::carryOut));
        this.retirement = new Retirement(config.stopTimeout().toMillis());
        long maxSkewMillis = replica.maxClockSkew().toMillis();
        Threads threads = new Threads(config.threads());
        this.scopes = new JobScopes(ports, claims, this.replica::get, this::put);
        this.jobs = new Entries(
                ScheduleCodec.JOBS,
                ports,
                maxSkewMillis,
                this::isSynchronized,
                state -> KEPT_MILLIS + Entries.MARGIN_MILLIS,
                scopes::write);
        this.runs = new OwnRuns(threads);
        this.attendance = new Attendance(claims, JobKeeper.NAMES);
        this.keeper = new JobKeeper(ports, maxSkewMillis, jobs, claims, runs, agenda, effects::emit);
        this.reminders = new ReminderKeeper(
                ports, maxSkewMillis, this::isSynchronized, claims, threads, this::put, effects::emit);
    }

    /** Whether a group of claims is that of a topic of reminders, to which no scope applies. */
    public static boolean isTopic(String group) {
        return ReminderTopic.NAMES.isOne(group);
    }

    private boolean isSynchronized() {
        return replica.isSynchronized(now);
    }

    @Override
    public SyncView sync() {
        return replica.sync();
    }

    private void put(ReplicaEntry entry) {
        replica.handle(new ReplicaInput.Put(entry), now);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String capability() {
        return ClaimReplica.CAPABILITY;
    }

    @Override
    public boolean hasCompared() {
        return replica.sessionsCompleted() > 0;
    }

    /** The jobs. Any thread. */
    ScheduleView view() {
        return view;
    }

    /** The reminders. Any thread. */
    ReminderView reminders() {
        return reminders.view();
    }

    /** Equal on nodes that have the same entries. */
    public long digest() {
        return replica.digest();
    }

    @Override
    public void handle(PartInput input, long when) {
        now = when;
        keeper.at(when);
        reminders.at(when);
        if (input instanceof ReplicaInput of) {
            replica.handle(of, now);
        } else if (input instanceof PartInput.Told told) {
            effects.emit(new PartOutput.Answered(told.command(), tell(told.command())));
        } else if (input instanceof PartInput.Notified notified) {
            heard(notified.notice());
        } else if (input instanceof PartInput.MemberChanged) {
            // That member may have run a job whose seat this node holds.
            changed.addAll(keeper.held());
            reminders.memberChanged();
        } else if (input instanceof PartInput.Reincarnated reincarnated) {
            reincarnated(reincarnated);
        } else if (input instanceof PartInput.Woken) {
            wakeAt = Long.MAX_VALUE;
        } else if (input instanceof PartInput.Leaving || input instanceof PartInput.KeepTombstones) {
            // Claims hand the seats over, and each entry says itself when it is archived.
        } else {
            throw new UnhandledCaseException(input);
        }
        if (suspended != (sync().phase() == SyncView.Phase.FULL)) {
            // Otherwise it would keep seats whose jobs and reminders it never runs.
            suspended = !suspended;
            changed.addAll(keeper.suspend(suspended));
            reminders.suspend(suspended);
        }
        review();
        wake();
    }

    private void heard(PartNotice notice) {
        if (notice instanceof SeatNotice seat && JobKeeper.NAMES.isOne(seat.group())) {
            String job = JobKeeper.NAMES.name(seat.group());
            if (keeper.seat(job, seat instanceof SeatNotice.Granted)) {
                changed.add(job);
            }
        } else if (notice instanceof SeatNotice seat && ReminderTopic.NAMES.isOne(seat.group())) {
            reminders.heard(seat);
        } else if (notice instanceof Sharing.Changed shared && JobKeeper.NAMES.isOne(shared.group())) {
            changed.add(JobKeeper.NAMES.name(shared.group()));
        }
    }

    private void reincarnated(PartInput.Reincarnated reincarnated) {
        if (reincarnated.setBack()) {
            // Entries from the future are replaced by what other nodes know. If none knows the job, it starts again.
            jobs.fromTheFuture().forEach(this::discard);
            replica.resynchronize();
        }
        keeper.progress().reincarnated(reincarnated.incarnation());
        reminders.reincarnated(reincarnated.incarnation(), reincarnated.setBack());
    }

    private void discard(ScheduleEntry entry) {
        replica.discard(scopes.key(entry.name()), now);
        forget(entry.name());
    }

    private Answer tell(Command command) {
        if (command instanceof ReminderCommand.Set set && !fits(set)) {
            return Answer.full(sync().memory().full());
        }
        if (command instanceof ReminderCommand of) {
            return reminders.tell(of);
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
                return Answer.full("the cluster has " + Schedules.MAX_JOBS + " jobs, which is the maximum");
            }
            keeper.declare(declare);
            changed.add(declare.job());
        } else if (command instanceof ScheduleCommand.TurnOff turn) {
            keeper.turnOff(turn.job(), turn.off());
            changed.add(turn.job());
        } else if (command instanceof ScheduleCommand.Operate operate) {
            return keeper.operate(operate);
        } else if (command instanceof ScheduleCommand.Withdraw withdraw) {
            keeper.withdraw(withdraw.job());
        } else if (command instanceof ScheduleCommand.Planned planned) {
            keeper.planned(planned.job(), planned.after(), planned.plan());
            changed.add(planned.job());
        } else if (command instanceof ScheduleCommand.Ended ended) {
            runs.end(ended.job(), ended.scheduledFor(), ended.attempt(), ended.result());
            changed.add(ended.job());
        } else if (command instanceof ScheduleCommand.Hold hold) {
            replica.handle(new ReplicaInput.Delta(hold.from(), hold.entries()), now);
            return hold.entries().stream().allMatch(this::isKnown)
                    ? Answer.DONE
                    : Answer.refused("an entry was not taken");
        } else if (command instanceof ScheduleCommand.Look) {
            changed.addAll(keeper.held());
            reminders.look();
        } else if (command instanceof ScheduleCommand.Retire) {
            retirement.begin(now);
            reminders.retire();
            keeper.retire();
        } else {
            throw new UnhandledCaseException(command);
        }
        return Answer.DONE;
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
        runs.used(keeper.hasAny());
        agenda.take(now, changed::add);
        changed.addAll(keeper.progress().takeWaiting());
        while (!changed.isEmpty()) {
            String job = changed.iterator().next();
            changed.remove(job);
            review(job);
            if (changed.isEmpty()) {
                changed.addAll(keeper.progress().takeWaiting());
            }
        }
        attendance.look(jobs.all().keySet(), keeper::isStopped, now).forEach(job -> emit(new JobUnattended(job)));
        reminders.review();
        List<Progress> all = new ArrayList<>(reminders.progress());
        all.add(keeper.progress());
        if (retirement.look(all, now)) {
            effects.emit(new PartOutput.Notify(new ScheduleNotice.Retired()));
        }
    }

    private void review(String job) {
        if (keeper.has(job)) {
            scopes.follow(job);
        }
        keeper.review(job);
        scopes.lead(job, keeper.has(job), isSynchronized());
    }

    private void wake() {
        long next = Math.min(agenda.next(), Math.min(retirement.next(), reminders.next()));
        if (!jobs.all().isEmpty()) {
            next = Math.min(next, attendance.lookAt());
        }
        if (next < wakeAt) {
            wakeAt = next;
            effects.emit(new PartOutput.Wake(Math.max(0, next - now)));
        }
    }

    private void emit(NodeEvent event) {
        effects.emit(new PartOutput.Emit(event));
    }

    private void carryOut(ReplicaOutput output) {
        if (output instanceof ReplicaOutput.Changed changes) {
            replaced(active(changes.before()), active(changes.after()));
        } else if (output instanceof PartOutput of) {
            effects.emit(of);
        } else if (output instanceof ReplicaOutput.Refused refused) {
            effects.emit(new PartOutput.Refused(refused.from(), "an entry of " + NAME, refused.refusal()));
        } else {
            throw new UnhandledCaseException(output);
        }
    }

    /** Archived entries are left to the replica, which needs no more than their bytes. */
    private static @Nullable ReplicaEntry active(@Nullable ReplicaEntry entry) {
        return entry == null || entry.isArchived() ? null : entry;
    }

    private void replaced(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        ReplicaEntry held = after == null ? before : after;
        if (held == null) {
            return;
        }
        ScheduleEntry entry = ScheduleCodec.decode(held);
        boolean isJob = entry.topic().equals(ScheduleCodec.JOBS);
        String name = isJob ? JobScopes.job(entry.name()) : entry.name();
        if (isJob ? !JobKeeper.NAMES.isValid(name) : !ReminderNames.areValid(entry.topic(), name)) {
            // Only kept for nodes to which it means something.
            return;
        }
        if (!isJob) {
            if (after == null) {
                reminders.forget(entry);
            } else {
                reminders.take(entry);
            }
        } else if (!scopes.changed(entry.name(), after != null)) {
            changed.add(name);
        } else if (after == null) {
            forget(name);
        } else {
            take(entry.named(name));
        }
    }

    private void take(ScheduleEntry job) {
        JobState former = jobs.take(job);
        keeper.replaced(job, former);
        JobState state = job.state();
        if (state != null) {
            view.show(job);
            tellOfFailure(job.name(), former, state);
        }
        changed.add(job.name());
    }

    private void forget(String job) {
        jobs.forget(job);
        runs.forget(job);
        view.forget(job);
        changed.add(job);
    }

    private void tellOfFailure(String job, @Nullable JobState before, JobState after) {
        JobRun failure = after.givenUpSince(before);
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
