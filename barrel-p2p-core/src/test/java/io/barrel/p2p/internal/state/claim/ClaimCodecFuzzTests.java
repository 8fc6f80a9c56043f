package io.barrel.p2p.internal.state.claim;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.scope.Scope;

class ClaimCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(FuzzedDataProvider data) {
        ByteString value = ByteString.copyFrom(data.consumeRemainingAsBytes());
        DecoderContract.decoded(() -> ClaimCodec.decode(value)).ifPresent(claim -> {
            assertThat(claim.seats()).isBetween(1, ClaimOptions.MAX_SEATS);
            Claim again = ClaimCodec.decode(ClaimCodec.encode(claim, Scope.NONE));
            assertThat(again.held()).isEqualTo(claim.held());
            assertThat(again.wanted()).isEqualTo(claim.wanted());
            assertThat(ClaimCodec.encode(again, Scope.NONE)).isEqualTo(ClaimCodec.encode(claim, Scope.NONE));
        });
    }
}
