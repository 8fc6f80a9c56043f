package io.barrel.p2p.internal.io.quic;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.incubator.codec.quic.QuicChannel;

/**
 * Limits the datagram size of a connection. The codec has no setting for it, but it fills the buffers that the
 * allocator of the connection's channel gives it, and no more. Confined to the loop.
 */
final class PacketSizeLimiter extends AbstractByteBufAllocator {

    private final ByteBufAllocator delegate;
    private int maxSize = Integer.MAX_VALUE;
    private int nextMaxSize;
    private long remaining = Long.MAX_VALUE;

    private PacketSizeLimiter(ByteBufAllocator delegate) {
        super(true);
        this.delegate = delegate;
    }

    /** The limits of a connection; there are none at first. */
    static PacketSizeLimiter of(QuicChannel channel) {
        if (channel.alloc() instanceof PacketSizeLimiter known) {
            return known;
        }
        PacketSizeLimiter fresh = new PacketSizeLimiter(channel.alloc());
        channel.config().setAllocator(fresh);
        return fresh;
    }

    /** From now on no datagram is larger than what passes on any path. */
    void shrink() {
        maxSize = PathMtu.UNPROBED;
    }

    /** Until this is called again, datagrams have no more than that many bytes; 0 for no such limit. */
    void limitNext(int bytes) {
        nextMaxSize = bytes;
    }

    /** After at most that many datagrams, buffers are too small for any packet. */
    void stopAfter(int datagrams) {
        remaining = datagrams;
    }

    /** The size of a packet of {@code size} bytes after the limit of the allocator, if it has one, is applied. */
    static int limit(ByteBufAllocator delegate, int size) {
        return delegate instanceof PacketSizeLimiter small ? Math.min(size, small.maxSize) : size;
    }

    @Override
    protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
        int size = Math.min(initialCapacity, nextMaxSize == 0 ? maxSize : nextMaxSize);
        return delegate.directBuffer(remaining-- > 0 ? size : 1, maxCapacity);
    }

    @Override
    protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
        return delegate.heapBuffer(initialCapacity, maxCapacity);
    }

    @Override
    public boolean isDirectBufferPooled() {
        return delegate.isDirectBufferPooled();
    }
}
