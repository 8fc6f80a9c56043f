package io.barrel.p2p.benchmarks.others;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.Consumer;

/** How processes form a cluster with some system. A member runs until its process ends. */
interface Clusters {

    /**
     * Starts a member. It may return before the member knows others.
     *
     * @param heard gets each broadcast of another member, and perhaps its own; the payload is valid during the call
     */
    Member start(Place place, Consumer<ByteBuffer> heard) throws Exception;

    /** Whether members run the job of {@link Member#campaign}. */
    default boolean hasJobs() {
        return false;
    }

    /** A member of the cluster. */
    interface Member {

        /** How many members there are as far as it knows, itself included. */
        int known();

        /** How many of them it does not suspect to be gone; as {@link #known} where the system tells no suspicions. */
        default int trusted() {
            return known();
        }

        /** Whether it has finished moving data after a change of the members. */
        default boolean isSettled() {
            return true;
        }

        /** Sends a payload to all members. */
        void broadcast(byte[] payload) throws Exception;

        /** Campaigns, and offers to run a job that one member runs at a time. A no-op where the oldest member leads. */
        default void campaign(Runnable job) {}

        /** The port of the leader as far as it knows; 0 if there is none. */
        int leader();

        /** Opens the map that every member holds whole. Called at most once; no broadcasts follow. */
        SharedMap map();
    }

    /** A map that every member holds whole. */
    interface SharedMap {

        /** Has a listener called with each new value. */
        void listen(Consumer<byte[]> listener);

        void put(String key, byte[] value);

        void putAll(Map<String, byte[]> entries) throws InterruptedException;

        /** Asks for the entries of the others, where a new member does not get them by itself. */
        default void fetch() throws Exception {}

        /** How many keys this member has. */
        int size();
    }
}
