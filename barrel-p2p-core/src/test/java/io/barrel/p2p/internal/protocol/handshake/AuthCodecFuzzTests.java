package io.barrel.p2p.internal.protocol.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;

class AuthCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(byte[] input) {
        DecoderContract.decoded(() -> AuthCodec.decode(input)).ifPresent(message -> {
            byte[] body = AuthCodec.body(message);
            assertThat(AuthCodec.decode(body)).hasSameClassAs(message);
            assertThat(AuthCodec.body(AuthCodec.decode(body))).isEqualTo(body);
            // Those that are not Protocol Buffers have one encoding only; of another version only the number is
            // kept.
            if (!(message instanceof AuthMessage.SessionOffer) && !(message instanceof AuthMessage.ForeignHello)) {
                assertThat(body).isEqualTo(input);
            }
        });
    }
}
