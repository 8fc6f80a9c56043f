package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.ThreadStackTrace;
import io.barrel.p2p.internal.state.task.RunResult;
import io.barrel.p2p.internal.state.task.WatchdogAction;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Occurrence;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Executes the runs of jobs or reminder handlers on this node, and tracks them for interrupts.
 *
 * <p>The loop begins and interrupts runs, {@code -jobs} threads execute them, and any thread may ask about them. They
 * are in a concurrent map.
 */
final class ActiveRuns {

    /** An observation that fails to stop stays in memory, so the observer is dropped after this many failures. */
    private static final int MAX_OBSERVER_FAILURES = 100;

    private final Logger log;
    private final String logPrefix;
    private final String key;
    private final Map<Key, Active> runs = new ConcurrentHashMap<>();
    private final AtomicInteger observerFailures = new AtomicInteger();
    private volatile RunObserver observer = RunObserver.NONE;

    /**
     * Identifies a run.
     *
     * @param subject the name of the job, or the topic
     * @param reminder the name of the reminder; empty for a job
     */
    record Key(String subject, String reminder) {}

    private record Active(Occurrence occurrence, InterruptibleRun work, TaskLeases.RunLease lease) {}

    static ActiveRuns ofJobs() {
        return new ActiveRuns(LoggerFactory.getLogger("io.barrel.p2p.schedule.DeclaredJob"), "The job", "job");
    }

    static ActiveRuns ofReminders() {
        return new ActiveRuns(
                LoggerFactory.getLogger("io.barrel.p2p.schedule.HandledTopic"), "The handler of the reminder", "topic");
    }

    /**
     * Creates a registry without runs.
     *
     * @param logPrefix begins the lines of the log, before the occurrence
     * @param key the structured key of the subject
     */
    private ActiveRuns(Logger log, String logPrefix, String key) {
        this.log = log;
        this.logPrefix = logPrefix;
        this.key = key;
    }

    void observeWith(RunObserver newObserver) {
        observer = newObserver;
    }

    /**
     * Submits application code to the executor.
     *
     * @param ended receives the result, once
     */
    void begin(
            Executor executor,
            Key key,
            TaskLeases.RunLease lease,
            Occurrence occurrence,
            Job job,
            RunMeters meters,
            Consumer<RunResult> ended) {
        Consumer<RunResult> finish = ended.andThen(result -> lease.release().run());
        Active previousRun = runs.get(key);
        if (previousRun != null && previousRun.work().thread() != null) {
            RunResult result = RunResult.failed("a run from before the restart of the node has not ended");
            previousRun.work().markOverrunning();
            logEnd(key, occurrence, result, null);
            finish.accept(result);
            return;
        }
        Active run = new Active(occurrence, new InterruptibleRun(), lease);
        runs.put(key, run);
        Supplier<RunResult> work = () -> runObserved(key, occurrence, job, run.work());
        Runnable task = () -> {
            RunResult result = lease.isHeld().getAsBoolean() ? meters.measure(occurrence, work) : RunResult.REQUEUED;
            runs.remove(key, run);
            finish.accept(result);
        };
        lease.gate().execute(() -> {
            try {
                executor.execute(task);
            } catch (RejectedExecutionException e) {
                runs.remove(key, run);
                finish.accept(RunResult.REQUEUED);
            }
        });
    }

    private RunResult runObserved(Key key, Occurrence occurrence, Job job, InterruptibleRun run) {
        RunObserver.Scope scope = ApplicationCode.call(() -> observer.open(job, occurrence), failure -> {
            onObserverFailed(key, occurrence, failure);
            return RunObserver.Scope.NONE;
        });
        RunResult result = run.run(
                () -> job.run(occurrence.watchedBy(run::wasInterrupted)),
                (end, cause) -> logEnd(key, occurrence, end, cause));
        ApplicationCode.run(
                () -> scope.close(result, run.failure()), failure -> onObserverFailed(key, occurrence, failure));
        return result;
    }

    private void onObserverFailed(Key key, Occurrence occurrence, Throwable failure) {
        int failures = observerFailures.incrementAndGet();
        if (failures >= MAX_OBSERVER_FAILURES) {
            observer = RunObserver.NONE;
        }
        withSubject(key, log.atWarn())
                .setCause(failure)
                .log(
                        "{} {} could not be observed. This is failure {}; after {}, such runs are no longer observed. Fix the"
                                + " cause, or set management.observations.enable.barrel.p2p.task=false",
                        logPrefix,
                        occurrence,
                        failures,
                        MAX_OBSERVER_FAILURES);
    }

    private void logEnd(Key key, Occurrence occurrence, RunResult result, @Nullable Throwable failure) {
        if (result.kind() == RunResult.Kind.REQUEUED) {
            withSubject(key, log.atInfo())
                    .log("{} {} was interrupted and will run again on another node", logPrefix, occurrence);
        } else {
            withSubject(key, log.atWarn())
                    .setCause(failure)
                    .log("{} {} failed: {}", logPrefix, occurrence, result.error());
        }
    }

    private LoggingEventBuilder withSubject(Key runKey, LoggingEventBuilder line) {
        return line.addKeyValue(key, runKey.subject());
    }

    /** Interrupts the runs of a job or a topic, which are repeated. */
    void stop(String subject) {
        runs.keySet().stream()
                .filter(key -> key.subject().equals(subject))
                .forEach(key -> intervene(key, WatchdogAction.STOP));
    }

    /** Applies a watchdog action to a run, if it is still in progress. */
    void intervene(Key key, WatchdogAction action) {
        Active run = runs.get(key);
        if (run != null) {
            run.work().inLoggingContext(() -> intervene(key, run, action));
        }
    }

    private void intervene(Key key, Active run, WatchdogAction action) {
        switch (action.kind()) {
            case WARN ->
                overrun(key, run, log.atWarn())
                        .log(
                                "{} {} is still running after {} s, and its next runs wait for it. If it hangs,"
                                        + " interrupt it at the endpoint. Set a timeout to interrupt it"
                                        + " automatically, or to allow runs this long",
                                logPrefix,
                                run.occurrence(),
                                action.ranMillis() / 1_000);
            case INTERRUPT -> run.work().interrupt(action.result());
            case ABANDON -> {
                run.lease().onAbandoned().run();
                overrun(key, run, log.atError())
                        .log(
                                "{} {} counts as failed: {}. Other nodes may run it meanwhile. It keeps its thread, and"
                                        + " this node does not run it again, until it returns or the process is restarted",
                                logPrefix,
                                run.occurrence(),
                                action.result().error());
            }
        }
    }

    private LoggingEventBuilder overrun(Key key, Active run, LoggingEventBuilder line) {
        run.work().markOverrunning();
        Thread thread = run.work().thread();
        if (thread == null) {
            return withSubject(key, line);
        }
        return withSubject(key, line).setCause(new ThreadStackTrace(thread));
    }

    boolean isEmpty() {
        return runs.isEmpty();
    }

    boolean isOverrunning(Key key) {
        Active run = runs.get(key);
        return run != null && run.work().isOverrunning();
    }

    /** How many runs take too long, including those that ignore their interrupt. */
    long overrunning() {
        return runs.values().stream().filter(run -> run.work().isOverrunning()).count();
    }
}
