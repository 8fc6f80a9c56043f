package io.barrel.p2p.internal.protocol.rpc;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a large queued message, in chunks. The garbage collector may allocate twice the needed memory for an
 * array of more than 512 KiB, but not for several smaller ones.
 */
final class ChunkedPayload {

    private static final int THRESHOLD_BYTES = 512 << 10;
    private static final int CHUNK_BYTES = 256 << 10;

    private final int size;
    private final List<ByteBuffer> chunks = new ArrayList<>();

    private ChunkedPayload(ByteBuffer payload) {
        size = payload.remaining();
        for (int from = 0; from < size; from += CHUNK_BYTES) {
            int length = Math.min(CHUNK_BYTES, size - from);
            chunks.add(ByteBuffer.allocate(length)
                    .put(payload.slice(payload.position() + from, length))
                    .flip());
        }
    }

    /** A copy in chunks; null if the payload is small. */
    static @Nullable ChunkedPayload of(ByteBuffer payload) {
        return payload.remaining() > THRESHOLD_BYTES ? new ChunkedPayload(payload) : null;
    }

    /** In bytes. */
    int size() {
        return size;
    }

    /** A copy of the content as a whole. */
    ByteBuffer assemble() {
        ByteBuffer payload = ByteBuffer.allocate(size);
        chunks.forEach(chunk -> payload.put(chunk.duplicate()));
        return payload.flip();
    }
}
