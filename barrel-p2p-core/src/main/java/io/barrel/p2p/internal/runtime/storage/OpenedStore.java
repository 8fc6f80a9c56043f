package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.StoredEntries;
import io.barrel.p2p.internal.node.NodeOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.store.StoreStatus;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The opened store of a node, and the entries that were loaded at the start. */
public final class OpenedStore {

    private final EntryStore store;
    private final StoreStatus status;
    private final AtomicReference<@Nullable StoredEntries> content;

    private OpenedStore(EntryStore store, StoredEntries content, StoreStatus status) {
        this.store = store;
        this.status = status;
        this.content = new AtomicReference<>(content);
    }

    /** Reads all entries of a store. */
    public static OpenedStore open(EntryStore store, StoreStatus status) {
        StoredEntries content = store.load();
        status.loaded(content.damaged(), store.entries(), store.bytes());
        return new OpenedStore(store, content, status);
    }

    /** Where entries are written. */
    public EntryStore store() {
        return store;
    }

    /** Shows operators the state of the store. */
    public StoreStatus status() {
        return status;
    }

    /** The entries of a state at the start, until they are handed out. */
    List<ReplicaEntry> entries(String stateName) {
        return Objects.requireNonNull(content.get()).entries().getOrDefault(stateName, List.of());
    }

    /** Whether the states have at most their notes about themselves. */
    boolean isEmpty() {
        return DurableStates.NAMES.stream()
                .flatMap(name -> entries(name).stream())
                .allMatch(entry -> entry.key().isEmpty());
    }

    /** Deletes the entries of the states, all or none, so that the node starts as with an empty disk. */
    void clear() {
        store.write(DurableStates.NAMES.stream()
                .flatMap(name -> entries(name).stream().map(entry -> new NodeOutput.Persist(name, entry.key(), null)))
                .toList());
        content.set(store.load());
        status.loaded(status.damaged().orElse(null), store.entries(), store.bytes());
    }

    /**
     * Hands out the entries that were there at the start, and releases them, so that they do not stay in the heap once
     * they are overwritten.
     *
     * @throws IllegalStateException at the second call
     */
    public StoredEntries takeContent() {
        StoredEntries once = content.getAndSet(null);
        if (once == null) {
            throw new IllegalStateException("the entries of the start have been handed out already");
        }
        return once;
    }
}
