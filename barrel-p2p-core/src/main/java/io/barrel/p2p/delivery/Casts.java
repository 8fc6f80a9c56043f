package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.Limit;
import io.barrel.p2p.loop.Requests;
import io.barrel.p2p.messaging.RunWriter;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Gathers small messages without a reply to the same address until the loop takes them. Any thread; never blocks. */
final class Casts {

    /** How many addresses may have a run to which threads add; others share a place. */
    private static final int PLACES = 64;

    private final ApplicationMessages messages;
    private final Requests requests;
    private final Limit limit;

    /**
     * The run that was given to the loop last for the addresses of a place, or another object. A run is put here after it was given to the
     * loop, and only if nobody else has put something here since before it was made. So the loop takes what a thread finds here after all that this
     * thread sent to the address before.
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
     * @param size what it has taken of the limit, which is given back if this fails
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

    /** This thread has given another message for that address to the loop. Those that it sends from now on must come after it. */
    void passed(NodeId to, String address) {
        latest.set(place(to, address), new Object());
    }

    private static int place(NodeId to, String address) {
        return Math.floorMod(31 * to.hashCode() + address.hashCode(), PLACES);
    }
}
