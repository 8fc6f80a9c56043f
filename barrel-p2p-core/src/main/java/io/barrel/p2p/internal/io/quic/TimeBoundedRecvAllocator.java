package io.barrel.p2p.internal.io.quic;

import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Bounds a Netty read loop by time, whatever the packets contain, so that the event loop can do other work. With the
 * JDK's sockets all packets of a read loop are read before they are handled, so that only their number counts.
 */
final class TimeBoundedRecvAllocator extends DefaultMaxMessagesRecvByteBufAllocator {

    /** Longer than the maximum number of packets takes, unless they are costly to handle. */
    static final long MAX_READ_NANOS = 1_000_000;

    private static final int MAX_PACKETS = 64;

    private final int packetSize;
    private final LongSupplier nanos;

    /**
     * For one kind of socket.
     *
     * @param packetSize the largest packet, in bytes
     * @param nanos a monotonic clock
     */
    TimeBoundedRecvAllocator(int packetSize, LongSupplier nanos) {
        super(MAX_PACKETS);
        this.packetSize = packetSize;
        this.nanos = nanos;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty has no other type for it
    public Handle newHandle() {
        return new MaxMessageHandle() {
            private long startNanos;

            @Override
            public int guess() {
                return packetSize;
            }

            @Override
            public void reset(ChannelConfig config) {
                super.reset(config);
                startNanos = nanos.getAsLong();
            }

            @Override
            public boolean continueReading(UncheckedBooleanSupplier more) {
                return super.continueReading(more) && nanos.getAsLong() - startNanos < MAX_READ_NANOS;
            }
        };
    }
}
