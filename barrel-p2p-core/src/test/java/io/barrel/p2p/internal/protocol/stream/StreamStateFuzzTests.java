package io.barrel.p2p.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.stream.StreamFailure;
import java.nio.ByteBuffer;
import java.util.List;

/** The peer sends arbitrary frames. */
class StreamStateFuzzTests {

    @FuzzTest
    void nodeKeepsNoMoreThanItAllowed(FuzzedDataProvider data) {
        FuzzedRandom random = new FuzzedRandom(data);
        StreamPair pair = new StreamPair();
        StreamPair.End end = pair.acceptor;
        long taken = 0;
        while (random.hasMore()) {
            pair.now += random.nextInt(2_000_000);
            switch (random.nextInt(8)) {
                case 0 -> {
                    if (end.state.isWritable() && end.state.end() == null) {
                        end.state.write(end.state.chunks(ByteBuffer.allocate(random.nextInt(100_000))), pair.now);
                    }
                }
                case 1 -> {
                    if (end.state.isReadable()) {
                        taken += end.state.read(pair.now).stream()
                                .mapToInt(ByteBuffer::remaining)
                                .sum();
                    }
                }
                case 2 -> end.state.onRelinked();
                case 3 -> end.state.tick(pair.now);
                case 4 -> end.send(random.nextInt(4));
                default -> {
                    StreamFrame frame = frame(random);
                    DecoderContract.decoded(() -> {
                        end.state.onFrame(frame, pair.now);
                        return frame;
                    });
                }
            }
            assertThat(end.state.arrived() - taken).isBetween(0L, (long) StreamReceiveBuffer.MAX_WINDOW);
            assertThat(end.state.confirmed()).isBetween(0L, end.state.written());
        }
    }

    private static StreamFrame frame(FuzzedRandom random) {
        return switch (random.nextInt(6)) {
            case 0 -> new StreamFrame.Reset(7, true, random.any(List.of(StreamFailure.values())), random.nextInt());
            case 1, 2 -> new StreamFrame.Window(7, true, position(random), position(random), position(random));
            default ->
                new StreamFrame.Data(
                        7,
                        true,
                        position(random),
                        ByteBuffer.allocate(random.nextInt(100_000)),
                        random.nextInt(8) == 0,
                        random.nextBoolean());
        };
    }

    /** As the codec lets pass. */
    private static long position(FuzzedRandom random) {
        return random.nextInt(4) == 0 ? random.nextInt(400_000) : Math.floorMod(random.small(), Long.MAX_VALUE / 4);
    }
}
