package io.barrel.p2p.internal.client.gossip;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.base.memory.NodeMemory;

/**
 * A reference-counted broadcast in the queues of subscribers: its memory is counted once for all.
 *
 * <p>Any thread may call it; its monitor guards the count.
 */
final class SharedBroadcast {

    /** What a place in each further queue takes. */
    private static final int ENTRY_BYTES = 48;

    private final Broadcast broadcast;
    private final int size;
    private final MemoryBudget memory;
    private int refCount;

    SharedBroadcast(Broadcast broadcast, MemoryBudget memory) {
        this.broadcast = broadcast;
        this.size = broadcast.payload().remaining() + Bounds.bytes(broadcast.context());
        this.memory = memory;
    }

    Broadcast broadcast() {
        return broadcast;
    }

    /** In bytes. */
    int size() {
        return size;
    }

    /** Another subscriber has it in its queue. */
    synchronized void retain() {
        memory.forceReserve(refCount++ == 0 ? memory() : ENTRY_BYTES);
    }

    /** One of these subscribers does not have it in its queue any more. */
    synchronized void release() {
        memory.release(--refCount == 0 ? memory() : ENTRY_BYTES);
    }

    private long memory() {
        return NodeMemory.heapSize(size) + NodeMemory.MESSAGE_OVERHEAD_BYTES;
    }
}
