package io.barrel.p2p.internal.client.lock;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.nio.ByteBuffer;

class LockCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(FuzzedDataProvider data) {
        byte[] bytes = data.consumeRemainingAsBytes();
        DecoderContract.decoded(() -> LockCodec.record(ByteString.copyFrom(bytes)))
                .ifPresent(record ->
                        assertThat(LockCodec.record(LockCodec.encode(record))).isEqualTo(record));
        DecoderContract.decoded(() -> LockCodec.request(ByteBuffer.wrap(bytes)))
                .ifPresent(request ->
                        assertThat(LockCodec.request(LockCodec.encode(request))).isEqualTo(request));
        DecoderContract.decoded(() -> LockCodec.reply(ByteBuffer.wrap(bytes)))
                .ifPresent(reply ->
                        assertThat(LockCodec.reply(LockCodec.encode(reply))).isEqualTo(reply));
    }
}
