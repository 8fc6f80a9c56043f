package io.barrel.p2p.schedule;

import io.barrel.p2p.capability.Capability;
import io.barrel.p2p.claim.ClaimPort;
import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.claim.Claims;
import io.barrel.p2p.claim.GroupView.Participant;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartNotice;
import io.barrel.p2p.schedule.JobOperations.Operation;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@link Schedules}. Jobs stay registered across restarts of the node. Any thread. */
public final class SchedulesClient implements Schedules, Capability {

    private static final Logger log = LoggerFactory.getLogger(SchedulesClient.class);

    private final Supplier<Optional<? extends ClaimPort>> running;
    private final Claims claims;
    private final Map<String, DeclaredJob> jobs = new ConcurrentHashMap<>();
    private final Set<String> turnedOff = ConcurrentHashMap.newKeySet();
    private final ActiveRuns underWay = ActiveRuns.ofJobs();
    private final JobMeters meters = new JobMeters(this::jobs, underWay);
    private volatile Function<String, Recurrence> reader = new RecurrenceReaders()::read;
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
        tell(declared.declare());
        return declared;
    }

    @Override
    public ScheduledJob turnOff(String name) {
        JobKeeper.NAMES.group(name);
        if (turnedOff.size() >= MAX_JOBS) {
            throw new IllegalArgumentException("A node turns off at most " + MAX_JOBS + " jobs");
        }
        turnedOff.add(name);
        tell(new ScheduleCommand.TurnOff(name, true));
        return new ScheduledJob() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public void close() {
                if (turnedOff.remove(name)) {
                    tell(new ScheduleCommand.TurnOff(name, false));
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

    private CompletionStage<Void> operate(String name, Operation operation) {
        JobKeeper.NAMES.group(name);
        String what = operation.name().toLowerCase(Locale.ROOT) + " the job " + name;
        ClaimPort node = running.get().orElse(null);
        if (node == null) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("Cannot " + what + ": this node does not run"));
        }
        return node.tell(new ScheduleCommand.Operate(name, operation)).thenCompose(answer -> {
            JobOperationException.check(answer, what);
            return node.stored(ScheduleReplica.NAME);
        });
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
        if (state == null) {
            return Stream.empty();
        }
        List<Participant> nodes =
                claims.group(JobKeeper.NAMES.group(job.name())).participants();
        // Without nodes, nobody corrects the entry of a run whose node has died.
        boolean overrunning = underWay.isOverrunning(key(job.name()))
                || (!nodes.isEmpty()
                        && state.isOverrunning(
                                running.get().map(ClaimPort::wallMillis).orElse(0L)));
        return Stream.of(new JobStatus(job.name(), state, job.runs(), nodes, overrunning));
    }

    private static ActiveRuns.Key key(String job) {
        return new ActiveRuns.Key(job, "");
    }

    /** Sets what reads the former recurrence of a job that has changed, to count its missed ticks. */
    public void readRecurrencesWith(Function<String, Recurrence> newReader) {
        reader = newReader;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        meters.bindTo(registry);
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
            throw new RejectedExecutionException("the node does not run");
        }
        to.execute(task);
    }

    @Override
    public void onStarted() {
        jobs.values().forEach(job -> tell(job.declare()));
        turnedOff.forEach(name -> tell(new ScheduleCommand.TurnOff(name, true)));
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

    @Override
    public void onStopped() {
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

    @Override
    public void onNotice(PartNotice notice) {
        if (notice instanceof TaskNotice task && task.isJob()) {
            if (task instanceof TaskNotice.Run run) {
                begin(run);
            } else if (task instanceof TaskNotice.Intervene intervene) {
                underWay.intervene(key(intervene.name()), intervene.intervention());
            } else {
                throw new UnhandledCaseException(task);
            }
        } else if (notice instanceof ScheduleNotice of) {
            if (of instanceof ScheduleNotice.Asked asked) {
                // If this is rejected, the plan is requested again later.
                think(() -> answer(asked));
            } else if (of instanceof ScheduleNotice.PauseLost lost) {
                log.atWarn()
                        .addKeyValue("job", lost.job())
                        .log(
                                "The job {} is no longer paused, though nobody resumed it: {} has written it without the pause,"
                                        + " as nodes of the release e3651f1 do. Pause it again when no such node has the job",
                                lost.job(),
                                lost.writer());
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
        Plan plan = job == null ? null : job.plan(asked, reader);
        tell(new ScheduleCommand.Planned(asked.job(), asked.after(), plan));
    }

    private void begin(TaskNotice.Run run) {
        Executor to = executor;
        DeclaredJob job = jobs.get(run.name());
        if (to == null || job == null) {
            end(run, Result.PUT_BACK);
            return;
        }
        Turn turn = run.turn();
        underWay.begin(
                to,
                key(run.name()),
                new Occurrence(run.name(), Instant.ofEpochMilli(turn.scheduledFor()), turn.attempt(), turn.missed()),
                job.job(),
                // Without a node, it has stopped in the meantime.
                work -> running.get()
                        .map(node -> meters.runs().measure(node, turn.scheduledFor(), turn.attempt(), work))
                        .orElse(Result.PUT_BACK),
                result -> end(run, result));
    }

    private void end(TaskNotice.Run run, Result result) {
        Turn turn = run.turn();
        tell(new ScheduleCommand.Ended(run.name(), turn.scheduledFor(), turn.attempt(), result));
    }
}
