package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a starting node finds on its disk or in the shared store, and that are from the future: either their
 * writer's clock was ahead, or this node's is behind (docs/contributing/protocol.md, Clocks). Until another clock tells
 * which, they keep their timestamps, and this node's writes come after them. Then those that are still from the future
 * get new ones, because peers refuse them. On the loop.
 */
final class FutureEntries {

    /** A later timestamp, beyond the year 4000, is damaged and could exhaust the clock. */
    private static final long MAX_TIMESTAMP = Long.MAX_VALUE / 2;

    private final DurableEntryTable table;
    private final SyncPorts ports;

    /** When the entries were found: at the start, or when the clock was set back and nobody could be asked. */
    private long foundAt;

    private long trustedSince;

    /** The entries that wait for new timestamps. Meanwhile, older entries of peers may replace them in the table. */
    private final Map<ByteString, ReplicaEntry> entries = new LinkedHashMap<>();

    /** By timestamp, the wall clock's time of the entries in the table that were written after trusted ones. */
    private final Map<Long, Long> writtenAt = new HashMap<>();

    /** The latest timestamp that was stored, and the latest that needs no change. */
    private long latestStored;

    private long latestValid;

    /** Until when others had the writes of this node, according to the disk. */
    private long confirmedAt;

    private boolean clockConfirmed;
    private boolean starting = true;

    FutureEntries(DurableEntryTable table, SyncPorts ports) {
        this.table = table;
        this.ports = ports;
        this.foundAt = ports.wallMillis().getAsLong();
    }

    /** An entry was read, and is about to be checked by the policy. */
    void onStored(ReplicaEntry entry) {
        long timestamp = timestamp(entry);
        if (timestamp > MAX_TIMESTAMP || !entry.isWithinBounds()) {
            return;
        }
        latestStored = clockConfirmed ? latestStored : Math.max(latestStored, timestamp);
        if (!table.policy.isAhead(entry.version())) {
            latestValid = Math.max(latestValid, timestamp);
        } else if (!clockConfirmed) {
            table.rules().clock().trust(timestamp);
        } else if (starting) {
            entries.merge(entry.key(), entry, (one, other) -> one.compareTo(other) < 0 ? other : one);
        }
    }

    void onHistoryRestored() {
        confirmedAt = table.history().confirmedAt();
    }

    /** This node has written a key again. */
    void remove(ByteString key) {
        if (entries.remove(key) != null) {
            store(key);
        }
    }

    /**
     * Whether an entry replaces a future entry that may yet win. The disk keeps the future entry in case of a crash.
     */
    boolean isProvisional(ReplicaEntry entry) {
        return !entries.isEmpty() && entries.containsKey(entry.key()) && HybridClock.millis(timestamp(entry)) < foundAt;
    }

    private void store(ByteString key) {
        ReplicaEntry held = table.tree.get(key);
        if (held != null) {
            table.outputs.accept(new ReplicaOutput.Keep(key, held));
        }
    }

    /** An entry of the table has changed. */
    void onChanged(@Nullable ReplicaEntry before, @Nullable ReplicaEntry after) {
        if (after != null && table.rules().clock().isAfterTrusted(timestamp(after))) {
            writtenAt.putIfAbsent(timestamp(after), ports.wallMillis().getAsLong());
        }
        if (before != null
                && !writtenAt.isEmpty()
                && entries.isEmpty()
                && (after == null || timestamp(after) != timestamp(before))) {
            writtenAt.remove(timestamp(before));
        }
    }

    Set<ByteString> keys() {
        return entries.keySet();
    }

    /** A neighbour or the shared store shows that this node's clock is not behind. */
    void onClockConfirmed() {
        clockConfirmed = true;
        long since = table.rules().clock().distrust();
        if (since == trustedSince) {
            return;
        }
        trustedSince = since;
        foundAt = since;
        latestValid = 0;
        table.tree.walk(HashPrefix.ROOT, ByteString.EMPTY, entry -> {
            if (table.policy.isAhead(entry.version())) {
                entries.put(entry.key(), entry);
            } else {
                latestValid = Math.max(latestValid, timestamp(entry));
            }
            return true;
        });
        table.rules().clock().advanceTo(latestValid);
        // A clear from the future would remove what is written from now on.
        entries.values().stream().filter(table.rules()::isClear).toList().forEach(table::expire);
    }

    /** The copy has what its peers and the shared store have, or is about to be handed over. */
    void onSynchronized() {
        starting = false;
        if (!entries.isEmpty()) {
            table.outputs.accept(new SyncOutput.Report(new SyncNotice.Redated(entries.size())));
            redate();
        }
    }

    /**
     * Writes the waiting entries in their order, dated when they were found or, if later, written. If other nodes had
     * an entry too, their version of its key stays, unless a clear before it was just written.
     */
    private void redate() {
        long start = HybridClock.timestamp(Math.min(foundAt, ports.wallMillis().getAsLong()));
        long timestamp = Math.max(latestValid, start - entries.size() - 1);
        Set<ByteString> written = new HashSet<>();
        List<ReplicaEntry> ordered = entries.values().stream()
                .sorted(Comparator.comparing(ReplicaEntry::version, ByteString.unsignedLexicographicalComparator()))
                .toList();
        Map<Long, Long> times = new HashMap<>(writtenAt);
        entries.clear();
        writtenAt.clear();
        for (ReplicaEntry entry : ordered) {
            long wall = Math.min(
                    times.getOrDefault(timestamp(entry), 0L), ports.wallMillis().getAsLong());
            timestamp = Math.max(timestamp, HybridClock.timestamp(wall));
            ReplicaEntry held = table.tree.get(entry.key());
            ByteString version = ByteString.copyFrom(
                            ByteBuffer.allocate(Long.BYTES).putLong(++timestamp).flip())
                    .concat(entry.version().substring(Long.BYTES));
            ReplicaEntry redated = new ReplicaEntry(entry.key(), version, entry.value());
            if (table.policy.refusal(redated).isEmpty()
                    && (held == null
                            || table.policy.isAhead(held.version())
                            || isOnlyHere(entry)
                            || written.contains(table.rules().clearKey(entry)))) {
                table.put(redated);
                written.add(entry.key());
            }
            store(entry.key());
        }
    }

    private boolean isOnlyHere(ReplicaEntry entry) {
        return table.rules().writer(entry).equals(ports.self())
                && (timestamp(entry) > latestStored || HybridClock.millis(timestamp(entry)) >= confirmedAt);
    }

    private static long timestamp(ReplicaEntry entry) {
        return ReplicaPolicy.timestamp(entry.version(), 0);
    }
}
