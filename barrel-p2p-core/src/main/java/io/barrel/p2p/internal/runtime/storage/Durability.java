package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.protocol.replica.SharedStoreOutput;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Where the changes of a node are safe. The defaults are those of a node that has only its disk; with a database it is
 * a {@link SharedStoreDriver}. On the loop, unless noted.
 */
public interface Durability {

    /** How far a stopping node is with its database. */
    enum Drain {
        /** It has none, or must not write to it. */
        NOT_NEEDED,
        PENDING,
        /** The database has everything. */
        STORED,
        /** The database fails, but it or a peer has the changes of this node. */
        UNAVAILABLE,
        /** The database fails, and lacks changes that no peer has taken. */
        NOT_STORED
    }

    /** As {@link io.barrel.p2p.internal.protocol.replica.StateGateway#awaitStored}. Any thread. */
    CompletableFuture<Void> stored(String stateName);

    /**
     * As {@link #stored}, after a reconciliation that begins later than this call. Any thread.
     *
     * @param before run on the loop first, to apply the writes that were accepted
     */
    default CompletableFuture<Void> reconciled(String stateName, Runnable before) {
        return stored(stateName);
    }

    /** Whether there is a database, which has all that the cluster has acknowledged. Any thread. */
    default boolean isShared() {
        return false;
    }

    /** Whether a running node uses the database that this one cannot reach. Any thread. */
    default boolean isSplit() {
        return false;
    }

    /** How many changes of this node the database lacks. Any thread. */
    default int backlog() {
        return 0;
    }

    /** Holds, refuses or releases the writes to the database. They are held at first. */
    default void onJoinStatus(JoinStatus status) {}

    /** An entry of this node's copy has changed, whichever node wrote it. */
    default void onChange() {}

    /** A member may have died after it wrote rows, and before it announced them. */
    default void onMemberLost(int members) {}

    /** Applies an output of a state. */
    default void apply(String stateName, SharedStoreOutput output) {}

    /** Reads the clock of the database, unless that is in progress. The node asks again if it gets no answer. */
    default void readClock() {}

    /** Has all states reconciled now. */
    default void reconcile() {}

    /**
     * The node stops: reconciles states a last time, because the database may lack what other nodes wrote.
     *
     * @param onChange run whenever the answer of {@link #drained} may have changed
     */
    default void drain(List<String> stateNames, Runnable onChange) {}

    /** How far {@link #drain} is; {@code taken} if a peer has taken the changes of this node. */
    default Drain drained(boolean taken) {
        return Drain.NOT_NEEDED;
    }

    /** Writes what waits, and closes the database. After the loop has ended. */
    default void close(long graceMillis) {}
}
