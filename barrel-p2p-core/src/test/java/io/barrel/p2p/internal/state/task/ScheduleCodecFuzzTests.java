package io.barrel.p2p.internal.state.task;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;

class ScheduleCodecFuzzTests {

    @FuzzTest
    void decodedValueRoundTrips(FuzzedDataProvider data) {
        FuzzedRandom random = new FuzzedRandom(data);
        ByteString key = random.nextBoolean() ? ScheduleCodec.key("j") : ByteString.copyFrom(random.bytes(300));
        ByteString version = random.nextBoolean()
                ? ByteString.copyFrom(data.consumeBytes(12)).concat(ByteString.copyFromUtf8("x@h"))
                : ByteString.copyFrom(random.bytes(300));
        ByteString value = random.nextInt(8) == 0 ? null : ByteString.copyFrom(data.consumeRemainingAsBytes());
        DecoderContract.decoded(() -> ScheduleCodec.decode(new ReplicaEntry(key, version, value)))
                .ifPresent(entry -> {
                    assertThat(ScheduleCodec.runs(entry.runs())).hasSizeLessThanOrEqualTo(RunHistory.MAX_RUNS);
                    JobState state = entry.state();
                    if (state != null) {
                        ReplicaEntry encoded = ScheduleCodec.encode(entry, state);
                        assertThat(encoded.key()).as("one job, one key").isEqualTo(key);
                        assertThat(encoded.version()).isEqualTo(version);
                        assertThat(ScheduleCodec.decode(encoded)).isEqualTo(entry);
                    }
                });
    }
}
