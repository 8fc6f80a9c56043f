package io.barrel.p2p.internal.state.task;

import java.util.Set;
import java.util.TreeSet;

/** The quotas that the jobs and topics of a node share. On the loop. */
public final class RunQuotas {

    final ThreadQuota threads;

    /** The quota of the threads that are in runs with a {@link #limit}. */
    final ThreadQuota limited = new ThreadQuota(0);

    /** The topics that hold a thread, and {@link ScheduleCodec#JOBS} if the jobs do. */
    final Set<String> holders = new TreeSet<>();

    RunLimit limit = RunLimit.NONE;
    private boolean exhausted = true;

    public RunQuotas(int threads) {
        this.threads = new ThreadQuota(threads);
    }

    /** Runs in progress go on. */
    public void setLimit(RunLimit next) {
        limited.setMax(next.max());
        limited.addUsers(next.users() - limit.users());
        limit = next;
    }

    public RunLimit limit() {
        return limit;
    }

    /** Whether the runs of a topic have the {@link RunLimit}. */
    public boolean isLimited(String topic) {
        return limit.topics().contains(topic);
    }

    /** The topics that hold a thread, in order; not to be changed. The jobs count as {@link ScheduleCodec#JOBS}. */
    public Set<String> threadHolders() {
        return holders;
    }

    /** How many threads are not taken. */
    public int freeThreads() {
        return threads.free();
    }

    /** How many free threads may be used for runs with the {@link RunLimit}. */
    public int freeBelowLimit() {
        return Math.min(threads.free(), limited.free());
    }

    /** Whether the resource of the {@link RunLimit} was lost or regained since the last call. */
    public boolean pollFitnessChange() {
        if (exhausted == limited.areAllAbandoned()) {
            return false;
        }
        exhausted = !exhausted;
        return true;
    }
}
