package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.internal.base.framing.Limits;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A stream decodes to the same frames however it is split. */
class FrameReaderFuzzTests {

    @FuzzTest
    void streamMayBeSplitAnywhere(FuzzedDataProvider data) {
        int[] cuts = new int[data.consumeInt(0, 8)];
        for (int i = 0; i < cuts.length; i++) {
            cuts[i] = data.consumeInt(0, 40);
        }
        byte[] stream = data.consumeRemainingAsBytes();
        assertThat(read(stream, cuts)).isEqualTo(read(stream, new int[0]));
    }

    private static List<String> read(byte[] stream, int[] cuts) {
        List<String> events = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel(new FrameReader(new Recorder(events)));
        int begin = 0;
        for (int cut : cuts) {
            int end = Math.min(stream.length, begin + cut);
            channel.writeInbound(Unpooled.copiedBuffer(stream, begin, end - begin));
            begin = end;
        }
        channel.writeInbound(Unpooled.copiedBuffer(stream, begin, stream.length - begin));
        channel.finishAndReleaseAll();
        return events;
    }

    /** Ends as the link does: nothing is recorded behind the first fault. */
    private record Recorder(List<String> events) implements FrameReader.Receiver {

        @Override
        public boolean received(int protocol, ByteBuffer payload) {
            assertThat(payload.remaining()).isLessThanOrEqualTo(Limits.MAX_FRAME_PAYLOAD);
            if (!isOver()) {
                events.add(protocol + " " + payload.hashCode());
            }
            return true;
        }

        @Override
        public void malformed(String detail) {
            if (!isOver()) {
                events.add("malformed " + detail);
            }
        }

        @Override
        public void broken(String detail) {
            if (!isOver()) {
                events.add("broken");
            }
        }

        private boolean isOver() {
            return !events.isEmpty() && events.get(events.size() - 1).startsWith("malformed");
        }
    }
}
