package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.AwaitedFuture;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A small message without a reply, and the future that tells when it has arrived. */
final class Cast extends AwaitedFuture<ByteBuffer> {

    /** What it takes of the limits, in bytes. */
    final int size;

    /** How many there are up to this one. */
    final int count;

    /** The sum of the lengths of their payloads. */
    final int bytes;

    /** The one before it in a run, until the loop takes them; then the one after it. */
    private @Nullable Cast neighbour;

    /**
     * A message of a run.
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

    /** Turns the order of all up to this one, and returns the first. Takes no memory. */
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

    /** The one after it, once the order is turned; null for the last. */
    @Nullable
    Cast next() {
        return neighbour;
    }

    /** As {@link #next}. This one does not keep it in memory from now on, because the application may keep this future. */
    @Nullable
    Cast leave() {
        Cast next = neighbour;
        neighbour = null;
        return next;
    }
}
