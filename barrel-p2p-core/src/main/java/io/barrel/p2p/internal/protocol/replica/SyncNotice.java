package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.NodeId;

/** A notification about the synchronization of a durable replica. Its {@link SyncView} has changed already. */
public sealed interface SyncNotice {

    /** It is in another phase. */
    record Changed() implements SyncNotice {}

    /**
     * It relies on its own copy, because nothing came of its contacts or neighbours for that long.
     *
     * @param entries how many entries it has, without removals
     * @param offered how many entries a synchronized peer had that is gone before they were copied; 0 if there was none
     */
    record TimedOut(long millis, int entries, int offered) implements SyncNotice {}

    /**
     * It has met a copy of another lineage, and both are more than an hour old.
     *
     * @param entries how many entries this node had then
     * @param theirEntries how many the peer had
     */
    record ForeignLineage(NodeId peer, int entries, int theirEntries) implements SyncNotice {}
}
