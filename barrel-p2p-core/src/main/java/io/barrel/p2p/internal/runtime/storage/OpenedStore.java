package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.io.storage.StoredEntries;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.store.StoreStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The opened store of a node, and the entries that were loaded at the start. The thread that starts the node loads and
 * takes the entries, which an atomic reference hands out once.
 */
public final class OpenedStore {

    private final EntryStore store;
    private final StoreStatus status;
    private final AtomicReference<@Nullable StoredEntries> content;

    /** Reads all entries of a store. */
    public OpenedStore(EntryStore store, StoreStatus status) {
        StoredEntries loaded = store.load();
        status.loaded(loaded.damaged(), store.entries(), store.bytes());
        this.store = store;
        this.status = status;
        this.content = new AtomicReference<>(loaded);
    }

    /** Raises a problem if the store was damaged or lacked its log. Called before its entries are cleared or taken. */
    public void reportTo(Problems problems) {
        if (Objects.requireNonNull(content.get()).logMissing()) {
            problems.raise(ProblemCode.STORE_DAMAGED.warning(
                    SqliteStore.FILE + "-wal",
                    "The store was copied without this write-ahead log, or the log was deleted. Its latest changes are"
                            + " lost unless another node or the database has them.",
                    "If none does, put both original files beside the store as old.db and old.db-wal, and import"
                            + " old.db. Then restart this node. Copy a running node's store only by a backup."));
        }
        problems.check(() -> status.damaged().filter(Files::exists).map(OpenedStore::damaged).stream());
    }

    private static Problem damaged(Path file) {
        Problem problem = ProblemCode.STORE_DAMAGED.warning(
                SqliteStore.FILE,
                "The store was damaged. Unreadable entries are lost unless another node or the database has them.",
                "Check the disk, import a backup if entries are missing, then delete " + file + ".");
        return problem.alreadyLogged();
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

    /** Whether the store has no data. A state's entry with the empty key is metadata, and does not count. */
    boolean isEmpty() {
        return DurableStates.NAMES.stream()
                .flatMap(name -> entries(name).stream())
                .allMatch(entry -> entry.key().isEmpty());
    }

    /** Deletes the entries of the states, all or none, so that the node starts as with an empty disk. */
    public void clear() {
        write(DurableStates.NAMES.stream()
                .flatMap(name -> entries(name).stream().map(entry -> new EntryChange(name, entry.key(), null))));
    }

    /** Replaces the metadata of the states, all or none. */
    void replaceMetadata(UnaryOperator<ReplicaEntry> change) {
        write(DurableStates.NAMES.stream()
                .flatMap(name -> entries(name).stream()
                        .filter(entry -> entry.key().isEmpty())
                        .map(entry -> new EntryChange(name, entry.key(), change.apply(entry)))));
    }

    private void write(Stream<EntryChange> changes) {
        store.write(changes.toList());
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
