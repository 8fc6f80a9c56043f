package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.internal.base.memory.MemoryBudget;

/** The memory of a node's streams, for unacknowledged writes and for received bytes not yet read. Any thread. */
public final class BufferBudget {

    private final MemoryBudget memory;
    private final BlockPool blocks = new BlockPool();

    /** Streams take at most half of that memory, and leave the rest to messages. */
    public BufferBudget(MemoryBudget memory) {
        this.memory = memory;
    }

    BlockPool blocks() {
        return blocks;
    }

    boolean tryReserve(int bytes) {
        return memory.tryReserve(bytes, memory.max() / 2);
    }

    /** As {@link #tryReserve}, for an open stream that would be faster with it. A quarter is left for new streams. */
    boolean tryGrow(int bytes) {
        return memory.tryReserve(bytes, memory.max() / 8 * 5);
    }

    void release(int bytes) {
        memory.release(bytes);
    }
}
