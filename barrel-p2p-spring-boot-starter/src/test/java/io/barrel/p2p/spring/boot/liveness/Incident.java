package io.barrel.p2p.spring.boot.liveness;

/** What goes wrong in a seed. {@link Operator} lets it happen and repairs it. */
enum Incident {
    /** All pods crash at their start. The correction is rolled out, or made in place, or both. */
    CRASH_LOOP,
    /** An update hangs without its image, and the process of an old pod restarts. */
    STUCK_UPDATE,
    /** A machine dies, and DNS lists its pod for good. */
    DEAD_MACHINE,
    /** The database's password changes, and the new one is rolled out. An old instance may stay for good. */
    ROTATED_PASSWORD,
    BLOCKED_UDP,
    WRONG_COOKIE,
    FAILING_DNS,
    /** The registry, or the whole database, fails during a rollout. */
    FAILING_REGISTRY,
    /** A process is paused during a rollout, and resumes or is killed. */
    PAUSE;

    boolean needsDatabase() {
        return this == ROTATED_PASSWORD || this == FAILING_REGISTRY;
    }
}
