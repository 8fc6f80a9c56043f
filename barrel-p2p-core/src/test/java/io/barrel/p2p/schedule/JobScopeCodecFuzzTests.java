package io.barrel.p2p.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.Hostile;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;

class JobScopeCodecFuzzTests {

    private static final Scope SCOPE = Scope.of("orders", "shop");

    @FuzzTest
    void scopeOfAnyValidEntryIsReadAndReplacedWithoutAnotherChange(FuzzedDataProvider data) {
        ReplicaEntry entry = new ReplicaEntry(
                ScheduleCodec.key("job"),
                ScheduleCodec.version(1, 0, NodeId.of("a@h")),
                ByteString.copyFrom(data.consumeRemainingAsBytes()));
        Hostile.decoded(() -> ScheduleCodec.decode(entry)).ifPresent(job -> {
            Scope before = JobScopeCodec.scope(entry);
            ReplicaEntry scoped = JobScopeCodec.withScope(entry, entry.key(), SCOPE);

            assertThat(JobScopeCodec.scope(JobScopeCodec.withExpiry(entry, 1))).isEqualTo(before);
            assertThat(JobScopeCodec.scope(scoped)).isEqualTo(SCOPE);
            assertThat(ScheduleCodec.decode(scoped)).isEqualTo(job);
        });
    }
}
