package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.replica.LastMembers;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedStoreOutput;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.internal.protocol.replica.SyncNotice;
import io.barrel.p2p.internal.protocol.replica.SyncOutput;
import java.util.List;

/** The {@link NodeEffects} of durable states. */
public interface StorageEffects {

    void persist(EntryChange change);

    /** Answered by {@link SyncInput.DiskFlushed} when all changes until now are on disk. */
    void awaitDisk(String stateName, SyncOutput.AwaitDisk request);

    /** Writes entries to a file of their own, before the changes that follow delete them. */
    void setAside(String stateName, List<ReplicaEntry> entries);

    /** As {@link #setAside}, for a value that a change of another lineage replaces. Such values may share a file. */
    void saveReplaced(String stateName, ReplicaEntry value);

    void onSyncNotice(String stateName, SyncNotice notice);

    void onHandedOver(HandOverResult result);

    /** Replaces the record of members on disk. */
    void saveMembers(LastMembers members);

    /** Deletes that record. */
    void forgetMembers();

    /** The node has given up that wait, and starts with the data that it has. */
    void onBootstrapTimeout(StartWait given);

    /** Applies an output of a state to the shared store. Called only if the node has one. */
    void applyToSharedStore(String stateName, SharedStoreOutput output);

    /**
     * Reads the clock of the shared store, if the node has one. Answered by {@link NodeInput.DatabaseClockRead}, if the
     * database responds.
     */
    void readDatabaseClock();
}
