package io.barrel.p2p.internal.protocol.plumtree;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;

class GossipCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(byte[] input) {
        DecoderContract.survives(input, GossipCodec::decode, GossipCodec::encode);
    }
}
