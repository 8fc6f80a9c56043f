package io.barrel.p2p.internal.protocol.hyparview;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;

class MembershipCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(byte[] input) {
        DecoderContract.survives(input, MembershipCodec::decode, MembershipCodec::encode);
    }
}
