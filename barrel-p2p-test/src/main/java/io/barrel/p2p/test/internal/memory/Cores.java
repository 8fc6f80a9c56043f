package io.barrel.p2p.test.internal.memory;

/** The cores of one machine. When more of its processes are busy than it has cores, they all run more slowly. */
public final class Cores {

    private static final long PHASE_STEP = 37;

    private final int count;
    private int processes;
    private int busy;

    /** A machine with that many cores. */
    public Cores(int count) {
        this.count = count;
    }

    /** Milliseconds that differ for each process, so that they are not all throttled at the same time. */
    long nextPhase() {
        return PHASE_STEP * processes++;
    }

    void acquire() {
        busy++;
    }

    void release() {
        busy--;
    }

    /** The share of a core that each busy process gets now. */
    double fairShare() {
        return busy <= count ? 1 : (double) count / busy;
    }
}
