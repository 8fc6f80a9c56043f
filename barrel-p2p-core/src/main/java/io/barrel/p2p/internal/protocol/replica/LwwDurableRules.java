package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/** The rules of an {@link LwwMap} that is kept on disk: its removals are its tombstones. */
record LwwDurableRules(LwwPolicy policy, LwwRules rules) implements DurableRules {

    /** The heap for a value in the view of its map, and in the index of expiries. */
    private static final int OVERHEAD = 200;

    @Override
    public boolean isRemoval(ReplicaEntry entry) {
        return entry.isTombstone();
    }

    @Override
    public long changedAt(ReplicaEntry entry) {
        return policy.writtenAt(entry);
    }

    @Override
    public NodeId writer(ReplicaEntry entry) {
        return LwwMap.writer(entry);
    }

    @Override
    public boolean shouldArchive(ReplicaEntry entry) {
        return entry.isTombstone() ? policy.isOld(entry) : rules.hasEnded(entry);
    }

    /** It loses against the value with the same version, so it ends nothing on a node where that value still counts. */
    @Override
    public ReplicaEntry tombstone(ReplicaEntry entry) {
        return entry.isTombstone() ? entry : new ReplicaEntry(entry.key(), entry.version(), null);
    }

    @Override
    public int overhead(ReplicaEntry entry) {
        return entry.isTombstone() ? 0 : OVERHEAD;
    }

    @Override
    public boolean isClear(ReplicaEntry removal) {
        return removal.isTombstone() && rules.isClear(removal);
    }

    @Override
    public boolean clearsAny(ReplicaEntry clear) {
        return rules.clearsAny(clear);
    }

    @Override
    public @Nullable ByteString clearKey(ReplicaEntry entry) {
        return rules.clearKey(entry);
    }

    @Override
    public HybridClock clock() {
        return policy.clock();
    }
}
