package io.barrel.p2p.internal.base.problem;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The problems that have begun and not ended. Any thread; its lock is never held during a check or I/O. */
final class ProblemTable {

    /** Further subjects of a code are left out. */
    static final int MAX_SUBJECTS = 1_000;

    private static final long REPEAT_MILLIS = 60_000;

    private final LongSupplier millis;
    private final ProblemLog log = new ProblemLog();
    private final Set<Problem.Key> acknowledged = new HashSet<>();
    private final Map<ProblemCode, Map<Problem.Key, Entry>> byCode = new EnumMap<>(ProblemCode.class);
    private long skippedMillis;
    private boolean running;

    /** How many polls have begun. They never overlap. */
    private long polls;

    /** Lasts while it is raised, or has recent events, or a check finds it. */
    private static final class Entry {
        final Problem.Key key;
        Problem problem;

        @Nullable
        Problems raisedBy;

        @Nullable
        LongFunction<Problem> describeEvents;

        boolean found;

        /** The latest poll that had begun when this problem was reported as found; its checks may have missed it. */
        long foundInPoll;

        long events;
        long lastEventAt;

        @Nullable
        Problem logged;

        long loggedEvents;
        long loggedAt;

        Entry(Problem.Key key, Problem problem) {
            this.key = key;
            this.problem = problem;
        }

        boolean isRaisedOrRecorded() {
            return raisedBy != null || describeEvents != null;
        }
    }

    ProblemTable(LongSupplier millis, List<String> acknowledgements) {
        this.millis = millis;
        for (String text : acknowledgements) {
            Problem.Key.parse(text).ifPresentOrElse(acknowledged::add, () -> ProblemLog.onUnknownCode(text));
        }
    }

    synchronized long now() {
        return millis.getAsLong() + skippedMillis;
    }

    synchronized long skipped() {
        return skippedMillis;
    }

    synchronized void skip(long time) {
        skippedMillis += time;
    }

    synchronized void setNode(String node) {
        log.node = node;
    }

    /** The checks are about to run. Returns whether the node runs. */
    synchronized boolean beginPoll() {
        polls++;
        return running;
    }

    synchronized void setRunning(boolean running) {
        this.running = running;
        // Drops unlogged findings, such as that the node is stopped. The next poll finds the problems that last.
        entries().stream()
                .filter(entry -> entry.logged == null && !entry.isRaisedOrRecorded())
                .forEach(this::remove);
    }

    synchronized void raise(Problem problem, Problems owner) {
        Entry entry = put(problem.key(), problem);
        if (entry != null) {
            entry.raisedBy = owner;
            logIfDue(entry);
        }
    }

    synchronized void found(Problem problem) {
        putFound(problem).ifPresent(entry -> {
            entry.foundInPoll = polls;
            logIfDue(entry);
        });
    }

    private Optional<Entry> putFound(Problem problem) {
        Optional<Entry> entry = Optional.ofNullable(put(problem.key(), problem));
        entry.ifPresent(begun -> begun.found = true);
        return entry;
    }

    synchronized void record(Problem.Key key, LongFunction<Problem> describe) {
        Entry entry = subjects(key.code()).get(key);
        if (entry == null && subjects(key.code()).size() < MAX_SUBJECTS) {
            entry = put(key, describe.apply(1));
        }
        if (entry != null) {
            entry.describeEvents = describe;
            entry.lastEventAt = now();
            if (++entry.events == 1) {
                logIfDue(entry);
            }
        }
    }

    synchronized void clear(Problem.Key key) {
        Entry entry = subjects(key.code()).get(key);
        if (entry != null) {
            entry.raisedBy = null;
            entry.describeEvents = null;
            endIfOver(entry, true);
        }
    }

    synchronized void removeAll(Problems owner) {
        entries().stream().filter(entry -> owner.equals(entry.raisedBy)).forEach(this::remove);
    }

    /** Takes what all checks have found, unless the node has started or stopped while they ran. */
    synchronized void onPolled(Map<Problem.Key, Problem> found, boolean wasRunning) {
        if (wasRunning != running) {
            return;
        }
        for (Entry entry : entries()) {
            entry.found = found.containsKey(entry.key) || entry.foundInPoll == polls;
            if (now() - entry.lastEventAt >= Problems.QUIET_PERIOD.toMillis()) {
                entry.describeEvents = null;
            } else if (entry.describeEvents != null) {
                entry.problem = entry.describeEvents.apply(entry.events);
            }
            endIfOver(entry, running);
        }
        found.values().forEach(this::putFound);
        entries().stream().filter(entry -> running || isFatal(entry.problem)).forEach(this::logIfDue);
    }

    private static boolean isFatal(Problem problem) {
        return problem.code() == ProblemCode.NODE_STOPPED && problem.severity() == Problem.Severity.ERROR;
    }

    synchronized List<Problem> list(boolean acknowledged) {
        return entries().stream()
                .filter(entry -> isAcknowledged(entry) == acknowledged)
                .map(entry -> entry.problem)
                .toList();
    }

    synchronized long count(ProblemCode code, Problem.Severity severity) {
        return subjects(code).values().stream()
                .filter(entry -> entry.problem.severity() == severity && !isAcknowledged(entry))
                .count();
    }

    /** Writes the lines that the other methods have queued. */
    void flushLog() {
        log.flush();
    }

    /** Returns null if the code has too many subjects. */
    private @Nullable Entry put(Problem.Key key, Problem problem) {
        Map<Problem.Key, Entry> subjects = subjects(key.code());
        Entry entry = subjects.get(key);
        if (entry != null) {
            entry.problem = problem;
        } else if (subjects.size() < MAX_SUBJECTS) {
            entry = new Entry(key, problem);
            subjects.put(key, entry);
        }
        return entry;
    }

    private void logIfDue(Entry entry) {
        long now = now();
        boolean muted = isAcknowledged(entry);
        boolean due = entry.logged == null
                || entry.problem.isWorseThan(entry.logged)
                || (!muted && entry.events > entry.loggedEvents && now - entry.loggedAt >= REPEAT_MILLIS);
        if (due && !entry.problem.isDormant() && log.tryReport(entry.problem, muted, now)) {
            entry.logged = entry.problem;
            entry.loggedEvents = entry.events;
            entry.loggedAt = now;
        }
    }

    private void endIfOver(Entry entry, boolean logEnd) {
        if (!entry.found && !entry.isRaisedOrRecorded()) {
            remove(entry);
            if (logEnd && entry.logged != null) {
                log.onEnded(entry.problem);
            }
        }
    }

    private void remove(Entry entry) {
        subjects(entry.key.code()).remove(entry.key);
    }

    private boolean isAcknowledged(Entry entry) {
        return acknowledged.contains(entry.key) || acknowledged.contains(new Problem.Key(entry.key.code(), null));
    }

    private Map<Problem.Key, Entry> subjects(ProblemCode code) {
        return byCode.computeIfAbsent(code, absent -> new LinkedHashMap<>());
    }

    private List<Entry> entries() {
        return byCode.values().stream()
                .flatMap(subjects -> subjects.values().stream())
                .toList();
    }
}
