package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.concurrent.Callback;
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

    /** The callback that has sent it, until it is unlinked; null if none has. */
    private @Nullable Callback owner = Callback.current();

    /** The previous message of the batch until the loop seals it; then the next one. */
    private @Nullable OneWayMessage link;

    /**
     * A message of a batch.
     *
     * @param previous the one before it; null for the first
     * @param length of its payload
     */
    OneWayMessage(@Nullable OneWayMessage previous, int length, int size) {
        super(0);
        this.link = previous;
        this.size = size;
        this.count = previous == null ? 1 : previous.count + 1;
        this.bytes = previous == null ? length : previous.bytes + length;
    }

    /** Reverses the list up to this message, and returns the first. Does not allocate. */
    OneWayMessage reverse() {
        OneWayMessage first = this;
        OneWayMessage previous = link;
        link = null;
        while (previous != null) {
            OneWayMessage next = previous.link;
            previous.link = first;
            first = previous;
            previous = next;
        }
        return first;
    }

    /** The next message, once the list is reversed; null for the last. */
    @Nullable
    OneWayMessage next() {
        return link;
    }

    /** The callback that may wait for it; null if there is none. */
    @Nullable
    Callback owner() {
        return Callback.running(owner);
    }

    /** As {@link #next}, and drops the references, because the application may retain this future. */
    @Nullable
    OneWayMessage unlink() {
        OneWayMessage next = link;
        link = null;
        owner = null;
        return next;
    }
}
