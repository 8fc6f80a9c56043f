package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import io.barrel.p2p.internal.base.concurrent.CallbackScheduler;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever application code does wrong stays with its call: the next call happens, the other features go on, and the
 * user is told. All combinations share one pair of applications, until one fails and may have damaged it.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApplicationMistakeTests {

    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path directory;

    private @Nullable Pair pair;
    private int pairs;

    /** The slow places whose mistakes were made at once, with the failure that this has caused. */
    private final Map<Place, Optional<Throwable>> triedAtOnce = new EnumMap<>(Place.class);

    static Stream<Arguments> combinations() {
        return Stream.of(Place.values())
                .flatMap(place -> Stream.of(Mistake.values()).map(mistake -> Arguments.of(place, mistake)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("combinations")
    void mistakeStaysWithItsCall(Place place, Mistake mistake) {
        place.reasonToOmit(mistake).ifPresent(Assumptions::abort);
        if (place.isSlow()
                && triedAtOnce
                        .computeIfAbsent(place, this::tryAllMistakesAtOnce)
                        .isEmpty()) {
            return;
        }
        try {
            Trial.run(pair(), place, mistake);
        } catch (RuntimeException | Error e) {
            closePair();
            throw e;
        }
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // each call returns another future
    void callbacksMayWaitInAllOf() {
        Pair shared = pair();
        // As a service interface with CompletableFuture returns them: the callback converts none.
        Supplier<CompletableFuture<?>> call = () -> (CompletableFuture<?>) OtherFeatures.echo(shared.host, shared.peer);

        shared.awaitSuccess(
                "all callbacks",
                CallbackScripts.chain(
                        shared,
                        8,
                        () -> CompletableFuture.allOf(call.get(), call.get()).join()));
    }

    @Test
    void manyCallbacksMayJoinOneFuture() {
        Pair shared = pair();
        CompletableFuture<String> rate = new CompletableFuture<>();
        AtomicInteger waiting = new AtomicInteger();
        CompletableFuture<?> all = CallbackScripts.chain(shared, 300, () -> {
            waiting.incrementAndGet();
            rate.join();
        });
        shared.await("the callbacks wait").until(() -> waiting.get() >= CallbackScheduler.MAX_BLOCKED);

        OtherFeatures.echo(shared.host, shared.peer).thenAccept(rate::complete);

        shared.awaitSuccess("all callbacks", all);
    }

    @Test
    void timeoutEndsAWaitWhileAllOtherCallbacksBlock() {
        Pair shared = pair();
        Semaphore query = new Semaphore(0);
        AtomicInteger timedOut = new AtomicInteger();
        CompletableFuture<?> all = CallbackScripts.chain(shared, 20, () -> {
            assertThatExceptionOfType(TimeoutException.class)
                    .isThrownBy(() -> new NodeFuture<>().get(100, TimeUnit.MILLISECONDS));
            timedOut.incrementAndGet();
            query.acquireUninterruptibly();
        });

        shared.await("each wait has timed out").until(() -> timedOut.get() == 20);
        query.release(20);
        shared.awaitSuccess("all callbacks", all);
    }

    @Test
    void callbacksThatNeverReturnDoNotHoldTheShutdown() {
        Pair shared = pair();
        Semaphore never = new Semaphore(0);
        CompletableFuture<?> all = CallbackScripts.chain(shared, 300, never::acquireUninterruptibly);
        try {
            CompletableFuture<?> stopped = Trial.inBackground(this::closePair);
            Awaitility.await().until(stopped::isDone);
        } finally {
            never.release(300);
        }
        Awaitility.await().until(all::isDone);
    }

    /** Shares the pauses of a slow place. If that fails, each mistake is also made alone, to show which is to blame. */
    private Optional<Throwable> tryAllMistakesAtOnce(Place place) {
        Pair shared = pair();
        CompletableFuture<?>[] trials = Stream.of(Mistake.values())
                .filter(mistake -> place.reasonToOmit(mistake).isEmpty())
                .map(mistake -> Trial.inBackground(() -> Trial.run(shared, place, mistake)))
                .toArray(CompletableFuture<?>[]::new);
        Throwable failure = catchThrowable(CompletableFuture.allOf(trials)::join);
        if (failure != null) {
            closePair();
        }
        return Optional.ofNullable(failure);
    }

    @AfterAll
    void noPlaceHasFailedWithAllMistakesAtOnce() {
        closePair();
        triedAtOnce.forEach(
                (place, failure) -> failure.ifPresent(cause -> fail(place + " with all mistakes at once", cause)));
    }

    private Pair pair() {
        if (pair == null) {
            pair = new Pair(directory.resolve("pair" + ++pairs));
            pair.awaitJoined();
        }
        return pair;
    }

    private void closePair() {
        Pair closing = pair;
        pair = null;
        if (closing != null) {
            closing.close();
        }
    }
}
