package io.barrel.p2p.internal.state.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import java.nio.ByteBuffer;

class KeyedCodecFuzzTests {

    @FuzzTest
    void decodedMessagesRoundTrip(FuzzedDataProvider data) {
        byte[] bytes = data.consumeRemainingAsBytes();
        DecoderContract.decoded(() -> KeyedCodec.decode(ByteBuffer.wrap(bytes)))
                .ifPresent(envelope -> assertThat(KeyedCodec.encode(envelope))
                        .flatMap(payload -> KeyedCodec.decode(payload).messages())
                        .isEqualTo(envelope.messages()));
    }
}
