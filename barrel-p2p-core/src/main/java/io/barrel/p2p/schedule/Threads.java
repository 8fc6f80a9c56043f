package io.barrel.p2p.schedule;

/** Counts the threads for jobs and reminders that are taken. On the loop. */
final class Threads {

    private final int most;
    private int taken;
    private int abandoned;

    /** Creates a count of that many threads, all of them free. */
    Threads(int most) {
        this.most = most;
    }

    int free() {
        return most - taken;
    }

    void take() {
        taken++;
    }

    void release() {
        taken--;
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
