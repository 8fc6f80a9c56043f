package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimPort;
import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.claim.Claims;
import io.barrel.p2p.claim.GroupView.Participant;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartNotice;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The jobs of a node. It keeps them while the node is stopped and started again. Any thread. */
public final class SchedulesClient implements Schedules {

    private static final Logger log = LoggerFactory.getLogger(SchedulesClient.class);

    private final Supplier<Optional<? extends ClaimPort>> running;
    private final Claims claims;
    private final Map<String, DeclaredJob> jobs = new ConcurrentHashMap<>();
    private final JobMeters meters = new JobMeters(this::jobs);
    private final Map<String, DeclaredJob> underWay = new ConcurrentHashMap<>();
    private volatile @Nullable Executor executor;
    private volatile CompletableFuture<Void> retired = CompletableFuture.completedFuture(null);

    /** Creates a client without jobs. */
    public SchedulesClient(Supplier<Optional<? extends ClaimPort>> running, Claims claims) {
        this.running = running;
        this.claims = claims;
    }

    @Override
    public ScheduledJob schedule(String name, Recurrence recurrence, JobOptions options, Job job) {
        JobKeeper.NAMES.group(name);
        DeclaredJob declared = new DeclaredJob(name, recurrence, options, job, this::withdraw);
        if (jobs.size() >= MAX_JOBS) {
            throw new IllegalArgumentException("A node has at most " + MAX_JOBS + " jobs");
        }
        if (jobs.putIfAbsent(name, declared) != null) {
            throw new IllegalArgumentException("This node already has a job " + name);
        }
        declare(declared);
        return declared;
    }

    private void declare(DeclaredJob job) {
        tell(new ScheduleCommand.Declare(job.name(), job.declaration()));
    }

    private void withdraw(DeclaredJob job) {
        if (jobs.remove(job.name(), job)) {
            tell(new ScheduleCommand.Withdraw(job.name()));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does not fail, and there is nothing to wait for
    private void tell(ScheduleCommand command) {
        running.get()
                .ifPresent(node -> node.tell(command).handle((answer, failure) -> {
                    if (failure != null) {
                        log.atDebug().setCause(failure).log("{} was not taken", command);
                    } else if (!answer.detail().isEmpty()) {
                        log.atWarn().log("This node does not run a job: {}", answer.detail());
                    }
                    return null;
                }));
    }

    @Override
    public List<JobStatus> jobs() {
        return running
                .get()
                .map(node -> node.part(ScheduleReplica.NAME, ScheduleReplica.class)
                        .view()
                        .jobs())
                .orElse(Map.of())
                .values()
                .stream()
                .flatMap(this::status)
                .toList();
    }

    private Stream<JobStatus> status(ScheduleEntry job) {
        JobState state = job.state();
        return state == null
                ? Stream.empty()
                : Stream.of(new JobStatus(
                        job.name(),
                        state,
                        job.runs(),
                        claims.group(JobKeeper.NAMES.group(job.name())).participants().stream()
                                .map(Participant::node)
                                .toList()));
    }

    /** Registers the meters of jobs. */
    public void bindTo(MeterRegistry registry) {
        meters.bindTo(registry);
    }

    /** Sets the executor that runs jobs from now on. */
    public void runOn(Executor newExecutor) {
        executor = newExecutor;
    }

    /**
     * Runs code of the application on a thread for jobs.
     *
     * @throws RejectedExecutionException if there are too many tasks, or the node does not run
     */
    public void execute(Runnable task) {
        Executor to = executor;
        if (to == null) {
            throw new RejectedExecutionException("the node does not run");
        }
        to.execute(task);
    }

    /** The node has started. */
    public void started() {
        jobs.values().forEach(this::declare);
    }

    /** A test kit has set the wall clock forward, to skip time in which nothing happens. */
    public void skipped(long wallMillis) {
        running.get()
                .ifPresent(node -> node.part(ClaimReplica.NAME, ClaimReplica.class)
                        .view()
                        .pulse()
                        .skip(wallMillis));
        tell(new ScheduleCommand.Look());
    }

    /** The node has stopped. */
    public void stopped() {
        retired.complete(null);
    }

    /**
     * Begins no more runs of jobs and of handlers of reminders until the next start, and waits for those under way. If
     * they take too long, it interrupts them, and other nodes run them again.
     *
     * @param handlesReminders whether handlers of reminders may be at work, which end in the same way
     * @return completes when no run is under way; at once if the node is stopped. The same as before while that lasts
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the future that completes later is returned
    public CompletableFuture<Void> retire(boolean handlesReminders) {
        ClaimPort node = running.get().orElse(null);
        if (node == null || (jobs.isEmpty() && underWay.isEmpty() && !handlesReminders)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> ends = new CompletableFuture<>();
        synchronized (this) {
            if (!retired.isDone()) {
                return retired;
            }
            retired = ends;
        }
        node.tell(new ScheduleCommand.Retire()).whenComplete((answer, failure) -> {
            if (failure != null || answer.outcome() != Answer.Outcome.DONE) {
                ends.complete(null);
            }
        });
        return ends;
    }

    /** Takes a notice of the schedules on this node. On the loop. */
    public void heard(PartNotice notice) {
        if (notice instanceof ScheduleNotice of) {
            if (of instanceof ScheduleNotice.Asked asked) {
                // If this is rejected, the question is asked again later.
                think(() -> answer(asked));
            } else if (of instanceof ScheduleNotice.Run run) {
                begin(run);
            } else if (of instanceof ScheduleNotice.Interrupt interrupt) {
                DeclaredJob job = underWay.get(interrupt.job());
                if (job != null) {
                    job.interrupt();
                }
            } else if (of instanceof ScheduleNotice.Retired) {
                claims.complete(retired, null);
            } else {
                throw new UnhandledCaseException(of);
            }
        }
    }

    private void think(Runnable task) {
        try {
            claims.execute(task);
        } catch (RejectedExecutionException e) {
            log.atDebug().setCause(e).log("There are too many tasks, or the node stops");
        }
    }

    private void answer(ScheduleNotice.Asked asked) {
        DeclaredJob job = jobs.get(asked.job());
        Plan plan = job == null ? null : job.plan(asked.after(), asked.now());
        tell(new ScheduleCommand.Planned(asked.job(), asked.after(), plan));
    }

    private void begin(ScheduleNotice.Run run) {
        Executor to = executor;
        DeclaredJob job = jobs.get(run.job());
        if (to == null || job == null) {
            end(run, Result.PUT_BACK);
            return;
        }
        underWay.put(run.job(), job);
        try {
            to.execute(() -> {
                Result result = run(job, run);
                underWay.remove(run.job(), job);
                end(run, result);
            });
        } catch (RejectedExecutionException e) {
            underWay.remove(run.job(), job);
            end(run, Result.PUT_BACK);
        }
    }

    private Result run(DeclaredJob job, ScheduleNotice.Run run) {
        Occurrence occurrence =
                new Occurrence(run.job(), Instant.ofEpochMilli(run.scheduledFor()), run.attempt(), run.missed());
        // Without a node, it has stopped in the meantime.
        return running.get()
                .map(node -> meters.runs().measure(node, run.scheduledFor(), run.attempt(), () -> job.run(occurrence)))
                .orElse(Result.PUT_BACK);
    }

    private void end(ScheduleNotice.Run run, Result result) {
        tell(new ScheduleCommand.Ended(run.job(), run.scheduledFor(), run.attempt(), result));
    }
}
