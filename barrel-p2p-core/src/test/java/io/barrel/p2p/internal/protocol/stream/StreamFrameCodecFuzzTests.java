package io.barrel.p2p.internal.protocol.stream;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;

class StreamFrameCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(byte[] input) {
        DecoderContract.survives(input, StreamFrameCodec::decode, StreamFrameCodec::encode);
    }
}
