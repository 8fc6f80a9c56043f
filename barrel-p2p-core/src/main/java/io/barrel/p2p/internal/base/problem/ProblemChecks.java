package io.barrel.p2p.internal.base.problem;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the checks of a node, and puts what outlasts its grace period into the table. Any thread may call it. A lock
 * admits one poll at a time and guards the results of the checks; only the grace periods are reset without it.
 */
final class ProblemChecks {

    /** How long a poll waits for another one, so that a check that hangs does not block the endpoint too. */
    private static final long WAIT_SECONDS = 2;

    /** A scan of 100,000 items is repeated after 50 s. */
    private static final long ITEMS_PER_MILLI = 2;

    private final ProblemTable table;
    private final List<Check> checks = new CopyOnWriteArrayList<>();
    private final Lock polling = new ReentrantLock();

    ProblemChecks(ProblemTable table) {
        this.table = table;
    }

    void add(Problems owner, Duration gracePeriod, LongSupplier items, Supplier<Stream<Problem>> find) {
        checks.add(new Check(owner, gracePeriod.toMillis(), items, find));
    }

    void removeAll(Problems owner) {
        checks.removeIf(check -> check.owner.equals(owner));
    }

    void resetGracePeriods() {
        checks.forEach(check -> check.firstFound = Map.of());
    }

    void poll(boolean all) {
        try {
            if (!polling.tryLock() && !polling.tryLock(WAIT_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        try {
            boolean running = table.beginPoll();
            long now = table.now();
            Map<Problem.Key, Problem> found = new LinkedHashMap<>();
            checks.forEach(check -> check.run(now, all, found));
            table.onPolled(found, running);
        } finally {
            polling.unlock();
        }
    }

    private static final class Check {

        private final Problems owner;
        private final long graceMillis;
        private final LongSupplier items;
        private final Supplier<Stream<Problem>> find;

        /** The problems found last. They are kept while the check throws, which is no evidence that they have ended. */
        private List<Problem> latest = List.of();

        private long dueAt = Long.MIN_VALUE;
        private boolean inGracePeriod;
        private volatile Map<Problem.Key, Long> firstFound = Map.of();

        Check(Problems owner, long graceMillis, LongSupplier items, Supplier<Stream<Problem>> find) {
            this.owner = owner;
            this.graceMillis = graceMillis;
            this.items = items;
            this.find = find;
        }

        void run(long now, boolean evenIfNotDue, Map<Problem.Key, Problem> found) {
            try {
                // A grace period is not ended on an old finding.
                if (evenIfNotDue || now >= dueAt || inGracePeriod) {
                    latest = find.get().toList();
                    dueAt = now + items.getAsLong() / ITEMS_PER_MILLI;
                }
            } catch (RuntimeException | LinkageError e) {
                Problem failed = ProblemCode.CHECK_FAILED.warning(
                        null,
                        "A check has failed, so other problems may go unnoticed: " + e,
                        "Please report this, with the stack trace from the log.");
                found.put(failed.key(), failed.causedBy(e));
            }
            Map<Problem.Key, Long> next = new HashMap<>();
            inGracePeriod = false;
            for (Problem problem : latest) {
                long since = firstFound.getOrDefault(problem.key(), now);
                next.put(problem.key(), since);
                if (now - since >= graceMillis) {
                    found.merge(problem.key(), problem, (first, other) -> other.isWorseThan(first) ? other : first);
                } else {
                    inGracePeriod = true;
                }
            }
            firstFound = next;
        }
    }
}
