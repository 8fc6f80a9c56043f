package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.store.StoreException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/** Persists the entries of replicated states. Methods may block. Used by one thread at a time. */
public interface EntryStore {

    /**
     * Reads all entries, {@linkplain ReplicaEntry#isArchived archived} ones with that mark. Called before any
     * other method, and not after the node has started.
     *
     * @throws io.barrel.p2p.error.NodeStartException if it cannot be read, or was written by a later version
     */
    StoredEntries load();

    /**
     * Writes changes, all or none. If it returns true, they survive a power failure.
     *
     * @param changes at most one for each key
     * @return false if the entries on disk were lost: then nothing was written, and the caller must write all entries
     *     again
     * @throws StoreException if they cannot be written now
     */
    boolean write(Collection<EntryChange> changes);

    /**
     * Writes entries to a new file beside the store, which survives a power failure on return. The node never deletes
     * that file. The store itself does not change.
     *
     * @return the file
     * @throws StoreException if it cannot be written now; then no file is left
     */
    Path setAside(String stateName, List<ReplicaEntry> entries);

    /**
     * Writes a consistent copy of all that has been written, as a file in the format of {@link SqliteStore}, which
     * survives a power failure on return. Unlike the other methods, any thread may call it; writes wait meanwhile.
     *
     * @param to a new file in a directory that exists
     * @throws StoreException if it cannot be written now; then no file is left
     */
    void backup(Path to);

    /** How many entries it holds. The notes of a replicated state about itself, which have no key, do not count. */
    long entries();

    /** How many bytes they take on disk. */
    long bytes();

    /** Closes the store. */
    void close();
}
