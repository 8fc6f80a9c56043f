package io.barrel.p2p.messaging;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The payload of a large queued message, in chunks. The garbage collector may allocate twice the needed memory for an
 * array of more than 512 KiB, but not for several smaller ones.
 */
final class Pieces {

    private static final int LARGE = 512 << 10;
    private static final int PIECE = 256 << 10;

    private final int size;
    private final List<ByteBuffer> pieces = new ArrayList<>();

    private Pieces(ByteBuffer whole) {
        size = whole.remaining();
        for (int from = 0; from < size; from += PIECE) {
            int length = Math.min(PIECE, size - from);
            pieces.add(ByteBuffer.allocate(length)
                    .put(whole.slice(whole.position() + from, length))
                    .flip());
        }
    }

    /** A copy in chunks; null if the payload is small. */
    static @Nullable Pieces of(ByteBuffer whole) {
        return whole.remaining() > LARGE ? new Pieces(whole) : null;
    }

    /** In bytes. */
    int size() {
        return size;
    }

    /** A copy of the content as a whole. */
    ByteBuffer whole() {
        ByteBuffer whole = ByteBuffer.allocate(size);
        pieces.forEach(piece -> whole.put(piece.duplicate()));
        return whole.flip();
    }
}
