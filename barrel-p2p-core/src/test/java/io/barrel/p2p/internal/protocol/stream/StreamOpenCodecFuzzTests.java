package io.barrel.p2p.internal.protocol.stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import java.util.Optional;

class StreamOpenCodecFuzzTests {

    @FuzzTest
    void requestRoundTrips(byte[] input) {
        DecoderContract.survives(
                input,
                message -> Optional.of(StreamOpenCodec.decode(message)),
                (StreamOpenRequest request) -> StreamOpenCodec.encode(request));
    }

    @FuzzTest
    void replyRoundTrips(byte[] input) {
        DecoderContract.survives(
                input,
                message -> Optional.of(StreamOpenCodec.decodeReply(message)),
                (StreamOpenReply reply) -> StreamOpenCodec.encode(reply));
    }
}
