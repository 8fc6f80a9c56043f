package io.barrel.p2p.internal.io.quic;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;

class LinkCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(byte[] input) {
        DecoderContract.survives(input, LinkCodec::decode, LinkCodec::encode);
    }
}
