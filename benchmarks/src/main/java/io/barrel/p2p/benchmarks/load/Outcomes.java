package io.barrel.p2p.benchmarks.load;

import io.barrel.p2p.messaging.MessagingException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Phaser;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Counts calls by how they ended. Thread-safe. */
final class Outcomes {

    private final Map<String, Integer> counts = new ConcurrentSkipListMap<>();
    private final Phaser open = new Phaser(1);

    /** Counts a call when it ends. */
    @SuppressWarnings("FutureReturnValueIgnored") // the callback gets the failure
    void add(CompletionStage<?> call) {
        open.register();
        call.whenComplete((result, failure) -> {
            counts.merge(name(failure), 1, Integer::sum);
            open.arriveAndDeregister();
        });
    }

    private static String name(@Nullable Throwable failure) {
        if (failure == null) {
            return "answered";
        }
        Throwable cause = failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
        return cause instanceof MessagingException known
                ? known.failure().name().toLowerCase(Locale.ROOT)
                : cause.getClass().getSimpleName();
    }

    /** Waits for the calls that were added, and describes how all ended. */
    String await() throws InterruptedException {
        open.awaitAdvanceInterruptibly(open.arrive());
        return describe(counts);
    }

    /** Such as {@code 3 answered, 1 overloaded}. */
    static String describe(Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .map(outcome -> String.format(Locale.ROOT, "%,d %s", outcome.getValue(), outcome.getKey()))
                .collect(Collectors.joining(", "));
    }
}
