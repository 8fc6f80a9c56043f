package io.barrel.p2p.internal.state.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.wire.NodeId;
import org.junit.jupiter.api.Test;

class SignatureRateLimiterTests {

    private static final NodeId HOSTILE = NodeId.of("hostile@a");

    private final SignatureRateLimiter budget = new SignatureRateLimiter();

    private int taken(NodeId sender, long now) {
        int taken = 0;
        while (budget.tryAcquire(sender, now)) {
            taken++;
        }
        return taken;
    }

    @Test
    void senderIsLimitedByBurstAndRate() {
        assertThat(taken(HOSTILE, 0)).isEqualTo(SignatureRateLimiter.BURST);
        assertThat(taken(HOSTILE, 1_000)).isEqualTo(SignatureRateLimiter.PER_SECOND);
        assertThat(taken(HOSTILE, 3_600_000)).isEqualTo(SignatureRateLimiter.BURST);
    }

    @Test
    void exhaustedSenderDoesNotLimitOthersOrBroadcasts() {
        taken(HOSTILE, 0);

        assertThat(budget.tryAcquire(NodeId.of("honest@a"), 0)).isTrue();
        assertThat(budget.tryAcquire(null, 0)).isTrue();
    }
}
