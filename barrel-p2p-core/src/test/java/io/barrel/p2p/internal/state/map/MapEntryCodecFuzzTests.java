package io.barrel.p2p.internal.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;

class MapEntryCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(FuzzedDataProvider data) {
        ByteString key = ByteString.copyFrom(new FuzzedRandom(data).bytes(300));
        DecoderContract.decoded(() -> MapEntryCodec.key(key))
                .ifPresent(decoded -> assertThat(MapEntryCodec.encode(decoded)).isEqualTo(key));
        MapEntryCodec.value(ByteString.copyFrom(data.consumeRemainingAsBytes()))
                .ifPresent(value -> assertThat(MapEntryCodec.value(MapEntryCodec.encode(value)))
                        .contains(value));
    }
}
