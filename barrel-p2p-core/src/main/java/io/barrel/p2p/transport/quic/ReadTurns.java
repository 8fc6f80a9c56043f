package io.barrel.p2p.transport.quic;

import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Ends a turn of reading packets when it has taken a while, whatever is in them, so that the loop has time for other work. The JDK's sockets read
 * the packets of a turn before they are handled, so that only their number counts.
 */
final class ReadTurns extends DefaultMaxMessagesRecvByteBufAllocator {

    /** Longer than the most packets take, unless what they bring is costly to handle. */
    static final long LONGEST_NANOS = 1_000_000;

    private static final int MOST_PACKETS = 64;

    private final int packetSize;
    private final LongSupplier nanos;

    /**
     * For one kind of socket.
     *
     * @param packetSize the largest packet, in bytes
     * @param nanos a clock that never goes back
     */
    ReadTurns(int packetSize, LongSupplier nanos) {
        super(MOST_PACKETS);
        this.packetSize = packetSize;
        this.nanos = nanos;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty has no other type for it
    public Handle newHandle() {
        return new MaxMessageHandle() {
            private long begun;

            @Override
            public int guess() {
                return packetSize;
            }

            @Override
            public void reset(ChannelConfig config) {
                super.reset(config);
                begun = nanos.getAsLong();
            }

            @Override
            public boolean continueReading(UncheckedBooleanSupplier more) {
                return super.continueReading(more) && nanos.getAsLong() - begun < LONGEST_NANOS;
            }
        };
    }
}
