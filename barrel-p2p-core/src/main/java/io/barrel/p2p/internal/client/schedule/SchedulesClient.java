package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.internal.state.job.JobConflict;
import io.barrel.p2p.internal.state.job.JobOperations.Operation;
import io.barrel.p2p.internal.state.job.JobScheduler;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import io.barrel.p2p.internal.state.job.ScheduleNotice;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.LeaseWanted;
import io.barrel.p2p.internal.state.task.OccurrenceState;
import io.barrel.p2p.internal.state.task.RunLimit;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.internal.state.task.RunSkipped;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import io.barrel.p2p.internal.state.task.TaskNotice;
import io.barrel.p2p.internal.state.task.TickPlan;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.JobOperationException;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.ScheduledJob;
import io.barrel.p2p.schedule.Schedules;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link Schedules}. Jobs stay registered across restarts of the node.
 *
 * <p>Any thread may call it; the loop delivers the notices, and jobs run on {@code -jobs} threads. The lock
 * {@code registrations} guards the limit and what waits for the first start, and keeps the commands for jobs in the
 * order of their registration. Its monitor guards the beginning of a retirement.
 */
public final class SchedulesClient implements Schedules, Capability {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.schedule.SchedulesClient");

    /** Longer than the default time that a node waits for silent contacts. */
    private static final long SYNC_WAIT_MILLIS = 30_000;

    private final Supplier<Optional<? extends ClaimPort>> running;
    private final Claims claims;
    private final NotRunning notRunning;
    private final LeaseConfig leaseConfig;
    private final TaskLeases leases;
    private final Map<String, DeclaredJob> jobs = new ConcurrentHashMap<>();
    private final Set<String> turnedOff = ConcurrentHashMap.newKeySet();
    private final ActiveRuns activeRuns = ActiveRuns.ofJobs();
    private final RunMeters meters;
    private volatile Function<String, Recurrence> reader = new RecurrenceReaders()::read;
    private final Object registrations = new Object();
    private final List<ScheduleCommand.Operate> earlyOperations = new ArrayList<>();
    private boolean hasStarted;
    private boolean applicationStarting;
    private RunLimit limit = RunLimit.NONE;
    private volatile Consumer<Problem> onProblem = problem -> {};
    private volatile Consumer<RunSkipped> onSkipped = run -> {};
    private volatile boolean enabled = true;
    private volatile @Nullable Executor executor;
    private volatile CompletableFuture<Void> retired = CompletableFuture.completedFuture(null);

    /** Creates a client without jobs. */
    public SchedulesClient(
            Supplier<Optional<? extends ClaimPort>> running, Claims claims, Leases leases, NotRunning notRunning) {
        this.running = running;
        this.claims = claims;
        this.notRunning = notRunning;
        this.meters = new RunMeters("barrel.p2p.schedule.", "Job runs on this node", running);
        this.leaseConfig = leases.config();
        this.leases = new TaskLeases(leases, this::submit, group -> activeRuns.stop(JobScheduler.NAMES.name(group)));
    }

    /** Makes {@link #schedule} turn its job off. */
    public void disable() {
        enabled = false;
        log.atInfo().log("This node runs no jobs and handles no reminders: barrel.p2p.schedule.enabled is false");
    }

    @Override
    public ScheduledJob schedule(String name, Recurrence recurrence, JobOptions options, Job job) {
        JobScheduler.NAMES.group(name);
        leaseConfig.require("guarantee", options.guarantee());
        DeclaredJob declared = new DeclaredJob(name, recurrence, options, job, this::withdraw);
        if (!enabled) {
            return turnOff(name);
        }
        if (jobs.size() >= MAX_JOBS) {
            throw new IllegalArgumentException("A node has at most " + MAX_JOBS + " jobs");
        }
        synchronized (registrations) {
            if (jobs.putIfAbsent(name, declared) != null) {
                throw new IllegalArgumentException("This node already has a job " + name);
            }
            submit(declared.declare());
        }
        return declared;
    }

    @Override
    public ScheduledJob turnOff(String name) {
        JobScheduler.NAMES.group(name);
        if (turnedOff.size() >= MAX_JOBS) {
            throw new IllegalArgumentException("A node turns off at most " + MAX_JOBS + " jobs");
        }
        synchronized (registrations) {
            turnedOff.add(name);
            submit(new ScheduleCommand.TurnOff(name, true));
        }
        return new ScheduledJob() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public void close() {
                synchronized (registrations) {
                    if (turnedOff.remove(name)) {
                        submit(new ScheduleCommand.TurnOff(name, false));
                    }
                }
            }
        };
    }

    @Override
    public CompletionStage<Void> runNow(String name) {
        return operate(name, Operation.RUN);
    }

    @Override
    public CompletionStage<Void> interrupt(String name) {
        return operate(name, Operation.INTERRUPT);
    }

    @Override
    public CompletionStage<Void> pause(String name) {
        return operate(name, Operation.PAUSE);
    }

    @Override
    public CompletionStage<Void> resume(String name) {
        return operate(name, Operation.RESUME);
    }

    @Override
    public CompletionStage<Void> delete(String name) {
        return operate(name, Operation.DELETE);
    }

    private CompletionStage<Void> operate(String name, Operation operation) {
        JobScheduler.NAMES.group(name);
        synchronized (registrations) {
            if (!hasStarted && running.get().isEmpty() && earlyOperations.size() < MAX_JOBS) {
                earlyOperations.add(new ScheduleCommand.Operate(name, operation, Long.MAX_VALUE));
                // The caller may be the thread that is yet to start the node, so it must have nothing to wait for.
                return CompletableFuture.completedFuture(null);
            }
        }
        return operate(new ScheduleCommand.Operate(name, operation, has(name) ? SYNC_WAIT_MILLIS : 0));
    }

    private CompletableFuture<Void> operate(ScheduleCommand.Operate command) {
        String what = command.operation().name().toLowerCase(Locale.ROOT) + " the job " + command.job();
        ClaimPort node = running.get().orElse(null);
        if (node == null) {
            return CompletableFuture.failedFuture(new IllegalStateException(notRunning.warnAndMessage(what)));
        }
        return node.submit(command).thenCompose(answer -> {
            JobOperationException.check(answer, what);
            return node.awaitStored(ScheduleReplica.NAME);
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // its caller has returned long ago
    private void operateEarly(ScheduleCommand.Operate command) {
        operate(command).exceptionally(failure -> {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            log.atWarn().log("An operation from before the start of the node has failed. {}", cause.getMessage());
            return null;
        });
    }

    /** Lets the first runs wait for {@link #onApplicationStarted}. Call it before the node starts. */
    public void onApplicationStarting() {
        synchronized (registrations) {
            applicationStarting = !hasStarted;
        }
    }

    /** The application has had its chance to pause jobs. */
    public void onApplicationStarted() {
        synchronized (registrations) {
            if (applicationStarting) {
                applicationStarting = false;
                submit(new ScheduleCommand.Starting(false));
            }
        }
    }

    private void withdraw(DeclaredJob job) {
        synchronized (registrations) {
            if (jobs.remove(job.name(), job)) {
                submit(new ScheduleCommand.Withdraw(job.name()));
            }
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it does not fail, and there is nothing to wait for
    private void submit(ScheduleCommand command) {
        running.get()
                .ifPresent(node -> node.submit(command).handle((answer, failure) -> {
                    if (failure != null) {
                        log.atDebug().setCause(failure).log("{} was not accepted", command);
                    } else if (!answer.detail().isEmpty()) {
                        log.atWarn().log("This node does not run a job: {}", answer.detail());
                    }
                    return null;
                }));
    }

    @Override
    public List<JobStatus> jobs() {
        // Read before the entries: only a synchronized node knows that a job without one is new.
        Optional<? extends ClaimPort> synced =
                running.get().filter(node -> replica(node).sync().hasBeenSynchronized());
        Map<String, JobStatus> all = new TreeMap<>();
        replicatedJobs().forEach(job -> all.put(job.name(), job));
        synced.ifPresent(node -> jobs.forEach((name, job) -> all.computeIfAbsent(
                name, key -> status(name, job.initialState(node.wallMillis(), reader), ByteString.EMPTY))));
        return List.copyOf(all.values());
    }

    /** The jobs that have an entry, ordered by name. Unlike {@link #jobs}, this calls no recurrence. */
    public Stream<JobStatus> replicatedJobs() {
        return running.get().stream()
                .flatMap(node -> replica(node).view().jobs().values().stream())
                .flatMap(this::status);
    }

    /** The jobs of this node that other nodes go on defining differently. */
    public Stream<JobConflict> conflicts() {
        return running.get().stream().flatMap(node -> replica(node).view().conflicts().stream());
    }

    private static ScheduleReplica replica(ClaimPort node) {
        return node.state(ScheduleReplica.NAME, ScheduleReplica.class);
    }

    private Stream<JobStatus> status(ScheduleEntry job) {
        JobState state = job.state();
        return state == null || state.isDeletedJob()
                ? Stream.empty()
                : Stream.of(status(job.name(), state, job.runs()));
    }

    private JobStatus status(String name, JobState state, ByteString runs) {
        List<Participant> nodes = claims.group(JobScheduler.NAMES.group(name)).participants();
        // Without nodes, nobody corrects the entry of a run whose node has died.
        boolean overrunning = activeRuns.isOverrunning(key(name))
                || (!nodes.isEmpty()
                        && state.isOverrunning(
                                running.get().map(ClaimPort::wallMillis).orElse(0L)));
        return new JobStatus(name, state, runs, nodes, overrunning);
    }

    private long count(JobCondition condition) {
        return replicatedJobs().filter(job -> JobCondition.of(job) == condition).count();
    }

    private static ActiveRuns.Key key(String job) {
        return new ActiveRuns.Key(job, "");
    }

    /** Sets what reads the former recurrence of a job that has changed, to count its missed ticks. */
    public void readRecurrencesWith(Function<String, Recurrence> newReader) {
        reader = newReader;
    }

    /** Whether the application on this node has that job. */
    public boolean has(String job) {
        return jobs.containsKey(job);
    }

    @Override
    public void registerChecks(Problems problems) {
        onProblem = problems::found;
        onSkipped = run -> report(run, problems);
        problems.check(() -> jobs.values().stream().flatMap(DeclaredJob::problems));
    }

    private static void report(RunSkipped run, Problems problems) {
        String subject = run.isJob() ? run.name() : run.topic();
        String latest = (run.isJob() ? "A tick of the job " : "A reminder of the topic ") + LogSafeText.of(subject);
        String cause = latest + " was skipped while it waited for other exactlyOnce runs to end.";
        problems.record(ProblemCode.RUNS_DELAYED.warning(subject, cause, RunLimit.FIX));
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        meters.bindTo(registry, activeRuns);
        for (JobCondition condition : JobCondition.values()) {
            Gauge.builder("barrel.p2p.schedule.jobs", this, client -> client.count(condition))
                    .description("Jobs, by state")
                    .tag("state", condition.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }

    /** Replaces the limit for jobs and reminders, also for later starts of the node. */
    public void limitRuns(RunLimit newLimit) {
        synchronized (registrations) {
            limit = newLimit;
            submit(new ScheduleCommand.Limit(newLimit));
        }
    }

    /** Sets what observes the runs that begin from now on. */
    public void observeWith(RunObserver observer) {
        activeRuns.observeWith(observer);
    }

    /** Sets the executor that runs jobs from now on. */
    public void runOn(Executor newExecutor) {
        executor = newExecutor;
    }

    /**
     * Runs application code on a thread for jobs.
     *
     * @throws RejectedExecutionException if there are too many tasks, or the node does not run
     */
    public void execute(Runnable task) {
        Executor to = executor;
        if (to == null) {
            throw new RejectedExecutionException("the node is not running");
        }
        to.execute(task);
    }

    @Override
    public void onStarted() {
        synchronized (registrations) {
            if (!limit.equals(RunLimit.NONE)) {
                limitRuns(limit);
            }
            boolean holdsRuns = !hasStarted && (applicationStarting || !earlyOperations.isEmpty());
            hasStarted = true;
            if (holdsRuns) {
                submit(new ScheduleCommand.Starting(true));
            }
            jobs.values().forEach(job -> submit(job.declare()));
            turnedOff.forEach(name -> submit(new ScheduleCommand.TurnOff(name, true)));
            earlyOperations.forEach(this::operateEarly);
            earlyOperations.clear();
            if (holdsRuns && !applicationStarting) {
                submit(new ScheduleCommand.Starting(false));
            }
        }
    }

    /** A test kit has set the wall clock forward, to skip time in which nothing happens. */
    public void onTimeSkipped(long wallMillis) {
        running.get().ifPresent(node -> node.onTimeSkipped(wallMillis));
        submit(new ScheduleCommand.WallClockChanged());
    }

    @Override
    public CompletableFuture<Void> onLeaving() {
        leases.releaseIdle();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onStopped() {
        leases.onStopped();
        retired.complete(null);
    }

    /**
     * Begins no more runs of jobs and of handlers of reminders until the next start, and waits for those in progress.
     * If they take too long, it interrupts them, and other nodes run them again.
     *
     * @param handlesReminders whether handlers of reminders may be running, which end in the same way
     * @return completes when no run is in progress; at once if the node is stopped. The same as before while that
     * lasts
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the future that completes later is returned
    public CompletableFuture<Void> retire(boolean handlesReminders) {
        ClaimPort node = running.get().orElse(null);
        if (node == null || (jobs.isEmpty() && activeRuns.isEmpty() && !handlesReminders)) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> ends = new NodeFuture<>();
        synchronized (this) {
            if (!retired.isDone()) {
                return retired;
            }
            retired = ends;
        }
        node.submit(new ScheduleCommand.Retire()).whenComplete((answer, failure) -> {
            if (failure != null || answer.outcome() != CommandResult.Outcome.DONE) {
                ends.complete(null);
            }
        });
        return ends;
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof TaskNotice task && task.isJob()) {
            if (task instanceof TaskNotice.Run run) {
                begin(run);
            } else if (task instanceof TaskNotice.Intervene intervene) {
                activeRuns.intervene(key(intervene.name()), intervene.action());
            } else {
                throw new UnhandledCaseException(task);
            }
        } else if (notice instanceof RunSkipped run) {
            onSkipped.accept(run);
        } else if (notice instanceof LeaseWanted lease && JobScheduler.NAMES.matches(lease.group())) {
            leases.onWanted(lease.group(), lease.wanted());
        } else if (notice instanceof ScheduleNotice scheduleNotice) {
            if (scheduleNotice instanceof ScheduleNotice.PlanRequested request) {
                claims.plan(() -> computePlan(request));
            } else if (scheduleNotice instanceof ScheduleNotice.Retired) {
                claims.complete(retired, null);
            } else {
                throw new UnhandledCaseException(scheduleNotice);
            }
        }
    }

    private void computePlan(ScheduleNotice.PlanRequested request) {
        DeclaredJob job = jobs.get(request.job());
        TickPlan plan = job == null ? null : job.plan(request, reader);
        Stream.ofNullable(job).flatMap(DeclaredJob::problems).forEach(onProblem);
        submit(new ScheduleCommand.Planned(request.job(), request.after(), plan));
    }

    private void begin(TaskNotice.Run run) {
        Executor to = executor;
        DeclaredJob job = jobs.get(run.name());
        if (to == null || job == null) {
            end(run, RunResult.REQUEUED);
            return;
        }
        OccurrenceState occurrenceState = run.occurrence();
        activeRuns.begin(
                to,
                key(run.name()),
                leases.retain(JobScheduler.NAMES.group(run.name()), job.isExclusive()),
                new Occurrence(
                        run.name(),
                        Instant.ofEpochMilli(occurrenceState.scheduledFor()),
                        occurrenceState.attempt(),
                        occurrenceState.missed()),
                job.job(),
                meters,
                result -> end(run, result));
    }

    private void end(TaskNotice.Run run, RunResult result) {
        OccurrenceState occurrenceState = run.occurrence();
        submit(new ScheduleCommand.Ended(
                run.name(), occurrenceState.scheduledFor(), occurrenceState.attempt(), result));
    }
}
