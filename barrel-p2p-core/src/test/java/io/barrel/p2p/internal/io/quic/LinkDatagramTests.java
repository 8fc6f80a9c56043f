package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkDatagramTests {

    private static final LinkDatagram ALIVE = new LinkDatagram(LinkDatagram.KEEP_ALIVE, 0, 0);

    @Test
    void contentRoundTrips() {
        for (LinkDatagram datagram : new LinkDatagram[] {
            ALIVE,
            new LinkDatagram(LinkDatagram.SHRINK, 0, 0),
            new LinkDatagram(LinkDatagram.PROBE, Long.MIN_VALUE, 0),
            new LinkDatagram(LinkDatagram.PROBE_RESPONSE, -1, 1L << 40)
        }) {
            ByteBuf encoded = datagram.encode(UnpooledByteBufAllocator.DEFAULT);
            assertThat(LinkDatagram.decode(encoded)).isEqualTo(datagram);
            encoded.release();
        }
    }

    /** Of one byte, as an older release sends it, cut off, or of a later release. */
    @ParameterizedTest
    @ValueSource(bytes = {0, 1, 2, 4, -1})
    void anythingElseIsAKeepAlive(byte first) {
        assertThat(LinkDatagram.decode(Unpooled.wrappedBuffer(new byte[] {first})))
                .isEqualTo(ALIVE);
        assertThat(LinkDatagram.decode(Unpooled.wrappedBuffer(new byte[] {first, 0, 0, 0, 0})))
                .isEqualTo(ALIVE);
        assertThat(LinkDatagram.decode(Unpooled.EMPTY_BUFFER)).isEqualTo(ALIVE);
    }
}
