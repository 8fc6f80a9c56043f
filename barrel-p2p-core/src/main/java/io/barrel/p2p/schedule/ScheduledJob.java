package io.barrel.p2p.schedule;

/** A job that this node can run. Thread-safe. */
public interface ScheduledJob extends AutoCloseable {

    /** The name of the job. */
    String name();

    /**
     * Removes the job from this node. Other nodes that have it still run it. A run in progress continues. Idempotent.
     */
    @Override
    void close();
}
