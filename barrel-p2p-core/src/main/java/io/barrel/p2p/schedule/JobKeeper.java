package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimCommand;
import io.barrel.p2p.claim.ClaimOptions;
import io.barrel.p2p.claim.ClaimOptions.Placement;
import io.barrel.p2p.claim.ClaimView;
import io.barrel.p2p.claim.GroupNames;
import io.barrel.p2p.replica.Agenda;
import io.barrel.p2p.replica.PartOutput;
import io.barrel.p2p.replica.PartPorts;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the jobs of this node. For each job whose seat this node holds, it begins the occurrences that are due, and runs
 * again what other nodes did not finish. On the loop.
 */
final class JobKeeper {

    /** The names of the groups whose participants may run a job. */
    static final GroupNames NAMES = new GroupNames("job:", "a job", Schedules.MAX_NAME);

    /** After this time, a definition that no other node has is replaced by that of this node. */
    private static final long ALONE_MILLIS = 10_000;

    private static final ClaimOptions SEAT = new ClaimOptions(1, Placement.SPREAD, false, 0, false, 1, 0);

    private final PartPorts ports;
    private final JobBook book;
    private final ClaimView claims;
    private final Agenda<String> agenda;
    private final Consumer<PartOutput> outputs;
    private final Progress progress;
    private final Map<String, OwnJob> jobs = new TreeMap<>();
    private boolean retiring;
    private boolean suspended;
    private long now;

    JobKeeper(
            PartPorts ports,
            long maxSkewMillis,
            JobBook book,
            ClaimView claims,
            OwnRuns runs,
            Agenda<String> agenda,
            Consumer<PartOutput> outputs) {
        this.ports = ports;
        this.book = book;
        this.claims = claims;
        this.agenda = agenda;
        this.outputs = outputs;
        this.progress = new Progress(ports, maxSkewMillis, book, claims.pulse(), runs, agenda, new Notices());
    }

    /** The monotonic time of what is handled now, in milliseconds. */
    void at(long when) {
        now = when;
        progress.at(when);
    }

    /** Runs the jobs whose seats this node holds. */
    Progress progress() {
        return progress;
    }

    void declare(String name, Declaration declaration) {
        OwnJob job = jobs.computeIfAbsent(name, key -> new OwnJob(name, declaration));
        if (!job.declaration.equals(declaration)) {
            job.declaration = declaration;
            job.said = false;
        }
    }

    /** Whether the application on this node has that job. */
    boolean has(String name) {
        return jobs.containsKey(name);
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

    /** Reviews a job: takes part in its group, and runs it if it is due here. */
    void review(String name) {
        progress.settle(book.entry(name));
        OwnJob job = jobs.get(name);
        if (job != null && !retiring && !suspended) {
            takePart(job);
            if (job.held) {
                progress.lookAfter(job);
            }
        }
    }

    private void takePart(OwnJob job) {
        ScheduleEntry entry = book.entry(job.name);
        JobState state = entry == null ? null : entry.state();
        boolean same = state == null || state.declaration().equals(job.declaration);
        if (state != null && !same && !job.said) {
            if (book.isSynchronized()) {
                redeclare(job, state);
                same = true;
            } else {
                agenda.add(job.name, now + Progress.SOON_MILLIS);
            }
        }
        job.said |= state != null && same && book.isSynchronized();
        if (state == null || same || !job.said) {
            job.aloneSince = Long.MAX_VALUE;
            enter(job);
        } else {
            giveWay(job, state);
        }
    }

    /** Another node has written a later definition. The nodes that have it run the job, as long as there are any. */
    private void giveWay(OwnJob job, JobState state) {
        quit(job);
        boolean others = claims.group(NAMES.group(job.name)).participants().stream()
                .anyMatch(other -> !other.node().equals(ports.self()));
        if (others) {
            job.aloneSince = Long.MAX_VALUE;
        } else if (job.aloneSince == Long.MAX_VALUE) {
            job.aloneSince = now;
        } else if (now - job.aloneSince >= ALONE_MILLIS && book.isSynchronized()) {
            redeclare(job, state);
            enter(job);
            return;
        }
        agenda.add(job.name, now + ALONE_MILLIS);
    }

    private void redeclare(OwnJob job, JobState state) {
        job.said = true;
        book.declare(
                job.name, state.declared(job.declaration, ports.wallMillis().getAsLong()));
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

    /** The client has worked out what follows for a job; null if it could not. */
    void planned(String name, long after, @Nullable Plan plan) {
        OwnJob job = jobs.get(name);
        if (job != null) {
            progress.planned(job, after, plan);
        }
    }

    /** Tells the client what to do for jobs. */
    private final class Notices implements Progress.Calls {

        @Override
        public void ask(Task job, long after, long wallMillis) {
            tell(new ScheduleNotice.Asked(job.name, after, wallMillis));
        }

        @Override
        public void run(Task job, Turn turn) {
            tell(new ScheduleNotice.Run(job.name, turn.scheduledFor(), turn.attempt(), turn.missed()));
        }

        @Override
        public void interrupt(String job) {
            tell(new ScheduleNotice.Interrupt(job));
        }

        private void tell(ScheduleNotice notice) {
            outputs.accept(new PartOutput.Notify(notice));
        }
    }
}
