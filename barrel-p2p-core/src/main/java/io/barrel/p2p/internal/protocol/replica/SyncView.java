package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of a durable replica. The loop writes its volatile fields; any thread may read them. */
public final class SyncView {

    /** The phase of the synchronization of a replica, in ascending order. */
    public enum Phase {
        /** It has refused entries for lack of heap. */
        FULL,
        /** It is not synchronized, and has no neighbour. */
        WAITING,
        /** It is not synchronized, and syncs with its neighbours. */
        SYNCHRONIZING,
        /** It has what its cluster has, as far as it can know. */
        SYNCHRONIZED
    }

    volatile Phase phase = Phase.WAITING;
    volatile boolean hasBeenSynchronized;
    volatile boolean hasServedCopy;
    volatile boolean hasStoredCopy;
    volatile boolean hasNeighboursCopies;
    volatile boolean hasNeighbourInService;
    volatile boolean hasData;
    volatile boolean hasLineage;
    volatile int entries;
    volatile int expectedEntries;
    volatile int tombstones;
    volatile long horizon;
    volatile SyncNotice.@Nullable DroppedEarly droppedEarly;
    volatile long setAside;
    private final MemoryBudget memory;

    SyncView(MemoryBudget memory) {
        this.memory = memory;
    }

    /** How far its synchronization is. */
    public Phase phase() {
        return phase;
    }

    /** Whether it was synchronized at some time since the start of the node. */
    public boolean hasBeenSynchronized() {
        return hasBeenSynchronized;
    }

    /** Whether it was synchronized with a copy that is not {@linkplain ReplicaSummary#provisional provisional}. */
    public boolean hasServedCopy() {
        return hasServedCopy;
    }

    /** Whether it has loaded a shared store with which its cluster had been reconciled. */
    public boolean hasStoredCopy() {
        return hasStoredCopy;
    }

    /** Whether it is synchronized, and has completed a sync session with each of its neighbours. */
    public boolean hasNeighboursCopies() {
        return hasNeighboursCopies;
    }

    /** Whether a neighbour is synchronized and not {@linkplain ReplicaSummary#provisional provisional}. */
    public boolean hasNeighbourInService() {
        return hasNeighbourInService;
    }

    /** Whether it has ever held entries other than jobs. */
    public boolean hasData() {
        return hasData;
    }

    /** Whether it has been synchronized in this run or an earlier one, or is a complete copy of one that has. */
    public boolean hasLineage() {
        return hasLineage;
    }

    /** How many entries it holds, tombstones included. */
    public int entries() {
        return entries;
    }

    /** The largest entry count that a neighbour has reported while it is not synchronized; otherwise 0. */
    public int expectedEntries() {
        return expectedEntries;
    }

    /** How many of its entries are removals. */
    public int tombstones() {
        return tombstones;
    }

    /** The tombstones that it has dropped for lack of room since the start of the node; empty if there are none. */
    public Optional<SyncNotice.DroppedEarly> droppedEarly() {
        return Optional.ofNullable(droppedEarly);
    }

    /** The time of the newest tombstone that it has dropped, in milliseconds since 1970; 0 if there is none. */
    public long horizon() {
        return horizon;
    }

    /** How many entries it has set aside since the start of the node. */
    public long setAside() {
        return setAside;
    }

    /** The heap for values, which all durable replicas of the node share. */
    public MemoryBudget memory() {
        return memory;
    }
}
