package io.barrel.p2p.benchmarks.others;

import io.barrel.p2p.benchmarks.Side;
import io.barrel.p2p.benchmarks.Tally.Counts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts what is sent, and asks the other process how much it has: for systems in which a request can overtake a
 * message, or that drop messages when too many wait. Used by one thread.
 */
final class Window {

    /** As many as the workloads let wait with this library. */
    static final int MOST_BYTES = 2 << 20;

    private static final int MOST_MESSAGES = 2_048;

    private final Supplier<CompletableFuture<Counts>> received;
    private @Nullable CompletableFuture<Counts> asked;
    private Counts arrived = new Counts(0, 0);
    private long messages;
    private long bytes;

    /** Begins before the first message. */
    Window(Supplier<CompletableFuture<Counts>> received) {
        this.received = received;
    }

    /** A message of that size is sent. */
    void add(int size) {
        messages++;
        bytes += size;
    }

    /** Waits until few enough are in flight. Asks when half remain, so that messages go on while the answer comes. */
    void awaitRoom() {
        if (isMissing(MOST_MESSAGES / 2, MOST_BYTES / 2)) {
            if (asked == null) {
                asked = received.get();
            } else if (asked.isDone()) {
                hear();
            }
        }
        awaitUntilMissing(MOST_MESSAGES, MOST_BYTES);
    }

    /** Waits until everything has arrived, and returns how much that is. */
    Counts awaitAll() {
        awaitUntilMissing(0, 0);
        return arrived;
    }

    private void awaitUntilMissing(long mostMessages, long mostBytes) {
        long end = System.nanoTime() + Duration.ofSeconds(Side.PATIENCE_SECONDS).toNanos();
        while (isMissing(mostMessages, mostBytes)) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(
                        messages + " messages were sent, but only " + arrived.messages() + " arrived");
            }
            hear();
        }
    }

    private boolean isMissing(long mostMessages, long mostBytes) {
        return messages - arrived.messages() > mostMessages || bytes - arrived.bytes() > mostBytes;
    }

    /** Waits for the answer, and asks before if that was not done yet. */
    private void hear() {
        CompletableFuture<Counts> answer = asked == null ? received.get() : asked;
        asked = null;
        arrived = answer.join();
    }
}
