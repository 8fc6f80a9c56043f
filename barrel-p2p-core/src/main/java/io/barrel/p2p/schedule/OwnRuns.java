package io.barrel.p2p.schedule;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The last run of each job on this node, and how it ended. Used to correct entries that do not show this. On the loop.
 */
final class OwnRuns {

    private final Threads threads;
    private final Map<String, OwnRun> last = new HashMap<>();
    private final Set<String> reserved = new HashSet<>();
    /** Runs that count as ended, though their threads have not returned. */
    private final Set<String> abandoned = new HashSet<>();

    private int underWay;
    private int taken;
    private boolean used;

    /**
     * One run.
     *
     * @param result how it ended; null while it is running
     */
    record OwnRun(long scheduledFor, int attempt, @Nullable Result result) {

        boolean is(long otherScheduledFor, int otherAttempt) {
            return scheduledFor == otherScheduledFor && attempt == otherAttempt;
        }
    }

    /** Creates the runs of a node that has not run anything. */
    OwnRuns(Threads threads) {
        this.threads = threads;
    }

    /** Tells whether this node has code to run here, for which a thread is then kept. */
    void used(boolean isUsed) {
        threads.users(Boolean.compare(isUsed, used));
        used = isUsed;
    }

    private void take(int count) {
        threads.changed(taken, taken + count);
        taken += count;
    }

    /** Whether a job can begin now: it is not running on this node, and there is a thread for it. */
    boolean hasRoomFor(String job) {
        return free() + (reserved.contains(job) ? 1 : 0) > 0 && !hasThread(job);
    }

    /** Whether a thread of this node is in a job, even for a run that was abandoned. */
    boolean hasThread(String job) {
        return isUnderWay(job) || abandoned.contains(job);
    }

    /** Whether a job cannot begin until a run returns that ignores its interrupt. */
    boolean isBlocked(String job) {
        return abandoned.contains(job) || threads.areAllAbandoned();
    }

    /** Whether no thread is in any job. */
    boolean isIdle() {
        return underWay == 0 && abandoned.isEmpty();
    }

    /** Ends a run that is under way, but keeps its thread taken until {@link #end}. */
    void abandon(String job, Result result) {
        OwnRun run = last.get(job);
        if (run != null && end(job, run.scheduledFor(), run.attempt(), result)) {
            abandoned.add(job);
            take(1);
            threads.abandoned(1);
        }
    }

    /** How many more can begin. */
    int free() {
        return threads.free(taken);
    }

    /** Keeps room for a job that is about to begin. */
    void reserve(String job) {
        if (reserved.add(job)) {
            take(1);
        }
    }

    void release(String job) {
        if (reserved.remove(job)) {
            take(-1);
        }
    }

    /** Keeps no room any longer. */
    void release() {
        take(-reserved.size());
        reserved.clear();
    }

    boolean isUnderWay(String job) {
        OwnRun run = last.get(job);
        return run != null && run.result() == null;
    }

    int underWay() {
        return underWay;
    }

    void begin(String job, long scheduledFor, int attempt) {
        last.put(job, new OwnRun(scheduledFor, attempt, null));
        underWay++;
        take(1);
    }

    /** Records the end of a run. Returns false if that run was not under way. */
    boolean end(String job, long scheduledFor, int attempt, Result result) {
        if (abandoned.remove(job)) {
            take(-1);
            threads.abandoned(-1);
            return false;
        }
        OwnRun run = last.get(job);
        if (run == null || run.result() != null || !run.is(scheduledFor, attempt)) {
            return false;
        }
        last.put(job, new OwnRun(scheduledFor, attempt, result));
        underWay--;
        take(-1);
        return true;
    }

    /** The last run of a job; null if this node has not run it. */
    @Nullable
    OwnRun last(String job) {
        return last.get(job);
    }

    /** The jobs that run. */
    List<String> jobs() {
        return last.keySet().stream().filter(this::isUnderWay).sorted().toList();
    }

    /** Forgets the last run of a job that no longer exists. */
    void forget(String job) {
        if (!isUnderWay(job)) {
            last.remove(job);
        }
    }
}
