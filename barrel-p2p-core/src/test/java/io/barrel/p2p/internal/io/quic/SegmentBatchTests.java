package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.channel.unix.SegmentedDatagramPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SegmentBatchTests {

    private final List<String> written = new ArrayList<>();
    private boolean refusesSegments;
    private long now;
    private final SegmentBatch batch = new SegmentBatch(true, () -> now);

    private final EmbeddedChannel socket = new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            DatagramPacket packet = (DatagramPacket) message;
            int bytes = packet.content().readableBytes();
            int size = packet instanceof SegmentedDatagramPacket segments ? segments.segmentSize() : bytes;
            written.add(
                    bytes / size + " of " + size + " to " + packet.recipient().getPort());
            packet.release();
            if (refusesSegments && size < bytes) {
                promise.setFailure(new IOException("Input/output error"));
            } else {
                promise.setSuccess();
            }
        }
    });

    private void write(SegmentBatch to, int count, int size, int port) {
        for (int i = 0; i < count; i++) {
            to.write(
                    socket,
                    new DatagramPacket(
                            Unpooled.wrappedBuffer(new byte[size]),
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        }
    }

    @Test
    void joinsOnlyFullDatagramsOfOneSizeAndRecipientAndKeepsTheirOrder() {
        write(batch, 60, 1_200, 1);
        write(batch, 2, 1_200, 2);
        write(batch, 1, 1_400, 2);
        write(batch, 2, 50, 2);
        write(batch, 3, 1_200, 2);
        batch.flush(socket);

        assertThat(written)
                .containsExactly(
                        "54 of 1200 to 1",
                        "6 of 1200 to 1",
                        "2 of 1200 to 2",
                        "1 of 1400 to 2",
                        "1 of 50 to 2",
                        "1 of 50 to 2",
                        "3 of 1200 to 2");
    }

    @Test
    void sendsSingleDatagramsForAMinuteAfterAFailure() {
        refusesSegments = true;
        for (long time : new long[] {0, 59_999, 60_000}) {
            now = time;
            write(batch, 2, 1_200, 1);
            batch.flush(socket);
        }

        assertThat(written).containsExactly("2 of 1200 to 1", "1 of 1200 to 1", "1 of 1200 to 1", "2 of 1200 to 1");
    }

    @Test
    void sendsSingleDatagramsWithoutSupport() {
        write(new SegmentBatch(SegmentBatch.isSupportedBy(socket), () -> now), 2, 1_200, 1);

        assertThat(written).containsExactly("1 of 1200 to 1", "1 of 1200 to 1");
    }
}
