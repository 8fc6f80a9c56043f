package io.barrel.p2p.internal.state.scope;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.scope.Scope;

class ScopeCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(FuzzedDataProvider data) {
        ByteString value = ByteString.copyFrom(data.consumeRemainingAsBytes());
        Scope scope = DecoderContract.decoded(() -> ScopeCodec.decode(value)).orElse(Scope.NONE);

        assertThat(ScopeCodec.decodeOrNone(value)).isEqualTo(scope);
        assertThat(ScopeCodec.decode(ScopeCodec.encode(scope))).isEqualTo(scope);
    }
}
