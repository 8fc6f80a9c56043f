package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Rules for the entries of an {@link LwwMap} that depend on their keys and values. By default there are none. Called on
 * the loop.
 */
public interface LwwRules {

    /** No further rules. */
    LwwRules NONE = new LwwRules() {};

    /**
     * Checks the form of an entry of another node.
     *
     * @throws io.barrel.p2p.wire.MalformedInputException if it cannot be an entry of this map
     */
    default void check(ReplicaEntry entry) {}

    /**
     * Whether an entry can ever {@linkplain #isExpired expire}, apart from tombstones, which always can. Must depend on
     * the entry only.
     */
    default boolean mayExpire(ReplicaEntry entry) {
        return false;
    }

    /**
     * Whether an entry has expired: every node may remove it without a tombstone. Tombstones also expire by their age.
     */
    default boolean isExpired(ReplicaEntry entry) {
        return false;
    }

    /** Whether the value of an entry has ended by itself, long enough ago to be replaced by an archived tombstone. */
    default boolean hasEnded(ReplicaEntry entry) {
        return false;
    }

    /** As {@link DurableRules#clearKey}. */
    default @Nullable ByteString clearKey(ReplicaEntry entry) {
        return null;
    }

    /** As {@link DurableRules#isClear}. */
    default boolean isClear(ReplicaEntry tombstone) {
        return false;
    }

    /** As {@link DurableRules#clearsAny}. */
    default boolean clearsAny(ReplicaEntry clear) {
        return false;
    }
}
