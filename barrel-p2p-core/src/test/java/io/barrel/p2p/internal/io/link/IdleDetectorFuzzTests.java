package io.barrel.p2p.internal.io.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.FuzzedRandom;

class IdleDetectorFuzzTests {

    @FuzzTest
    void peerIsLostOnlyAfterFourSilentTicksAndOnePauseIsForgiven(FuzzedDataProvider data) {
        FuzzedRandom random = new FuzzedRandom(data);
        long now = random.nextLong();
        long received = random.nextLong();
        IdleDetector liveness = new IdleDetector(1_000, () -> 0, now, received);
        int silent = 0;
        int inTime = 0;
        int pauses = 0;
        while (random.hasMore()) {
            long passed = random.nextInt(4) == 0 ? 1 + random.nextInt(100_000) : liveness.tickMillis();
            boolean late = passed > 2 * liveness.tickMillis();
            boolean hasReceived = random.nextInt(4) == 0;
            now += passed;
            received += hasReceived ? 1 + random.nextInt(9) : 0;
            silent = hasReceived ? 0 : silent + 1;
            inTime = hasReceived || late ? 0 : inTime + 1;
            pauses = hasReceived ? 0 : pauses + (late ? 1 : 0);
            boolean lost = liveness.tick(now, received);
            if (lost) {
                assertThat(silent).isGreaterThanOrEqualTo(IdleDetector.TICKS_PER_TIMEOUT);
                assertThat(inTime >= 2 || pauses >= 2).isTrue();
                return;
            } else {
                assertThat(inTime).isLessThan(IdleDetector.TICKS_PER_TIMEOUT);
                assertThat(silent).isLessThan(IdleDetector.TICKS_PER_TIMEOUT + 2);
            }
        }
    }
}
