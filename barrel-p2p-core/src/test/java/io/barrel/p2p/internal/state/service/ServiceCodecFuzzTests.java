package io.barrel.p2p.internal.state.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;

class ServiceCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(FuzzedDataProvider data) {
        FuzzedRandom random = new FuzzedRandom(data);
        ByteString key =
                random.nextBoolean() ? ByteString.copyFromUtf8("s\0x@h") : ByteString.copyFrom(random.bytes(300));
        ByteString version = ByteString.copyFrom(random.nextInt(8) == 0 ? random.bytes(20) : data.consumeBytes(16));
        ByteString value = random.nextInt(8) == 0 ? null : ByteString.copyFrom(data.consumeRemainingAsBytes());
        ReplicaEntry entry = new ReplicaEntry(key, version, value);
        DecoderContract.decoded(() -> ServiceEntries.decode(entry)).ifPresent(service -> {
            ReplicaEntry encoded = ServiceEntries.encode(service);
            assertThat(encoded.key()).as("one service, one key").isEqualTo(key);
            assertThat(encoded.version()).isEqualTo(version);
            assertThat(ServiceEntries.decode(encoded)).isEqualTo(service);
        });
    }
}
