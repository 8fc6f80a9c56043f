package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.StoreFiles;
import io.barrel.p2p.internal.io.storage.StoredEntries;
import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.store.StoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An in-memory disk, which outlives the processes of its host. It can be full, and can be lost. Any thread. */
public final class MemoryStore implements EntryStore {

    private final Map<String, Map<ByteString, ReplicaEntry>> parts = new LinkedHashMap<>();
    private final List<SetAside> setAside = new ArrayList<>();
    private @Nullable Reason fault;
    private boolean lost;

    /**
     * Entries that the node has set aside at one time.
     *
     * @param file the name that the node was given for them; no such file exists
     * @param part the part that they belonged to
     * @param entries the entries
     */
    public record SetAside(Path file, String part, List<ReplicaEntry> entries) {}

    /** Makes each attempt to write fail for that reason from now on; null to let them succeed again. */
    public synchronized void fail(@Nullable Reason reason) {
        fault = reason;
    }

    /** Deletes everything under the running node. */
    public synchronized void lose() {
        parts.clear();
        lost = true;
    }

    /** The stored entries, by replicated state. */
    @Override
    public synchronized StoredEntries load() {
        lost = false;
        return new StoredEntries(copy(), null, false);
    }

    private Map<String, List<ReplicaEntry>> copy() {
        Map<String, List<ReplicaEntry>> entries = new LinkedHashMap<>();
        parts.forEach((part, byKey) -> entries.put(part, new ArrayList<>(byKey.values())));
        return entries;
    }

    @Override
    public synchronized boolean write(Collection<EntryChange> changes) {
        throwIfFaulty();
        if (lost) {
            lost = false;
            return false;
        }
        for (EntryChange change : changes) {
            Map<ByteString, ReplicaEntry> part =
                    parts.computeIfAbsent(change.stateName(), key -> new LinkedHashMap<>());
            ReplicaEntry entry = change.entry();
            if (entry == null) {
                part.remove(change.key());
            } else {
                part.put(change.key(), entry);
            }
        }
        return true;
    }

    private void throwIfFaulty() {
        if (fault != null) {
            throw new StoreException(fault, "The in-memory disk was set to fail.", null);
        }
    }

    @Override
    public synchronized Path setAside(String part, List<ReplicaEntry> entries) {
        throwIfFaulty();
        Path file = Path.of("set-aside-" + (setAside.size() + 1) + ".db");
        setAside.add(new SetAside(file, part, List.copyOf(entries)));
        return file;
    }

    /** Writes a real file, so it needs SQLite's driver. */
    @Override
    public synchronized void backup(Path to) {
        throwIfFaulty();
        try {
            // A store on disk has made its directory with its first entry.
            Files.createDirectories(to.resolveSibling(""));
        } catch (IOException e) {
            throw StoreFiles.failure(to, e);
        }
        StoreFiles.write(to, "test", copy());
    }

    /** What has been set aside, the oldest first. */
    public synchronized List<SetAside> setAside() {
        return List.copyOf(setAside);
    }

    @Override
    public synchronized long entries() {
        return parts.values().stream()
                .flatMap(part -> part.keySet().stream())
                .filter(key -> !key.isEmpty())
                .count();
    }

    @Override
    public synchronized long bytes() {
        return parts.values().stream()
                .flatMap(part -> part.values().stream())
                .mapToLong(ReplicaEntry::bytes)
                .sum();
    }

    @Override
    public void close() {
        // The entries are kept for the next start.
    }
}
