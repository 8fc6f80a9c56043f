package io.barrel.p2p.replica;

import java.util.concurrent.CompletableFuture;

/** What the client of a {@link ReplicatedPart} needs from a running node. Any thread. */
public interface PartPort {

    /**
     * Gives a command to a part.
     *
     * @return its answer; always completes, with {@link IllegalStateException} if too many commands are under way, or
     *     too much memory is taken by what they bring, or the node stops
     */
    CompletableFuture<Answer> tell(Command command);

    /**
     * Waits for the disk. Commands are answered as soon as this node has carried them out. A caller that must know
     * whether the change survives a power failure calls this afterwards.
     *
     * @param part the name of a part
     * @return completes when all changes of this part until now are on the disk of this node; at once if the part is
     *     not kept on disk. Fails with {@link io.barrel.p2p.store.StoreException} if they cannot be written now: the
     *     node tries again, and the caller may call this again; with {@link IllegalStateException} if the node stops
     */
    default CompletableFuture<Void> stored(String part) {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * Waits until the durable parts are synchronized.
     *
     * @param timeoutMillis how long to wait; 0 for as long as it takes
     * @return completes with whether they are; fails with {@link IllegalStateException} if the node stops
     */
    default CompletableFuture<Boolean> awaitSynchronized(long timeoutMillis) {
        return CompletableFuture.completedFuture(true);
    }

    /**
     * A part. Callers may only use what any thread may read.
     *
     * @throws IllegalArgumentException if there is no part with that name
     */
    <P extends ReplicatedPart> P part(String name, Class<P> type);
}
