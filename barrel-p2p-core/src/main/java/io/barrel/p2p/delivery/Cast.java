package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.AwaitedFuture;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A small one-way message in a batch, and the future that completes on its delivery. */
final class Cast extends AwaitedFuture<ByteBuffer> {

    /** Its charge against the limits, in bytes. */
    final int size;

    /** How many there are up to this one. */
    final int count;

    /** The sum of the lengths of their payloads. */
    final int bytes;

    /** The previous message of the batch until the loop seals it; then the next one. */
    private @Nullable Cast neighbour;

    /**
     * A message of a batch.
     *
     * @param before the one before it; null for the first
     * @param length of its payload
     */
    Cast(@Nullable Cast before, int length, int size) {
        super(0);
        this.neighbour = before;
        this.size = size;
        this.count = before == null ? 1 : before.count + 1;
        this.bytes = before == null ? length : before.bytes + length;
    }

    /** Reverses the list up to this message, and returns the first. Does not allocate. */
    Cast first() {
        Cast first = this;
        Cast before = neighbour;
        neighbour = null;
        while (before != null) {
            Cast next = before.neighbour;
            before.neighbour = first;
            first = before;
            before = next;
        }
        return first;
    }

    /** The next message, once the list is reversed; null for the last. */
    @Nullable
    Cast next() {
        return neighbour;
    }

    /** As {@link #next}, and drops the reference, because the application may retain this future. */
    @Nullable
    Cast leave() {
        Cast next = neighbour;
        neighbour = null;
        return next;
    }
}
