package io.barrel.p2p.internal.base.problem;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.ApplicationExecutor;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BlockedCallsTests {

    private final AtomicLong clock = new AtomicLong();
    private final Problems problems = new Problems(clock::get);
    private final ApplicationExecutor executor = new ApplicationExecutor(Executors.newSingleThreadExecutor(), 1);
    private volatile boolean othersWait = true;

    @BeforeEach
    void hang() {
        problems.checkBlocked(executor::calls);
        CallSite site = CallSite.of("map", "prices", "a listener", () -> othersWait);
        executor.execute(() -> ApplicationCode.run(site, new CountDownLatch(1)::await, interrupted -> {}));
        await().atMost(AWAIT_TIMEOUT).until(() -> executor.calls().count() == 1);
        problems.poll();
    }

    @AfterEach
    void stop() {
        executor.shutdownNow();
    }

    @Test
    void callIsReportedAfterThirtySecondsIfOthersWait() {
        assertThat(afterSeconds(29)).isEmpty();
        assertThat(afterSeconds(1)).extracting(Problem::subject).containsExactly("map:prices");

        othersWait = false;
        assertThat(afterSeconds(1)).isEmpty();
    }

    @Test
    void pauseOfTheProcessDoesNotCount() {
        clock.addAndGet(60_000);

        assertThat(problems.current()).isEmpty();
    }

    private List<Problem> afterSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.addAndGet(1_000);
            problems.poll();
        }
        return problems.snapshot();
    }
}
