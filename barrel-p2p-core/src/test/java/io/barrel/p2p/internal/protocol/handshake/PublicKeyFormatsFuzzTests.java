package io.barrel.p2p.internal.protocol.handshake;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;

class PublicKeyFormatsFuzzTests {

    @FuzzTest
    void parsedKeyRoundTripsInRawForm(byte[] input) {
        DecoderContract.decoded(() -> PublicKeyFormats.parse(input))
                .ifPresent(
                        key -> assertThat(PublicKeyFormats.parse(key.bytes())).isEqualTo(key));
    }
}
