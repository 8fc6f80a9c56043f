package io.barrel.p2p.internal.state.eviction;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.scope.ScopeCodec;
import io.barrel.p2p.scope.Scope;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An entry's value in {@link EvictionReplica} (docs/contributing/protocol.md, Evictions).
 *
 * @param scope that of the writer
 * @param unless as in {@link Eviction}
 */
record EvictionValue(Scope scope, @Nullable KeyHash unless) {

    private static final byte ALWAYS = 0;
    private static final byte UNLESS = 1;
    private static final int UNLESS_BYTES = 1 + 2 * Long.BYTES;

    ByteString encode() {
        ByteBuffer head = ByteBuffer.allocate(UNLESS_BYTES);
        if (unless == null) {
            head.put(ALWAYS);
        } else {
            head.put(UNLESS).putLong(unless.high()).putLong(unless.low());
        }
        return ByteString.copyFrom(head.flip()).concat(ScopeCodec.encode(scope));
    }

    /** Null if there is no value, or none of a known kind. Such an eviction is unconditional, and for all nodes. */
    static @Nullable EvictionValue decode(@Nullable ByteString bytes) {
        if (bytes == null || bytes.isEmpty()) {
            return null;
        }
        ByteBuffer buffer = bytes.asReadOnlyByteBuffer();
        byte kind = buffer.get();
        if (kind == UNLESS && bytes.size() >= UNLESS_BYTES) {
            KeyHash unless = new KeyHash(buffer.getLong(), buffer.getLong());
            return new EvictionValue(ScopeCodec.decodeOrNone(bytes.substring(UNLESS_BYTES)), unless);
        }
        return kind == ALWAYS ? new EvictionValue(ScopeCodec.decodeOrNone(bytes.substring(1)), null) : null;
    }
}
