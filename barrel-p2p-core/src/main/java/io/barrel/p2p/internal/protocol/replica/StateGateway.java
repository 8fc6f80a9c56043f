package io.barrel.p2p.internal.protocol.replica;

import java.util.concurrent.CompletableFuture;

/** What the client of a {@link ReplicatedState} needs from a running node. Any thread. */
public interface StateGateway {

    /**
     * Submits a command to its replicated state.
     *
     * @return its result; always completes, with {@link IllegalStateException} if too many commands are pending, or
     * their data takes too much memory, or the node stops
     */
    CompletableFuture<CommandResult> submit(StateCommand command);

    /**
     * Waits for the disk, or for the {@link SharedStore} if the node has one. Commands complete as soon as this node
     * has applied them. A caller that must know whether the change survives a power failure calls this afterwards.
     *
     * @param stateName the name of a state
     * @return completes when all changes of this state until now are on the disk of this node, or all that this node
     *     made are in the shared store; at once if the state is
     *     not kept on disk. Fails with {@link io.barrel.p2p.store.StoreException} if they cannot be written now: the
     *     node tries again, and the caller may call this again; with {@link IllegalStateException} if the node stops
     */
    default CompletableFuture<Void> awaitStored(String stateName) {
        return CompletableFuture.completedFuture(null);
    }

    /** Whether the node has a {@link SharedStore}, and has not read it yet for a durable state. */
    default boolean lacksSharedStore(String stateName) {
        return false;
    }

    /** As {@link #awaitStored}, for the disk of this node even if there is a {@link SharedStore}. */
    default CompletableFuture<Void> awaitOnDisk(String stateName) {
        return awaitStored(stateName);
    }

    /**
     * Waits until the durable states are synchronized.
     *
     * @param timeoutMillis how long to wait; 0 for as long as it takes
     * @return completes with whether they are; fails with {@link IllegalStateException} if the node stops
     */
    default CompletableFuture<Boolean> awaitSynchronized(long timeoutMillis) {
        return CompletableFuture.completedFuture(true);
    }

    /**
     * A state. Callers may only use what any thread may read.
     *
     * @throws IllegalArgumentException if there is no replicated state with that name
     */
    <P extends ReplicatedState> P state(String name, Class<P> type);

    /** The future that an application gets. In a cluster with virtual time, waiting for it lets time pass. */
    default <T> CompletableFuture<T> awaitable(CompletableFuture<T> future) {
        return future;
    }

    /** Whether this thread may wait for the node. Under virtual time, only the one that advances it may. */
    default boolean canWait() {
        return true;
    }
}
