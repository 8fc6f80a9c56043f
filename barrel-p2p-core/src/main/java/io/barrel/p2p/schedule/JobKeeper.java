package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimCommand;
import io.barrel.p2p.claim.ClaimOptions;
import io.barrel.p2p.claim.ClaimOptions.Placement;
import io.barrel.p2p.claim.ClaimView;
import io.barrel.p2p.claim.GroupNames;
import io.barrel.p2p.claim.GroupView.Participant;
import io.barrel.p2p.replica.Agenda;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.Standing;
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
final class JobKeeper {

    /** The names of the groups whose participants may run a job. */
    static final GroupNames NAMES = new GroupNames("job:", "a job", Schedules.MAX_NAME);

    /** How often a node on standby checks whether others still have the job. */
    private static final long CHECK_MILLIS = 1_000;

    /** See {@link OwnJob#insistUntil}. */
    private static final long INSIST_MILLIS = 60_000;

    private static final ClaimOptions SEAT = new ClaimOptions(1, Placement.SPREAD, false, Failover.LEVEL, false, 1, 0);

    private final PartPorts ports;
    private final Entries book;
    private final ClaimView claims;
    private final Agenda<String> agenda;
    private final Consumer<PartOutput> outputs;
    private final Progress progress;
    private final TurnedOffJobs turnedOff;

    /** The state before a new revision, for jobs that have not been reviewed since. */
    private final Map<String, JobState> replaced = new HashMap<>();

    private final Map<String, OwnJob> jobs = new TreeMap<>();
    private boolean retiring;
    private boolean suspended;
    private long now;

    JobKeeper(
            PartPorts ports,
            long maxSkewMillis,
            Entries book,
            ClaimView claims,
            OwnRuns runs,
            Agenda<String> agenda,
            Consumer<PartOutput> outputs) {
        this.ports = ports;
        this.book = book;
        this.claims = claims;
        this.agenda = agenda;
        this.outputs = outputs;
        this.progress = new Progress(
                ports,
                maxSkewMillis,
                book,
                claims.pulse(),
                runs,
                agenda,
                new Failover(ports, claims, NAMES::group, outputs),
                this::requestPlan,
                outputs);
        this.turnedOff = new TurnedOffJobs(ports, book, claims, agenda);
    }

    /** Sets the monotonic time of the current input, in milliseconds. */
    void at(long when) {
        now = when;
        progress.at(when);
    }

    /** Runs the jobs whose seats this node holds. */
    Progress progress() {
        return progress;
    }

    void declare(ScheduleCommand.Declare declare) {
        Declaration declaration = declare.declaration();
        OwnJob job = jobs.computeIfAbsent(declare.job(), name -> {
            OwnJob added = new OwnJob(name, declaration);
            added.delayed = declare.initialDelayMillis() != 0;
            added.readyAt = now + declare.initialDelayMillis();
            added.readyAtWall = wall() + declare.initialDelayMillis();
            return added;
        });
        job.timeoutMillis = declare.timeoutMillis();
        if (!job.declaration.equals(declaration)) {
            job.declaration = declaration;
            job.said = false;
        }
    }

    /** Whether the application on this node has any job. */
    boolean hasAny() {
        return !jobs.isEmpty();
    }

    /** Whether the application on this node has that job. */
    boolean has(String name) {
        return jobs.containsKey(name);
    }

    private long wall() {
        return ports.wallMillis().getAsLong();
    }

    void turnOff(String name, boolean off) {
        turnedOff.set(name, off, now);
    }

    /** Whether somebody has paused a job or turned it off, so that it needs no node. */
    boolean isStopped(String name) {
        JobState state = book.state(name);
        return state != null && (state.control().off() || state.control().paused());
    }

    Answer operate(ScheduleCommand.Operate command) {
        return new JobOperations(ports, book, claims).apply(command.job(), command.operation());
    }

    /** An entry has replaced one with that state. */
    void replaced(ScheduleEntry entry, @Nullable JobState before) {
        JobState state = entry.state();
        replaced.remove(entry.name());
        if (before == null || state == null) {
            return;
        }
        if (entry.step() == 0 && !entry.writer().equals(ports.self())) {
            replaced.put(entry.name(), before);
        }
        if (before.control().paused() && state.control().pauseChangedAt() == 0) {
            outputs.accept(new PartOutput.Notify(new ScheduleNotice.PauseLost(entry.name(), entry.writer())));
        }
    }

    void withdraw(String name) {
        OwnJob job = jobs.remove(name);
        if (job != null) {
            quit(job);
        }
    }

    /** This node got or lost the seat of a job. Returns whether it has that job. */
    boolean seat(String name, boolean held) {
        OwnJob job = jobs.get(name);
        if (job != null) {
            progress.seat(job, held);
        }
        return job != null;
    }

    /** Begins no more runs, and leaves the jobs to other nodes. */
    void retire() {
        retiring = true;
        jobs.values().forEach(this::quit);
    }

    /** Leaves the jobs to other nodes while this one cannot hold their state. Returns the jobs of this node. */
    Set<String> suspend(boolean isSuspended) {
        suspended = isSuspended;
        if (suspended) {
            jobs.values().forEach(this::quit);
        }
        return jobs.keySet();
    }

    /** The jobs whose seat this node holds. */
    Set<String> held() {
        Set<String> held = new LinkedHashSet<>();
        jobs.values().stream().filter(job -> job.held).forEach(job -> held.add(job.name));
        return held;
    }

    /** Reviews a job: joins its group, and runs it if it is due here. */
    void review(String name) {
        restore(name);
        progress.settle(name);
        OwnJob job = jobs.get(name);
        if (job == null) {
            turnedOff.review(name, now);
        } else if (!retiring && !suspended && isReady(job)) {
            takePart(job);
            if (job.held) {
                keepOn(name);
                progress.lookAfter(job);
            } else if (job.entered) {
                progress.assist(job);
            }
        }
    }

    /** Restores the progress that the writer of a new revision had not received. */
    private void restore(String name) {
        JobState before = replaced.remove(name);
        JobState state = book.state(name);
        JobState restored = before == null || state == null ? null : Redefinition.restoredJob(before, state, wall());
        if (restored != null) {
            book.update(name, restored);
        }
    }

    /** A node that could not see this one has marked the job as off. */
    private void keepOn(String name) {
        JobState state = book.state(name);
        if (state != null && state.control().off() && book.isSynchronized()) {
            book.update(name, state.with(state.control().withOff(false)));
        }
    }

    /** During its initial delay this node is among those that have the job, but takes no seat. */
    private boolean isReady(OwnJob job) {
        if (!job.delayed) {
            return true;
        }
        long left = Math.min(job.readyAt - now, job.readyAtWall - wall());
        if (left <= 0) {
            job.delayed = false;
            abstain(job, 0);
            return true;
        }
        if (!job.entered) {
            enter(job);
            abstain(job, job.readyAt - now);
        }
        agenda.add(job.name, now + Math.min(left, CHECK_MILLIS));
        return false;
    }

    private void abstain(OwnJob job, long millis) {
        if (job.entered && !job.held) {
            outputs.accept(new PartOutput.Order(new ClaimCommand.Resign(NAMES.group(job.name), millis)));
        }
    }

    private void takePart(OwnJob job) {
        ScheduleEntry entry = book.entry(job.name);
        JobState state = book.state(job.name);
        boolean same = state == null || state.declaration().equals(job.declaration);
        if (entry != null && !same && job.said && now < job.insistUntil && isOutdated(job, entry.writer())) {
            job.said = false;
            job.insisted = true;
        }
        if (state != null && (!same || state.control().off()) && !job.said) {
            if (book.isSynchronized()) {
                job.insistUntil = job.insisted ? Long.MIN_VALUE : now + INSIST_MILLIS;
                redeclare(job, state, wall());
                same = true;
            } else {
                agenda.add(job.name, now + Progress.SOON_MILLIS);
            }
        }
        job.said |= state != null && same && book.isSynchronized();
        if (state == null || same || !job.said) {
            job.standby = null;
            enter(job);
        } else {
            giveWay(job, state);
        }
    }

    /** A node of e3651f1 that has never had a peer answers the first other definition with its own. */
    private boolean isOutdated(OwnJob job, NodeId writer) {
        List<Participant> nodes = claims.group(NAMES.group(job.name)).participants();
        return isStartedEarlier(writer)
                && nodes.stream()
                        .filter(other -> !other.node().equals(ports.self()))
                        .allMatch(other -> other.node().equals(writer)
                                ? Failover.isEarlierRelease(other)
                                : !Failover.isEarlierRelease(other) || isStartedEarlier(other.node()));
    }

    private boolean isStartedEarlier(NodeId node) {
        Standing standing = ports.roster().apply(node);
        return standing != null && standing.incarnation() < ports.incarnation();
    }

    /** Another node has written a later definition. The nodes that have it run the job, as long as there are any. */
    private void giveWay(OwnJob job, JobState state) {
        quit(job);
        Standby standby = job.standby == null ? new Standby(ports) : job.standby;
        job.standby = standby;
        if (standby.isOver(claims.group(NAMES.group(job.name)).participants(), now) && book.isSynchronized()) {
            redeclare(job, state, standby.backSince(state));
            enter(job);
            return;
        }
        agenda.add(job.name, now + CHECK_MILLIS);
    }

    /** Writes the definition of this node, whose ticks count from that time on. */
    private void redeclare(OwnJob job, JobState state, long since) {
        job.said = true;
        JobState declared = Redefinition.declared(state, job.declaration, since);
        book.declare(
                job.name,
                state.control().off()
                        ? Redefinition.fromNow(declared.with(declared.control().withOff(false)), wall())
                        : declared);
    }

    private void enter(OwnJob job) {
        if (!job.entered) {
            job.entered = true;
            outputs.accept(new PartOutput.Order(new ClaimCommand.Enter(NAMES.group(job.name), SEAT, false)));
        }
    }

    private void quit(OwnJob job) {
        if (job.entered) {
            job.entered = false;
            progress.seat(job, false);
            outputs.accept(new PartOutput.Order(new ClaimCommand.Quit(NAMES.group(job.name))));
        }
    }

    /** The client has computed the plan of a job; null if it could not. */
    void planned(String name, long after, @Nullable Plan plan) {
        OwnJob job = jobs.get(name);
        if (job != null) {
            progress.planned(job, after, plan);
        }
    }

    private void requestPlan(Task job, long after, long wallMillis) {
        JobState state = book.state(job.name);
        FormerRecurrence former =
                state == null || after == 0 ? null : state.control().former();
        outputs.accept(new PartOutput.Notify(new ScheduleNotice.Asked(job.name, after, wallMillis, former)));
    }
}
