package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.state.task.LocalTask;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import org.jspecify.annotations.Nullable;

/** A job registered on this node, and its participation in the group of nodes that may run it. On the loop. */
final class LocalJob extends LocalTask {

    /**
     * Whether this node's definition was compared with that of others. From then on, another definition is a later one.
     */
    boolean reconciled;

    /** Whether this node takes part in the group. */
    boolean joined;

    /** Whether the group was told that this node can run it. */
    boolean fit;

    /** Null unless this node is on standby because of a later definition. */
    @Nullable
    JobStandby standby;

    /** Whether the client was told to keep the lease of the job. */
    boolean leaseWanted;

    /** Whether the initial delay lasts. */
    boolean delayed;

    /**
     * When the initial delay ends, by the monotonic and the wall clock. The earlier counts: a test kit sets only the
     * wall clock.
     */
    long readyAt;

    long readyAtWall;

    LocalJob(String name, TaskDefinition definition) {
        super(name, definition);
    }
}
