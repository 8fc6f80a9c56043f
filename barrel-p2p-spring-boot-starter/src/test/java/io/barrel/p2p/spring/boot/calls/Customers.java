package io.barrel.p2p.spring.boot.calls;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Makes the same call again and again, whether or not those before have ended, and keeps what failed. */
final class Customers implements AutoCloseable {

    private static final long PERIOD_MILLIS = 50;

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Callable<String> call;
    private volatile Calls calls = new Calls();
    private volatile String last = "";

    /** What came of the calls that were made during something. */
    static final class Calls {

        private final AtomicInteger made = new AtomicInteger();
        private final AtomicInteger ended = new AtomicInteger();
        private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
        private final AtomicLong longest = new AtomicLong();

        int made() {
            return made.get();
        }

        List<Throwable> failures() {
            return List.copyOf(failures);
        }

        /** What the slowest call that succeeded took. */
        Duration longest() {
            return Duration.ofNanos(longest.get());
        }
    }

    /** Begins to call. */
    @SuppressWarnings("FutureReturnValueIgnored") // it ends with the clock
    Customers(Callable<String> call) {
        this.call = call;
        clock.scheduleAtFixedRate(this::next, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void next() {
        Calls current = calls;
        current.made.incrementAndGet();
        long begun = System.nanoTime();
        threads.execute(() -> {
            try {
                last = call.call();
                current.longest.accumulateAndGet(System.nanoTime() - begun, Math::max);
            } catch (Exception e) {
                current.failures.add(e);
            } finally {
                current.ended.incrementAndGet();
            }
        });
    }

    /** Who answered last. */
    String last() {
        return last;
    }

    /** The calls from now on are of something else; returns those before, when all have ended. */
    Calls take() {
        int made = calls.made();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> calls.made() >= made + 20);
        Calls before = calls;
        calls = new Calls();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> before.ended.get() == before.made.get());
        return before;
    }

    @Override
    public void close() {
        clock.shutdownNow();
        threads.shutdownNow();
    }
}
