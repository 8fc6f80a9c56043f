package io.barrel.p2p.store;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/**
 * Whether a node has the maps, reminders and jobs of its cluster. A node is not synchronized after a start, a long GC
 * pause or a time without neighbours, until it has compared itself with another node or found that there is none.
 * Meanwhile it accepts writes, but fires no reminder and starts no job. Reads of {@linkplain
 * io.barrel.p2p.map.ReplicatedMap maps} wait for the first synchronization only. Thread-safe; only {@link #await}
 * blocks.
 */
public interface Synchronization {

    /** The current state. */
    SyncStatus status();

    /**
     * Waits until the node is synchronized. There is no timeout: a node that is {@link SyncState#FULL} may never be.
     *
     * @return completes when it is, at once if it is now; fails with {@link IllegalStateException} if the node is not
     *     running or stops before, or if 65,536 callers are already waiting
     */
    CompletionStage<Void> whenSynchronized();

    /**
     * Blocks until the node is synchronized, for a limited time on the node's clock: in a cluster of the test kit that
     * is in memory, this makes virtual time pass.
     *
     * @param timeout 1 ms to a day
     * @return whether it is synchronized
     * @throws IllegalArgumentException if the timeout is out of bounds
     * @throws IllegalStateException for the reasons of {@link #whenSynchronized}
     * @throws InterruptedException if the caller is interrupted meanwhile
     */
    boolean await(Duration timeout) throws InterruptedException;
}
