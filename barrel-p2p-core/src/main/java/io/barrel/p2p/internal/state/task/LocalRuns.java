package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.state.task.TaskRun.State;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The last run of each job on this node, and how it ended. Used to correct entries that do not show this. On the loop.
 */
public final class LocalRuns {

    private final String topic;
    private final RunQuotas quotas;
    private final ThreadQuota threads;
    private final Map<String, TaskRun> last = new HashMap<>();
    private final Set<String> reserved = new HashSet<>();
    private final Set<String> limited = new HashSet<>();
    private int concurrency = Integer.MAX_VALUE;
    private int runningCount;
    private int abandoned;
    private int threadsHeld;
    private boolean inUse;

    /** Creates the runs of a topic, or of {@link ScheduleCodec#JOBS}. */
    public LocalRuns(String topic, RunQuotas quotas) {
        this.topic = topic;
        this.quotas = quotas;
        this.threads = quotas.threads;
    }

    /** Sets whether this node has jobs or a handler here, for which a thread is then reserved. */
    public void setInUse(boolean isUsed) {
        threads.addUsers(Boolean.compare(isUsed, inUse));
        inUse = isUsed;
    }

    /** Sets how many threads these runs may hold. Runs in progress go on. */
    public void setConcurrency(int max) {
        concurrency = max;
    }

    private void adjustThreads(String job, int count) {
        threads.onUsageChanged(threadsHeld, threadsHeld + count);
        threadsHeld += count;
        if (threadsHeld > 0) {
            quotas.holders.add(topic);
        } else {
            quotas.holders.remove(topic);
        }
        int before = limited.size();
        if (isLimited(job) && (reserved.contains(job) || hasThread(job))) {
            limited.add(job);
        } else {
            limited.remove(job);
        }
        quotas.limited.onUsageChanged(before, limited.size());
    }

    /** Whether its runs need the resource of the {@link RunLimit}: they are recorded in the database. */
    boolean isLimited(String job) {
        return topic.equals(ScheduleCodec.JOBS) ? quotas.limit.jobs().contains(job) : isTopicLimited();
    }

    private boolean isTopicLimited() {
        return quotas.isLimited(topic);
    }

    /** Whether this node has the resource that a job needs, if any, and abandoned runs do not hold all of it. */
    public boolean isFitFor(String job) {
        return isFit() && (!quotas.limited.areAllAbandoned() || !isLimited(job));
    }

    /** As {@link #isFitFor}, for all reminders of the topic, whose concurrency limit abandoned runs can use up too. */
    public boolean isFit() {
        return abandoned < concurrency && (!quotas.limited.areAllAbandoned() || !isTopicLimited());
    }

    /** Whether the resource is there, but other runs take all of it that runs of this topic may have. */
    boolean isAtLimit() {
        return (topic.equals(ScheduleCodec.JOBS) || isTopicLimited())
                && threadsHeld < concurrency
                && quotas.limit.max() > 0
                && !isBelowLimit();
    }

    /** Whether the {@link RunLimit} allows another run. */
    boolean isBelowLimit() {
        return quotas.limited.free(limited.size()) > 0;
    }

    /** Whether a job can begin now: it is not running on this node, and there is a thread for it. */
    boolean hasCapacityFor(String job) {
        return freeThreads() + (reserved.contains(job) ? 1 : 0) > 0
                && !hasThread(job)
                && (!isLimited(job) || limited.contains(job) || isBelowLimit());
    }

    /** Whether a thread of this node is in a job, even for a run that was abandoned. */
    boolean hasThread(String job) {
        return state(job) != State.FINISHED;
    }

    /** Whether a job cannot begin until a run returns that ignores its interrupt. */
    public boolean isBlocked(String job) {
        return state(job) == State.ABANDONED || threads.areAllAbandoned();
    }

    /** Whether no thread is in any job. */
    public boolean isIdle() {
        return runningCount == 0 && abandoned == 0;
    }

    /** How many more can begin. */
    int freeThreads() {
        int free = Math.min(threads.free(threadsHeld), concurrency - threadsHeld);
        return isTopicLimited() ? Math.min(free, quotas.limited.free(limited.size())) : free;
    }

    /** Reserves a thread for a job that is about to start. */
    void reserve(String job) {
        if (reserved.add(job)) {
            adjustThreads(job, 1);
        }
    }

    void release(String job) {
        if (reserved.remove(job)) {
            adjustThreads(job, -1);
        }
    }

    /** Releases all reservations. */
    public void release() {
        List.copyOf(reserved).forEach(this::release);
    }

    private State state(String job) {
        TaskRun run = last.get(job);
        return run == null ? State.FINISHED : run.state();
    }

    int runningCount() {
        return runningCount;
    }

    void begin(String job, TaskRun run) {
        last.put(job, run);
        runningCount++;
        adjustThreads(job, 1);
    }

    /** A run has become {@link State#ABANDONED}. Its thread stays taken until {@link #end}. */
    void onAbandoned(String job) {
        runningCount--;
        abandoned++;
        threads.addAbandoned(1);
        quotas.limited.addAbandoned(limited.contains(job) ? 1 : 0);
    }

    /** The thread of a run has returned. Does nothing if that run has finished. */
    public void end(String job, long scheduledFor, int attempt, RunResult result) {
        TaskRun run = last.get(job);
        if (run != null && (run.state() == State.ABANDONED || (run.isActive() && run.is(scheduledFor, attempt)))) {
            finish(job, run, result);
        }
    }

    void finish(String job, TaskRun run, RunResult result) {
        if (run.isActive()) {
            runningCount--;
        } else {
            abandoned--;
            threads.addAbandoned(-1);
            quotas.limited.addAbandoned(limited.contains(job) ? -1 : 0);
        }
        run.finish(result);
        adjustThreads(job, -1);
    }

    /** The last run of a job; null if this node has not run it. */
    @Nullable
    TaskRun last(String job) {
        return last.get(job);
    }

    /** The active runs, ordered by name. */
    Map<String, TaskRun> active() {
        Map<String, TaskRun> active = new TreeMap<>();
        last.forEach((job, run) -> {
            if (run.isActive()) {
                active.put(job, run);
            }
        });
        return active;
    }

    /** Forgets the last run of a job that no longer exists. */
    public void remove(String job) {
        if (!hasThread(job)) {
            last.remove(job);
        }
    }
}
