package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimeBoundedRecvAllocatorTests {

    private final EmbeddedChannel socket = new EmbeddedChannel();
    private final AtomicLong now = new AtomicLong();
    private final RecvByteBufAllocator.ExtendedHandle reads =
            (RecvByteBufAllocator.ExtendedHandle) new TimeBoundedRecvAllocator(1_200, now::get).newHandle();

    /** Reads packets that take so long each until the read loop ends; returns how many. */
    private int readLoop(long nanosEach) {
        reads.reset(socket.config());
        int packets = 0;
        do {
            reads.lastBytesRead(reads.guess());
            reads.incMessagesRead(1);
            now.addAndGet(nanosEach);
            packets++;
        } while (reads.continueReading(() -> true));
        return packets;
    }

    @Test
    void costlyPacketsEndAReadLoopEarly() {
        assertThat(readLoop(TimeBoundedRecvAllocator.MAX_READ_NANOS / 4)).isEqualTo(4);
        assertThat(readLoop(TimeBoundedRecvAllocator.MAX_READ_NANOS * 2)).isEqualTo(1);
    }

    @Test
    void readLoopHasABoundedNumberOfPackets() {
        assertThat(readLoop(0)).isEqualTo(64);
    }
}
