package io.barrel.p2p.internal.state.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

class HealDetectorTests {

    private static final long THRESHOLD = 20;
    private static final long EPOCH = 1_000_000;

    @Property
    void answersAsADetectorThatVisitsAllLosses(Inputs inputs) {
        HealDetector detector = new HealDetector(THRESHOLD);
        Reference reference = new Reference();
        long now = 0;
        long since = 0;
        for (int step = 0; step < 200; step++) {
            now += inputs.intBetween(0, 4);
            since = inputs.intBetween(0, 50) == 25 ? now : since;
            long wall = EPOCH + now;
            NodeId node = NodeId.of("n" + inputs.intBetween(0, 5) + "@test");
            long incarnation = HybridClock.timestamp(wall - inputs.longBetween(0, 4 * THRESHOLD));
            MemberLiveness liveness =
                    inputs.intBetween(0, 9) == 5 ? null : new MemberLiveness(incarnation, inputs.nextBoolean(), false);

            assertThat(detector.onMemberChanged(node, liveness, since, now, wall))
                    .isEqualTo(reference.onMemberChanged(node, liveness, since, now, wall));
        }
    }

    private static final class Reference {

        private final Set<NodeId> present = new HashSet<>();
        private final Map<NodeId, Long> lostAt = new HashMap<>();

        boolean onMemberChanged(NodeId node, @Nullable MemberLiveness liveness, long since, long now, long wall) {
            lostAt.values().removeIf(lost -> now - lost >= THRESHOLD);
            if (liveness == null || !liveness.present()) {
                if (present.remove(node)) {
                    lostAt.put(node, now);
                }
                return false;
            }
            if (!present.add(node)) {
                return false;
            }
            Long lost = lostAt.remove(node);
            long partitionedMillis = now - Math.max(since, lost == null ? since : lost);
            return Math.min(partitionedMillis, wall - HybridClock.millis(liveness.incarnation())) >= THRESHOLD;
        }
    }
}
