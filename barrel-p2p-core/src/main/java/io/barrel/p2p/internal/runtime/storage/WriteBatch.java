package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;

/**
 * The changes of one transaction, the last one of each key, and the requests that wait for them. An entry that is added
 * and deleted before it was written leaves nothing: otherwise the batch would grow for as long as the disk fails. The
 * loop fills it, and leaves its changes alone while the {@code -store} thread writes them. That thread removes the
 * entries to set aside from a concurrent deque.
 */
final class WriteBatch extends GroupCommit.Batch<WriteBatch> {

    /** Even the smallest change can rewrite a page of the store. */
    private static final long PAGE_BYTES = 1_024;

    private final Map<RowKey, EntryChange> changes = new LinkedHashMap<>();
    private final Set<String> stateNames = new HashSet<>();
    private final Deque<SetAsideEntries> toSetAside = new ConcurrentLinkedDeque<>();

    /** By state, the list in {@link #toSetAside} that takes further values which a merge replaces. */
    final Map<String, List<ReplicaEntry>> replaced = new HashMap<>();

    private long bytes;

    /** Entries of a replicated state that go to a file of their own, before the changes delete them. */
    record SetAsideEntries(String stateName, List<ReplicaEntry> entries, Consumer<Path> report) {}

    private record RowKey(String stateName, ByteString key) {}

    void add(EntryChange change) {
        RowKey rowKey = new RowKey(change.stateName(), change.key());
        EntryChange before = changes.get(rowKey);
        boolean isNew = before == null ? change.isNew() : before.isNew();
        bytes -= before == null ? 0 : bytes(before);
        if (isNew && change.entry() == null) {
            changes.remove(rowKey);
        } else {
            changes.put(rowKey, new EntryChange(change.stateName(), change.key(), change.entry(), isNew));
            bytes += bytes(change);
        }
        stateNames.add(change.stateName());
    }

    private static long bytes(EntryChange change) {
        return change.entry() == null ? change.key().size() : change.entry().bytes();
    }

    /** Makes no entry count as new, so that a later deletion of it is kept. */
    void markAsPossiblyWritten() {
        changes.replaceAll((key, change) -> new EntryChange(change.stateName(), change.key(), change.entry()));
    }

    /** Whether this batch has a change of the same key. */
    boolean hasKeyOf(EntryChange change) {
        return changes.containsKey(new RowKey(change.stateName(), change.key()));
    }

    /** Removes this batch's change of the same key; returns whether there was one. */
    boolean removeKeyOf(EntryChange change) {
        EntryChange before = changes.isEmpty() ? null : changes.remove(new RowKey(change.stateName(), change.key()));
        bytes -= before == null ? 0 : bytes(before);
        return before != null;
    }

    /** Moves the oldest changes of this batch to another one, at most {@code max}. */
    void moveTo(WriteBatch other, int max) {
        for (EntryChange change : changes.values().stream().limit(max).toList()) {
            removeKeyOf(change);
            other.add(change);
        }
    }

    @Override
    void addAll(WriteBatch later) {
        later.changes.values().forEach(this::add);
        toSetAside.addAll(later.toSetAside);
    }

    /** The entries to set aside; the caller removes the head once it has written it. */
    Deque<SetAsideEntries> toSetAside() {
        return toSetAside;
    }

    @Override
    boolean hasChangeOf(String stateName) {
        return stateNames.contains(stateName);
    }

    boolean hasOnlyChangesOf(String stateName) {
        return stateNames.size() == 1 && hasChangeOf(stateName);
    }

    boolean isEmpty() {
        return changes.isEmpty() && !isAwaited() && toSetAside.isEmpty();
    }

    @Override
    long bytes() {
        return bytes;
    }

    /** An estimate of what the disk has to write for the changes and for the entries to set aside. */
    long bytesToWrite() {
        long aside = toSetAside.stream()
                .flatMap(file -> file.entries().stream())
                .mapToLong(entry -> entry.bytes() + PAGE_BYTES)
                .sum();
        return bytes + changes.size() * PAGE_BYTES + aside;
    }

    /** The changes. The result must not be used while more are added. */
    Collection<EntryChange> changes() {
        return changes.values();
    }
}
