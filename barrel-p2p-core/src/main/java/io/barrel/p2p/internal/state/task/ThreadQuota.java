package io.barrel.p2p.internal.state.task;

/**
 * Shares the threads for jobs and reminders among their users: the jobs of a node, taken together, and each topic that
 * it handles. So that a slow user does not starve the others, a quarter of the threads is reserved for users that have
 * none. On the loop.
 */
final class ThreadQuota {

    private int max;
    private int taken;
    private int abandoned;
    private int users;
    private int busyUsers;

    /** Creates a count of that many threads, all of them free. */
    ThreadQuota(int max) {
        this.max = max;
    }

    void setMax(int max) {
        this.max = max;
    }

    /** A user is added (1) or removed (-1). */
    void addUsers(int change) {
        users += change;
    }

    /** How many more threads all users together may take. */
    int free() {
        return max - taken;
    }

    /** How many more threads a user may take that has so many. */
    int free(int held) {
        int idleOthers = Math.max(0, users - busyUsers - (held == 0 ? 1 : 0));
        int free = free();
        return Math.max(held == 0 ? Math.min(1, free) : 0, free - Math.min(idleOthers, max / 4));
    }

    /** The number of threads of a user has changed. */
    void onUsageChanged(int before, int after) {
        taken += after - before;
        busyUsers += Integer.signum(after) - Integer.signum(before);
    }

    /** A run that ignores its interrupt keeps its thread (1), or has returned at last (-1). */
    void addAbandoned(int change) {
        abandoned += change;
    }

    /** Whether no thread can be expected to become free. */
    boolean areAllAbandoned() {
        return abandoned >= max;
    }
}
