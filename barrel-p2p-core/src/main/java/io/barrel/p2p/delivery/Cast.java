package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.AwaitedFuture;
import io.barrel.p2p.messaging.Run;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A small message without a reply, and the future that tells when it has arrived. */
final class Cast extends AwaitedFuture<ByteBuffer> {

    private static final byte[] NOTHING = {};

    /** What it takes of the limits, in bytes. */
    final int size;

    private byte[] payload;

    /** The one before it in a run, until the loop takes them; then the one after it. */
    private @Nullable Cast neighbour;

    /** How many there are up to this one. */
    private int count;

    /** The sum of their payloads. */
    private int bytes;

    Cast(byte[] payload, int size) {
        super(0);
        this.payload = payload;
        this.size = size;
    }

    /** Puts it behind others. False if a run has no room for one more. */
    boolean follow(@Nullable Cast last) {
        neighbour = last;
        count = last == null ? 1 : last.count + 1;
        bytes = (last == null ? 0 : last.bytes) + payload.length;
        return Run.fits(count, bytes);
    }

    /** How many there are up to this one. */
    int count() {
        return count;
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

    /** Gives the payload away, because the application may keep this future. */
    byte[] takePayload() {
        byte[] taken = payload;
        payload = NOTHING;
        return taken;
    }
}
