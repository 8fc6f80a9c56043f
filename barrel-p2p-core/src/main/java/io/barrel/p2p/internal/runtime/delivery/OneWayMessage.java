package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.concurrent.HandoffFuture;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A small one-way message in a batch, and the future that completes on its delivery. */
final class OneWayMessage extends HandoffFuture<ByteBuffer> {

    /** Its charge against the limits, in bytes. */
    final int size;

    /** How many messages the batch has up to and including this one. */
    final int count;

    /** The total length of the payloads up to and including this message's. */
    final int bytes;

    /** The previous message of the batch, until the loop seals that. */
    private @Nullable OneWayMessage previous;

    /**
     * A message of a batch.
     *
     * @param previous the one before it; null for the first
     * @param length of its payload
     */
    OneWayMessage(@Nullable OneWayMessage previous, int length, int size) {
        super(0);
        this.previous = previous;
        this.size = size;
        this.count = previous == null ? 1 : previous.count + 1;
        this.bytes = previous == null ? length : previous.bytes + length;
    }

    /** Returns the previous message, and drops the reference, because the application may retain this future. */
    @Nullable
    OneWayMessage unlink() {
        OneWayMessage before = previous;
        previous = null;
        return before;
    }
}
