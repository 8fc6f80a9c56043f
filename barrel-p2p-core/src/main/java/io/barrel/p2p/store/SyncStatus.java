package io.barrel.p2p.store;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.protocol.replica.SyncNotice.DroppedEarly;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A node's synchronization at one moment, and how much it holds. All numbers are 0 while it is stopped. Immutable. */
public final class SyncStatus {

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public static final SyncStatus STOPPED = new SyncStatus();

    private final SyncState state;
    private final boolean hasBeenSynchronized;
    private final long entries;
    private final long expectedEntries;
    private final long tombstones;
    private final long horizon;
    private final long droppedEarly;
    private final @Nullable String missedRemovals;
    private final long bytes;
    private final long maxBytes;
    private final long setAside;
    private final @Nullable String problem;

    private SyncStatus() {
        this.state = SyncState.STOPPED;
        this.hasBeenSynchronized = false;
        this.entries = 0;
        this.expectedEntries = 0;
        this.tombstones = 0;
        this.horizon = 0;
        this.droppedEarly = 0;
        this.missedRemovals = null;
        this.bytes = 0;
        this.maxBytes = 0;
        this.setAside = 0;
        this.problem = null;
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public SyncStatus(DurableStates parts) {
        this.state = switch (parts.phase()) {
            case FULL -> SyncState.FULL;
            case WAITING -> SyncState.WAITING;
            case SYNCHRONIZING -> SyncState.SYNCHRONIZING;
            case SYNCHRONIZED -> SyncState.SYNCHRONIZED;
        };
        this.hasBeenSynchronized =
                parts.maps().hasBeenSynchronized() && parts.reminders().hasBeenSynchronized();
        this.entries = parts.sum(SyncView::entries);
        this.expectedEntries = parts.sum(part -> Math.max(part.entries(), part.expectedEntries()));
        this.tombstones = parts.sum(SyncView::tombstones);
        this.horizon = Math.max(parts.maps().horizon(), parts.reminders().horizon());
        this.droppedEarly =
                parts.sum(part -> part.droppedEarly().map(DroppedEarly::count).orElse(0L));
        this.missedRemovals = parts.missedRemovals().orElse(null);
        this.bytes = parts.maps().memory().used();
        this.maxBytes = parts.maps().memory().max();
        this.setAside = parts.sum(SyncView::setAside);
        this.problem = state == SyncState.FULL ? parts.tooLarge() : null;
    }

    /** The state. */
    public SyncState state() {
        return state;
    }

    /** Whether the state is {@link SyncState#SYNCHRONIZED}. */
    public boolean isSynchronized() {
        return state == SyncState.SYNCHRONIZED;
    }

    /** Whether the node was synchronized at some time since its last start. */
    public boolean hasBeenSynchronized() {
        return hasBeenSynchronized;
    }

    /** How many keys, reminders, jobs and tombstones the node holds. */
    public long entries() {
        return entries;
    }

    /** How many it will hold when it is synchronized, as far as its neighbours have reported. */
    public long expectedEntries() {
        return expectedEntries;
    }

    /**
     * How far the synchronization is, from 0 to 1: 1 if the node is synchronized, 0 while it has no neighbour,
     * otherwise {@link #entries} divided by {@link #expectedEntries}, at most 0.99.
     */
    public double progress() {
        if (isSynchronized()) {
            return 1;
        }
        return state == SyncState.WAITING || expectedEntries == 0
                ? 0
                : Math.min(0.99, (double) entries / expectedEntries);
    }

    /** How many of its entries are removed keys, or finished reminders. */
    public long tombstones() {
        return tombstones;
    }

    /**
     * The time of the newest tombstone that the node has dropped; empty if there is none. A node that has been down
     * since before then copies maps or reminders afresh.
     */
    public Optional<Instant> horizon() {
        return horizon == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(horizon));
    }

    /** How many tombstones the node has dropped for lack of room since its last start. */
    public long droppedEarly() {
        return droppedEarly;
    }

    /**
     * Names the horizon and a member that may have missed tombstones {@linkplain #droppedEarly dropped early}, until
     * about an hour after it returned or was given up; otherwise empty.
     */
    public Optional<String> missedRemovals() {
        return Optional.ofNullable(missedRemovals);
    }

    /** About how many bytes of heap maps, reminders and jobs take, without tombstones. */
    public long bytes() {
        return bytes;
    }

    /** The number of {@link #bytes} at which the node refuses writes. */
    public long maxBytes() {
        return maxBytes;
    }

    /**
     * How many entries the node has moved to files of their own since its last start, because it copied afresh or
     * because a merge with another cluster replaced them.
     */
    public long setAside() {
        return setAside;
    }

    /** The cause and the fix if the state is {@link SyncState#FULL}; otherwise empty. */
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    @Override
    public String toString() {
        return state.word() + " with " + entries + " of " + expectedEntries + " entries";
    }
}
