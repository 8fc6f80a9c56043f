package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The entries that a starting node finds on its disk or in the shared store, and that are from the future: either their
 * writer's clock was ahead, or this node's is behind (docs/protocol.md, Clocks). They are not in the table until their
 * time has come, or until the node's clock is confirmed and they get new timestamps. On the loop.
 */
final class FutureEntries {

    private final DurableEntryTable table;
    private final SyncPorts ports;
    private final long startedWall;
    private final Map<ByteString, ReplicaEntry> entries = new LinkedHashMap<>();

    /** The latest timestamp among the other entries of the disk. */
    private long latest;

    /** Until when others had the writes of this node, according to the disk; 0 if it has always been alone. */
    private long confirmedAt;

    private ClockState clock = ClockState.UNKNOWN;
    private boolean starting = true;
    private boolean redating;

    private enum ClockState {
        UNKNOWN,
        BEHIND_THE_STORE,
        CONFIRMED
    }

    FutureEntries(DurableEntryTable table, SyncPorts ports) {
        this.table = table;
        this.ports = ports;
        this.startedWall = ports.wallMillis().getAsLong();
    }

    /** Keeps an entry that the policy has refused, if that is because of its timestamp. */
    void onRefused(ReplicaEntry entry) {
        if (starting && entry.isWithinBounds() && table.policy.isAhead(entry.version())) {
            entries.merge(entry.key(), entry, (one, other) -> one.compareTo(other) < 0 ? other : one);
        }
    }

    void onRestored(ReplicaEntry entry) {
        latest = Math.max(latest, ReplicaPolicy.timestamp(entry.version(), 0));
    }

    void onHistoryRestored() {
        confirmedAt = table.history().confirmedAt();
    }

    /** This node has written a key again. */
    void remove(ByteString key) {
        entries.remove(key);
    }

    Set<ByteString> keys() {
        return entries.keySet();
    }

    /** Another clock is ahead of this node's by so many milliseconds; 0 if they agree, as that of a neighbour does. */
    void onOtherClock(long aheadMillis) {
        if (clock != ClockState.CONFIRMED) {
            clock = aheadMillis > 0 ? ClockState.BEHIND_THE_STORE : ClockState.CONFIRMED;
        }
    }

    /** Whether the shared store has rows against which the writes of this node would lose. */
    boolean outdateWrites() {
        return clock == ClockState.BEHIND_THE_STORE && !entries.isEmpty();
    }

    /** Moves those into the table whose time has come. */
    void restoreDue() {
        for (ReplicaEntry entry : List.copyOf(entries.values())) {
            if (!table.policy.isAhead(entry.version())) {
                entries.remove(entry.key());
                if (table.policy.refusal(entry).isEmpty()) {
                    table.restore(entry);
                    // It may be from the shared store.
                    table.outputs.accept(new ReplicaOutput.Keep(entry.key(), table.tree.get(entry.key())));
                }
            }
        }
    }

    /** The copy is synchronized. If no peer has seen a later time, it needs no confirmation: only the order matters. */
    void onSynchronized() {
        boolean first = starting;
        starting = false;
        boolean redates = clock == ClockState.CONFIRMED || (clock == ClockState.UNKNOWN && confirmedAt <= startedWall);
        if (entries.isEmpty() || redating || !(first || redates)) {
            return;
        }
        redating = true;
        restoreDue();
        if (!entries.isEmpty()) {
            table.outputs.accept(new SyncOutput.Report(new SyncNotice.FutureDated(entries.size(), redates)));
        }
        if (redates) {
            redate();
        }
        redating = false;
    }

    /**
     * Writes them in their order, as of the start of this node. If other nodes had an entry too, their version of its key
     * stays, unless a clear before it was just written.
     */
    private void redate() {
        long start =
                HybridClock.timestamp(Math.min(startedWall, ports.wallMillis().getAsLong()));
        long timestamp = Math.max(latest, start - entries.size() - 1);
        Set<ByteString> written = new HashSet<>();
        for (ReplicaEntry entry : entries.values().stream()
                .sorted(Comparator.comparing(ReplicaEntry::version, ByteString.unsignedLexicographicalComparator()))
                .toList()) {
            ByteString version = ByteString.copyFrom(
                            ByteBuffer.allocate(Long.BYTES).putLong(++timestamp).flip())
                    .concat(entry.version().substring(Long.BYTES));
            ReplicaEntry redated = new ReplicaEntry(entry.key(), version, entry.value());
            if (table.policy.refusal(redated).isEmpty()
                    && (table.tree.get(entry.key()) == null
                            || isOnlyHere(entry)
                            || written.contains(table.rules().clearKey(entry)))) {
                table.put(redated);
                written.add(entry.key());
            }
        }
        entries.clear();
    }

    private boolean isOnlyHere(ReplicaEntry entry) {
        return table.rules().writer(entry).equals(ports.self())
                && HybridClock.millis(ReplicaPolicy.timestamp(entry.version(), 0)) >= confirmedAt;
    }
}
