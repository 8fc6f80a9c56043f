package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.protocol.rpc.BatchWriter;
import io.barrel.p2p.internal.runtime.loop.InFlightLimit;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Batches small one-way messages to the same address until the loop picks them up. Any thread may call it, and never
 * waits for the loop; the open batches are in an atomic array.
 */
final class OneWayBatcher {

    /** Number of slots for open batches; addresses may share a slot. */
    private static final int SLOTS = 64;

    private final ApplicationMessages messages;
    private final LoopCallQueue requests;
    private final InFlightLimit limit;

    /**
     * Per slot, the batch submitted last, or a marker object. A batch is stored here after it was submitted, and only
     * if the slot is unchanged since before the batch was created. So a batch that a thread finds here is processed
     * after everything that this thread sent to the address before.
     */
    private final AtomicReferenceArray<Object> latest = new AtomicReferenceArray<>(SLOTS);

    OneWayBatcher(ApplicationMessages messages, LoopCallQueue requests, InFlightLimit limit) {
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
        int slot = slotOf(to, address);
        Object found = latest.get(slot);
        OneWayBatch open = found instanceof OneWayBatch batch && batch.isFor(to, address, timeoutMillis) ? batch : null;
        OneWayMessage cast;
        OneWayBatch created = null;
        try {
            cast = open == null ? null : open.add(payload, size);
            if (cast == null) {
                cast = new OneWayMessage(null, payload.remaining(), size);
                BatchWriter writer =
                        new BatchWriter(messages.pool(), payload, cast.bytes, open == null ? 0 : open.expectedBytes());
                created = new OneWayBatch(messages, requests, limit, to, address, timeoutMillis, cast, writer);
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            limit.release(1, size);
            throw e;
        }
        if (created != null) {
            requests.post(created);
            if (!latest.compareAndSet(slot, found, created)) {
                invalidate(to, address);
            }
        }
        return requests.awaitable(cast);
    }

    /**
     * This thread has submitted an unbatched message to that address. Its later messages must not join an earlier
     * batch.
     */
    void invalidate(NodeId to, String address) {
        latest.set(slotOf(to, address), new Object());
    }

    private static int slotOf(NodeId to, String address) {
        return Math.floorMod(31 * to.hashCode() + address.hashCode(), SLOTS);
    }
}
