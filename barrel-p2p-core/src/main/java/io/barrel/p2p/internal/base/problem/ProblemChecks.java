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
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the checks of a node, and puts what outlasts its grace period into the table. Any thread may call it. A lock
 * admits one poll at a time and guards the results of the checks; only the grace periods are reset without it.
 */
final class ProblemChecks {

    /** How long a poll waits for another one, so that a check that hangs does not block the endpoint too. */
    private static final long WAIT_SECONDS = 2;

    private final ProblemTable table;
    private final List<Check> checks = new CopyOnWriteArrayList<>();
    private final Lock polling = new ReentrantLock();

    ProblemChecks(ProblemTable table) {
        this.table = table;
    }

    void add(Problems owner, Duration gracePeriod, Supplier<Stream<Problem>> find) {
        checks.add(new Check(owner, gracePeriod.toMillis(), find));
    }

    void removeAll(Problems owner) {
        checks.removeIf(check -> check.owner.equals(owner));
    }

    void resetGracePeriods() {
        checks.forEach(check -> check.firstFound = Map.of());
    }

    void poll() {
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
            checks.forEach(check -> check.run(now, found));
            table.onPolled(found, running);
        } finally {
            polling.unlock();
        }
    }

    private static final class Check {

        private final Problems owner;
        private final long graceMillis;

        private final Supplier<Stream<Problem>> find;

        /** The problems found last. They are kept while the check throws, which is no evidence that they have ended. */
        private List<Problem> latest = List.of();

        private volatile Map<Problem.Key, Long> firstFound = Map.of();

        Check(Problems owner, long graceMillis, Supplier<Stream<Problem>> find) {
            this.owner = owner;
            this.graceMillis = graceMillis;

            this.find = find;
        }

        void run(long now, Map<Problem.Key, Problem> found) {
            try {
                latest = find.get().toList();
            } catch (RuntimeException | LinkageError e) {
                Problem failed = ProblemCode.CHECK_FAILED.warning(
                        null,
                        "A check has failed, so other problems may go unnoticed: " + e,
                        "Please report this, with the stack trace from the log.");
                found.put(failed.key(), failed.causedBy(e));
            }
            Map<Problem.Key, Long> next = new HashMap<>();

            for (Problem problem : latest) {
                long since = firstFound.getOrDefault(problem.key(), now);
                next.put(problem.key(), since);
                if (now - since >= graceMillis) {
                    found.merge(problem.key(), problem, (first, other) -> other.isWorseThan(first) ? other : first);
                }
            }
            firstFound = next;
        }
    }
}
