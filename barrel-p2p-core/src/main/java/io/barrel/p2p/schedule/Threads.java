package io.barrel.p2p.schedule;

/**
 * Shares the threads for jobs and reminders among their users: the jobs of a node, taken together, and each topic that
 * it handles. So that a slow user does not starve the others, a quarter of the threads is reserved for users that have
 * none. On the loop.
 */
final class Threads {

    private final int most;
    private int taken;
    private int abandoned;
    private int users;
    private int busyUsers;

    /** Creates a count of that many threads, all of them free. */
    Threads(int most) {
        this.most = most;
    }

    /** A user is added (1) or removed (-1). */
    void users(int change) {
        users += change;
    }

    /** How many more threads a user may take that has so many. */
    int free(int own) {
        int idleOthers = Math.max(0, users - busyUsers - (own == 0 ? 1 : 0));
        int free = most - taken;
        return Math.max(own == 0 ? Math.min(1, free) : 0, free - Math.min(idleOthers, most / 4));
    }

    /** The number of threads of a user has changed. */
    void changed(int before, int after) {
        taken += after - before;
        busyUsers += Integer.signum(after) - Integer.signum(before);
    }

    /** A run that ignores its interrupt keeps its thread (1), or has returned at last (-1). */
    void abandoned(int change) {
        abandoned += change;
    }

    /** Whether no thread can be expected to become free. */
    boolean areAllAbandoned() {
        return abandoned >= most;
    }
}
