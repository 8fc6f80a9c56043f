package io.barrel.p2p.internal.state.task;

/** The quotas that the jobs and topics of a node share. On the loop. */
public final class RunQuotas {

    final ThreadQuota threads;

    /** Those of the threads that are in runs with a {@link #limit}. */
    final ThreadQuota limited = new ThreadQuota(0);

    RunLimit limit = RunLimit.NONE;

    public RunQuotas(int threads) {
        this.threads = new ThreadQuota(threads);
    }

    /** Runs in progress go on. */
    public void setLimit(RunLimit next) {
        limited.setMax(next.max());
        limited.addUsers(next.users() - limit.users());
        limit = next;
    }
}
