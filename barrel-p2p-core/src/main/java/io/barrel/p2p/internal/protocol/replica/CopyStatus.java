package io.barrel.p2p.internal.protocol.replica;

import java.util.Set;

/** How far this node's copy of a durable replica can be relied on. {@link Event} is the table of transitions. */
enum CopyStatus {
    /** The copy has not been synchronized since the start, or since it was full. */
    COPYING,
    /** No peer has more entries, and the copy waits for the rows of the shared store. */
    LOADING,
    /** The copy has what its cluster has, as far as this node can know. */
    SYNCHRONIZED,
    /** The copy may have missed changes, as during a time without neighbours. */
    BEHIND,
    /** The copy is behind because of a pause, so the silence of peers proves nothing. */
    PAUSED,
    /** As {@link #PAUSED}, and peers must not synchronize from the copy. */
    STALLED,
    /** The copy has refused entries for lack of capacity, and has had no capacity since. */
    FULL;

    /** Each event has the state that it leads to, then the states that it leads from. It leaves the others alone. */
    enum Event {
        /** Only the shared store may have more. */
        NEEDS_STORE(LOADING, COPYING, SYNCHRONIZED),
        /** Nobody has more, or nobody has answered in time. */
        CAUGHT_UP(SYNCHRONIZED, COPYING, LOADING, BEHIND, PAUSED, STALLED),
        /** The node has lost its last neighbour, got a first one, or discarded entries. */
        FELL_BEHIND(BEHIND, SYNCHRONIZED),
        /** Only the wall clock shows a pause, so the clock may just have been set. */
        CLOCK_STEPPED(PAUSED, SYNCHRONIZED, BEHIND),
        /** The monotonic clock shows a pause, or the pause was longer than tombstones are kept. */
        RESUMED(STALLED, SYNCHRONIZED, BEHIND, PAUSED),
        /** There is no node that could be ahead of this copy. */
        NOBODY_AHEAD(SYNCHRONIZED, BEHIND, PAUSED, STALLED),
        /** The copy has refused an entry for lack of capacity. */
        OVERFLOWED(FULL, COPYING, LOADING, SYNCHRONIZED, BEHIND, PAUSED, STALLED),
        /** The copy is within its limits again. */
        CAPACITY_FREED(COPYING, FULL);

        private final CopyStatus to;

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
        private final Set<CopyStatus> from;

        Event(CopyStatus to, CopyStatus... from) {
            this.to = to;
            this.from = Set.of(from);
        }
    }

    CopyStatus after(Event event) {
        return event.from.contains(this) ? event.to : this;
    }

    /** Whether it has capacity, and is on its way to being complete. */
    boolean isFilling() {
        return this == COPYING || this == LOADING;
    }

    /** Whether it has been synchronized, and lacks at most what has changed since. */
    boolean isComplete() {
        return !isFilling() && this != FULL;
    }

    boolean isAfterPause() {
        return this == PAUSED || this == STALLED;
    }
}
