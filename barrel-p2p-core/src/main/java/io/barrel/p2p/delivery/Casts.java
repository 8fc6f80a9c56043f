package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.messaging.RunWriter;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Batches small one-way messages to the same address until the loop picks them up. Any thread; never blocks. */
final class Casts {

    /** Number of slots for open batches; addresses may share a slot. */
    private static final int PLACES = 64;

    private final ApplicationMessages messages;
    private final Requests requests;
    private final Limit limit;

    /**
     * Per slot, the batch submitted last, or a marker object. A batch is stored here after it was submitted, and only
     * if the slot is unchanged since before the batch was created. So a batch that a thread finds here is processed
     * after everything that this thread sent to the address before.
     */
    private final AtomicReferenceArray<Object> latest = new AtomicReferenceArray<>(PLACES);

    Casts(ApplicationMessages messages, Requests requests, Limit limit) {
        this.messages = messages;
        this.requests = requests;
        this.limit = limit;
    }

    /**
     * Sends a message behind all that this thread sent to that address.
     *
     * @param size its charge against the limit, which is released if this fails
     */
    CompletableFuture<ByteBuffer> send(NodeId to, String address, ByteBuffer payload, int size, long timeoutMillis) {
        int place = place(to, address);
        Object found = latest.get(place);
        CastRun open = found instanceof CastRun run && run.isFor(to, address, timeoutMillis) ? run : null;
        Cast cast;
        CastRun begun = null;
        try {
            cast = open == null ? null : open.add(payload, size);
            if (cast == null) {
                cast = new Cast(null, payload.remaining(), size);
                RunWriter writer =
                        new RunWriter(messages.pool(), payload, cast.bytes, open == null ? 0 : open.expected());
                begun = new CastRun(messages, requests, limit, to, address, timeoutMillis, cast, writer);
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            limit.giveBack(1, size);
            throw e;
        }
        if (begun != null) {
            requests.post(begun);
            if (!latest.compareAndSet(place, found, begun)) {
                passed(to, address);
            }
        }
        return requests.awaitable(cast);
    }

    /**
     * This thread has submitted an unbatched message to that address. Its later messages must not join an earlier
     * batch.
     */
    void passed(NodeId to, String address) {
        latest.set(place(to, address), new Object());
    }

    private static int place(NodeId to, String address) {
        return Math.floorMod(31 * to.hashCode() + address.hashCode(), PLACES);
    }
}
