package io.barrel.p2p.transport.quic;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.incubator.codec.quic.QuicChannel;

/**
 * Limits the datagram size of a connection. The codec has no setting for it, but it fills the buffers that the
 * allocator of the connection's channel gives it, and no more. Confined to the loop.
 */
final class SmallPackets extends AbstractByteBufAllocator {

    private final ByteBufAllocator buffers;
    private int largest = Integer.MAX_VALUE;
    private int next;

    private SmallPackets(ByteBufAllocator buffers) {
        super(true);
        this.buffers = buffers;
    }

    /** The limits of a connection; there are none at first. */
    static SmallPackets of(QuicChannel channel) {
        if (channel.alloc() instanceof SmallPackets known) {
            return known;
        }
        SmallPackets fresh = new SmallPackets(channel.alloc());
        channel.config().setAllocator(fresh);
        return fresh;
    }

    /** From now on no datagram is larger than what passes on any path. */
    void shrink() {
        largest = PathSize.UNPROBED;
    }

    /** Until this is called again, datagrams have no more than that many bytes; 0 for no such limit. */
    void next(int bytes) {
        next = bytes;
    }

    /** How large packets are that the codec would send in that size, with buffers of that allocator. */
    static int limit(ByteBufAllocator buffers, int size) {
        return buffers instanceof SmallPackets small ? Math.min(size, small.largest) : size;
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        return buffers.directBuffer(Math.min(initialCapacity, next == 0 ? largest : next), maxCapacity);
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        return buffers.heapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return buffers.isDirectBufferPooled();
    }
}
