package io.barrel.p2p.internal.protocol.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.replica.BroadcastCoalescer.Policy;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BroadcastCoalescerTests {

    private final List<List<ReplicaEntry>> sent = new ArrayList<>();
    private final ReplicaEntry first = entry("a", 1);
    private final ReplicaEntry other = entry("b", 1);
    private final ReplicaEntry rewritten = entry("a", 2);

    private static ReplicaEntry entry(String key, int size) {
        return new ReplicaEntry(
                ByteString.copyFromUtf8(key), ByteString.copyFromUtf8("1"), ByteString.copyFrom(new byte[size]));
    }

    private BroadcastCoalescer coalescer(Policy policy, ReplicaEntry... entries) {
        BroadcastCoalescer coalescer = new BroadcastCoalescer(policy, broadcast -> sent.add(broadcast.entries()));
        List.of(entries).forEach(coalescer::add);
        return coalescer;
    }

    @Test
    void policyDecidesWhatRemainsOfTwoWritesToOneKey() {
        for (Policy policy : List.of(Policy.MAPS, Policy.EVICTIONS, Policy.OWNED, Policy.COMMANDS)) {
            coalescer(policy, first, other, rewritten).flush();
        }
        assertThat(sent)
                .containsExactly(
                        List.of(rewritten, other),
                        List.of(rewritten, other),
                        List.of(other, rewritten),
                        List.of(first, other, rewritten));
    }

    @Test
    void firstWriteIsSentImmediatelyAndTheNextAfterTheInterval() {
        BroadcastCoalescer coalescer = coalescer(Policy.MAPS, first);
        assertThat(coalescer.flushThrottled(100)).isEqualTo(Long.MAX_VALUE);
        coalescer.add(other);
        assertThat(coalescer.flushThrottled(119)).isEqualTo(120);
        assertThat(sent).containsExactly(List.of(first));
        assertThat(coalescer.flushThrottled(120)).isEqualTo(Long.MAX_VALUE);
        assertThat(sent).containsExactly(List.of(first), List.of(other));
    }

    @Test
    void resetEndsTheInterval() {
        BroadcastCoalescer coalescer = coalescer(Policy.EVICTIONS, first);
        coalescer.flushThrottled(100);
        coalescer.add(other);
        coalescer.resetThrottle();
        coalescer.flushThrottled(101);
        assertThat(sent).containsExactly(List.of(first), List.of(other));
    }

    @Test
    void fullBatchOfEvictionsDoesNotWait() {
        BroadcastCoalescer coalescer = coalescer(Policy.EVICTIONS, first);
        coalescer.flushThrottled(100);
        for (int i = 0; i < 201; i++) {
            coalescer.add(entry("key" + i, 1));
        }
        coalescer.flushThrottled(101);
        assertThat(sent).extracting(List::size).containsExactly(1, 200, 1);
    }

    @Test
    void batchIsSplitBySize() {
        coalescer(Policy.MAPS, entry("a", 60_000), entry("b", 60_000), entry("c", 60_000))
                .flush();
        assertThat(sent).extracting(List::size).containsExactly(2, 1);
    }
}
