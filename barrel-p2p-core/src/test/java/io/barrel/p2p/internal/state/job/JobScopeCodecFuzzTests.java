package io.barrel.p2p.internal.state.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;

class JobScopeCodecFuzzTests {

    private static final Scope SCOPE = Scope.of("orders", "shop");

    @FuzzTest
    void scopeOfAnyValidEntryIsReadAndReplacedWithoutAnotherChange(FuzzedDataProvider data) {
        ReplicaEntry entry = new ReplicaEntry(
                ScheduleCodec.key("job"),
                ScheduleCodec.version(1, 0, NodeId.of("a@h")),
                ByteString.copyFrom(data.consumeRemainingAsBytes()));
        DecoderContract.decoded(() -> ScheduleCodec.decode(entry)).ifPresent(job -> {
            Scope before = JobScopeCodec.scope(entry);
            ReplicaEntry scoped = JobScopeCodec.withScope(entry, entry.key(), SCOPE);

            assertThat(JobScopeCodec.scope(JobScopeCodec.withExpiry(entry, 1))).isEqualTo(before);
            assertThat(JobScopeCodec.scope(scoped)).isEqualTo(SCOPE);
            assertThat(ScheduleCodec.decode(scoped)).isEqualTo(job);
        });
    }
}
