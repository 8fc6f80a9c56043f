package io.barrel.p2p.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import java.nio.ByteBuffer;

class NeighboursCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(byte[] input) {
        DecoderContract.decoded(() -> NeighboursCodec.decode(ByteBuffer.wrap(input)))
                .ifPresent(neighbours -> {
                    assertThat(neighbours).hasSizeLessThanOrEqualTo(NeighboursCodec.MAX_NEIGHBOURS);
                    assertThat(NeighboursCodec.decode(NeighboursCodec.encode(neighbours)))
                            .isEqualTo(neighbours);
                });
    }
}
