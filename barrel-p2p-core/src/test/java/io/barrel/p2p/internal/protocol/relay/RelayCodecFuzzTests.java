package io.barrel.p2p.internal.protocol.relay;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;

class RelayCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(byte[] input) {
        DecoderContract.survives(input, RelayCodec::decode, RelayCodec::encode);
    }
}
