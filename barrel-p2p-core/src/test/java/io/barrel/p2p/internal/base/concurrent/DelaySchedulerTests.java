package io.barrel.p2p.internal.base.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

class DelaySchedulerTests {

    private final DelayScheduler scheduler = new DelayScheduler("delays");

    @Test
    void stopCancelsWhatWaitsAndEndsTheThreadUntilTheNextTask() {
        Future<?> waiting = scheduler.schedule(() -> {}, Duration.ofHours(1).toMillis());
        Thread first = threadOfATask();

        scheduler.stop();

        assertThat(waiting).isCancelled();
        assertThat(first.isAlive()).isFalse();
        assertThat(threadOfATask()).isNotSameAs(first);
        scheduler.stop();
    }

    private Thread threadOfATask() {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        assertThat(scheduler.schedule(() -> thread.complete(Thread.currentThread()), 1))
                .succeedsWithin(Duration.ofSeconds(30));
        return thread.join();
    }
}
