package io.barrel.p2p.gossip;

import io.barrel.p2p.memory.Budget;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.wire.Bounds;

/** A reference-counted broadcast in the queues of subscribers: its memory is counted once for all. Any thread. */
final class Offer {

    private final Broadcast broadcast;
    private final int size;
    private final Budget memory;
    private int waiting;

    Offer(Broadcast broadcast, Budget memory) {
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
    synchronized void keep() {
        if (waiting++ == 0) {
            memory.add(memory());
        }
    }

    /** One of these subscribers does not have it in its queue any more. */
    synchronized void drop() {
        if (--waiting == 0) {
            memory.giveBack(memory());
        }
    }

    private long memory() {
        return Memory.size(size) + Memory.OBJECTS;
    }
}
