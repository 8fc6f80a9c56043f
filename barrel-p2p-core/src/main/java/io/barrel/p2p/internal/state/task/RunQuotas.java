package io.barrel.p2p.internal.state.task;

import java.util.function.Consumer;

/** The quotas that the jobs and topics of a node share. On the loop. */
public final class RunQuotas {

    final ThreadQuota threads;

    /** Those of the threads that are in runs with a {@link #limit}. */
    final ThreadQuota limited = new ThreadQuota(0);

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

    /** Adds the limited jobs if the resource was lost or regained since the last call, and returns whether it was. */
    public boolean pollFitnessChange(Consumer<String> jobs) {
        if (exhausted == limited.areAllAbandoned()) {
            return false;
        }
        exhausted = !exhausted;
        limit.jobs().stream().sorted().forEach(jobs);
        return true;
    }
}
