package io.barrel.p2p.internal.base.problem;

import io.barrel.p2p.internal.base.concurrent.RunningTask;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The problems of one node, from which its log, meter, endpoint and health details follow. Any thread, unless noted.
 */
public final class Problems {

    /** How long a problem that is made of single events outlasts the last of them. */
    public static final Duration QUIET_PERIOD = Duration.ofMinutes(5);

    private final ProblemTable table;
    private final ProblemChecks checks;

    /** Acknowledges nothing. */
    public Problems(LongSupplier monotonicMillis) {
        this(monotonicMillis, List.of());
    }

    /** Acknowledges the problems that are given as {@code code} or {@code code:subject}. */
    public Problems(LongSupplier monotonicMillis, List<String> acknowledged) {
        this.table = new ProblemTable(monotonicMillis, acknowledged);
        this.checks = new ProblemChecks(table);
    }

    private Problems(Problems node) {
        this.table = node.table;
        this.checks = node.checks;
    }

    /** A view for the components of one run of the node. What they raise or check lasts until {@link #endRun}. */
    public Problems beginRun() {
        return new Problems(this);
    }

    /** Names the node in the log from now on. */
    public void setNode(String node) {
        table.setNode(node);
    }

    /** Forgets the checks and the raised problems of this view, without logging. Recorded events stay. */
    public void endRun() {
        checks.removeAll(this);
        table.removeAll(this);
    }

    /** What checks find is logged only while the node runs. Their grace periods begin anew with each change. */
    public void setRunning(boolean running) {
        checks.resetGracePeriods();
        table.setRunning(running);
    }

    /** Begins a problem that lasts until it is cleared, or replaces its text and severity. */
    public void raise(Problem problem) {
        table.raise(problem, this);
        table.flushLog();
    }

    /**
     * Logs at once what a check is about to find, because its cause or the node may be gone before the next poll. The
     * problem ends with the first poll that does not find it.
     */
    public void found(Problem problem) {
        table.found(problem);
        table.flushLog();
    }

    /** Ends a problem that was raised or recorded, if it has begun. */
    public void clear(ProblemCode code, @Nullable String subject) {
        table.clear(new Problem.Key(code, subject));
        table.flushLog();
    }

    /**
     * Counts an event, such as a dropped message. Its problem is logged again each minute in which the count has grown,
     * and ends after {@link #QUIET_PERIOD} without an event.
     *
     * @param describe the problem, given the number of events since it began. The latest function is kept and called
     *     on any thread, under a lock, so it must only format small, immutable values.
     */
    public void record(ProblemCode code, @Nullable String subject, LongFunction<Problem> describe) {
        table.record(new Problem.Key(code, subject), describe);
        table.flushLog();
    }

    /** Counts an event whose text does not name the count. */
    public void record(Problem event) {
        record(event.code(), event.subject(), count -> event);
    }

    /**
     * Adds a check, whose problems last while it finds them. It must be cheap and not block: it is polled off the loop
     * every few seconds and by {@link #current}, also on a stopped node. Checks never run concurrently. If the
     * moment at which a problem begins is known, also call {@link #found} then.
     */
    public void check(Supplier<Stream<Problem>> check) {
        check(Duration.ZERO, check);
    }

    /** Adds a check whose problems begin only when it has found them for the grace period. */
    public void check(Duration gracePeriod, Supplier<Stream<Problem>> check) {
        checks.add(this, gracePeriod, check);
    }

    /** Adds the check for those of these calls that have long held up others. */
    public void checkBlocked(Supplier<Stream<RunningTask.Call>> calls) {
        check(new BlockedCalls(calls, table));
    }

    /** Runs the checks. Not on the loop. */
    public void poll() {
        checks.poll();
        table.flushLog();
    }

    /** Runs all checks, and returns the problems that are not acknowledged. Not on the loop. */
    public List<Problem> current() {
        poll();
        return snapshot();
    }

    /** The problems that are not acknowledged, without running the checks. */
    public List<Problem> snapshot() {
        return table.list(false).stream().filter(problem -> !problem.isAdvice()).toList();
    }

    /** The advice that is not acknowledged, without running the checks. */
    public List<Problem> advice() {
        return table.list(false).stream().filter(Problem::isAdvice).toList();
    }

    /** The problems and the advice that are acknowledged, without running the checks. */
    public List<Problem> acknowledged() {
        return table.list(true);
    }

    /** Polls, lets that much of all grace and quiet periods pass, and polls again. For tests. */
    public void skip(Duration time) {
        current();
        table.skip(time.toMillis());
        current();
    }

    /** Registers a gauge for every code and severity, so that no series appears or vanishes with a problem. */
    public void bindTo(MeterRegistry registry) {
        for (ProblemCode code : ProblemCode.values()) {
            for (Problem.Severity severity : List.of(Problem.Severity.ERROR, Problem.Severity.WARNING)) {
                Gauge.builder("barrel.p2p.problems", table, all -> all.count(code, severity))
                        .description("Current problems that are not acknowledged")
                        .tags("code", code.id(), "severity", severity.id())
                        .register(registry);
            }
        }
    }
}
