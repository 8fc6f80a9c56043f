package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.StoredEntries;
import io.barrel.p2p.store.StoreStatus;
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
