package io.barrel.p2p.test;

import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * A scenario of full nodes whose clocks are set wrong, one or all, and right again, at any time. In the end all are
 * right.
 */
final class ClockScenario extends FullStackScenario {

    private static final Duration[] OFFSETS = {
        Duration.ZERO,
        Duration.ofSeconds(20),
        Duration.ofSeconds(50),
        Duration.ofMinutes(2),
        Duration.ofHours(1),
        Duration.ofDays(365)
    };

    ClockScenario(long seed) {
        super(seed, new Invariants());
    }

    /** What is from the future is refused, and that is right. */
    private static final class Invariants extends EventInvariants {

        @Override
        public void refused(int node, RefusedUpdate refused) {
            if (refused.refusal() != Refusal.CLOCK_SKEW) {
                super.refused(node, refused);
            }
        }
    }

    @Override
    void step() {
        SplittableRandom random = random();
        if (random.nextInt(4) > 0) {
            super.step();
            return;
        }
        int one = random.nextInt(size());
        int which = random.nextInt(OFFSETS.length);
        Duration ahead = random.nextInt(3) == 0 ? OFFSETS[which].negated() : OFFSETS[which];
        boolean all = random.nextInt(4) == 0;
        addToTrace(60, all ? -1 : one, Math.toIntExact(ahead.toSeconds()));
        for (int node = 0; node < size(); node++) {
            if (all || node == one) {
                cluster().protocols().clock(node, ahead);
            }
        }
    }

    @Override
    void heal() {
        super.heal();
        for (int node = 0; node < size(); node++) {
            cluster().protocols().clock(node, Duration.ZERO);
        }
    }
}
