package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a replica that is kept on disk must know about its entries (docs/contributing/protocol.md, Removals). Called on
 * the loop, with entries that the {@link ReplicaPolicy} has accepted.
 */
public interface DurableRules {

    /** Whether an entry only says that its key has no value any more. Must depend on the entry only. */
    boolean isRemoval(ReplicaEntry entry);

    /**
     * When the value was written or removed, in milliseconds since 1970; 0 for an entry that is never set aside. Must
     * depend on the entry only.
     */
    long changedAt(ReplicaEntry entry);

    /** The node that wrote an entry. */
    NodeId writer(ReplicaEntry entry);

    /** Whether an entry has had no value for so long that it is to be {@linkplain ReplicaEntry#isArchived archived}. */
    boolean shouldArchive(ReplicaEntry entry);

    /** The smallest removal with the key and the version of an entry; the same on every node. */
    ReplicaEntry tombstone(ReplicaEntry entry);

    /** About how many bytes of heap the owner of the replica needs for an entry that is not archived. */
    int overhead(ReplicaEntry entry);

    /** Whether nothing is lost when a later entry takes the place of a value. */
    default boolean continues(ReplicaEntry value, ReplicaEntry later) {
        return Objects.equals(value.value(), later.value());
    }

    /** Whether a removal ends the older entries of many keys. */
    default boolean isClear(ReplicaEntry removal) {
        return false;
    }

    /** Whether a removal for which {@link #isClear} is true ends an entry of this node. */
    default boolean clearsAny(ReplicaEntry clear) {
        return false;
    }

    /** The key of the removal that would clear an entry along with others; null if there is no such key. */
    default @Nullable ByteString clearKey(ReplicaEntry entry) {
        return null;
    }

    /** The clock that makes and checks the timestamps with which versions begin. */
    HybridClock clock();
}
