package io.barrel.p2p.internal.protocol.replica;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import java.util.Optional;

class ReplicaCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(byte[] input) {
        DecoderContract.survives(input, ReplicaCodec::decode, ReplicaCodec::encode);
        DecoderContract.survives(
                input, bytes -> Optional.of(ReplicaCodec.decodeEntries(bytes)), ReplicaCodec::encodeEntries);
    }
}
