package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.problem.Problem;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.example.mistakes.Gate;
import org.jspecify.annotations.Nullable;

/**
 * One mistake at one place. The application's code there invokes {@link #call}, whose first call makes the mistake. The
 * place's script has that code called, and asserts with the other methods what follows.
 *
 * <p>A mistake that throws nothing waits at a gate until the script {@linkplain #proceed proceeds}, so that the next
 * call is queued behind it. A hang is that wait alone, during which the other features are tried.
 */
final class Trial {

    private static final AtomicInteger trials = new AtomicInteger();
    private static final Set<Trial> running = ConcurrentHashMap.newKeySet();

    final Pair pair;
    final Mistake mistake;

    /** A name for maps, elections and the like, which is no part of another trial's. */
    final String name = "trial" + trials.incrementAndGet() + "x";

    private final Place place;
    private final Thread scriptThread = Thread.currentThread();
    private final Gate gate = new Gate();
    private final AtomicInteger calls = new AtomicInteger();
    private final Deque<Runnable> cleanUps = new ArrayDeque<>();
    private final Reports reports;
    private volatile @Nullable AssertionError beganInterrupted;

    private Trial(Pair pair, Place place, Mistake mistake) {
        this.pair = pair;
        this.place = place;
        this.mistake = mistake;
        this.reports = new Reports(pair);
    }

    static void run(Pair pair, Place place, Mistake mistake) {
        new Trial(pair, place, mistake).run();
    }

    private void run() {
        running.add(this);
        try {
            place.script.accept(this);
            awaitNextCall();
            if (beganInterrupted != null) {
                throw beganInterrupted;
            }
        } finally {
            running.remove(this);
            gate.open();
            cleanUps.forEach(Runnable::run);
        }
        OtherFeatures.assertCallsGoOn(pair, pair.peer);
        OtherFeatures.assertEventsGoOn(pair);
    }

    /** The code of a bean, which serves all trials of its place, one after another. */
    static void callAt(Place place) {
        running.stream().filter(trial -> trial.place == place).forEach(Trial::call);
    }

    /** The code of a bean that is given a text with the name of its trial. */
    static void callAt(Place place, String text) {
        callAt(place, text, false);
    }

    static void callAt(Place place, String text, boolean repeatsMistake) {
        running.stream()
                .filter(trial -> trial.place == place && text.contains(trial.name))
                .forEach(trial -> trial.call(repeatsMistake));
    }

    /** The application's code. Only its first call makes the mistake. */
    void call() {
        call(false);
    }

    void call(boolean repeatsMistake) {
        if (Thread.currentThread().isInterrupted()) {
            beganInterrupted = new AssertionError("This call has begun interrupted");
        }
        if (calls.getAndIncrement() == 0 || repeatsMistake) {
            if (!mistake.isThrown()) {
                gate.pass();
            }
            mistake.make(Pair.map(pair.host, "joined"));
        }
    }

    boolean isOnScriptThread() {
        return Thread.currentThread().equals(scriptThread);
    }

    boolean wasCalled() {
        return calls.get() > 0;
    }

    BarrelP2p node() {
        return pair.host.node();
    }

    void atEnd(Runnable cleanUp) {
        cleanUps.push(cleanUp);
    }

    /** Waits until the call that makes the mistake has begun. If it hangs, the other features must go on. */
    void awaitFirstCall() {
        pair.await("the first call happens").until(this::wasCalled);
        if (mistake == Mistake.HANG) {
            OtherFeatures.assertCallsGoOn(pair, place.needsHostAlone() ? pair.host : pair.peer);
            if (!place.isOnEventThread()) {
                OtherFeatures.assertEventsGoOn(pair);
            }
        }
    }

    /** Also follows each script. */
    void awaitNextCall() {
        pair.await("the next call happens").until(() -> calls.get() > 1);
    }

    /** Lets the first call go on, at a place where a hang need not be reported. */
    void proceed() {
        if (mistake == Mistake.RESTORED_INTERRUPT && !place.needsHostAlone()) {
            // What the peer has sent for the next call has most likely arrived after this.
            pair.awaitSuccess("a round trip", OtherFeatures.echo(pair.peer, pair.host));
        }
        gate.open();
    }

    /** Lets the first call go on, for which others wait. A hang must be a warning with that subject until then. */
    void proceed(String subject) {
        proceed(subject, Problem.Severity.WARNING);
    }

    void proceed(String subject, Problem.Severity severity) {
        if (mistake == Mistake.HANG) {
            reports.assertBlockedUntil(gate::open, subject, severity);
        } else {
            proceed();
        }
    }

    /** Waits until a call has ended. Its caller must get that exception if the mistake throws, and otherwise none. */
    void awaitOutcome(CompletionStage<?> call, Class<? extends Throwable> failure) {
        if (!mistake.isThrown()) {
            pair.awaitSuccess("the first call", call);
            return;
        }
        CompletableFuture<?> future = call.toCompletableFuture();
        pair.await("the caller gets an exception").until(future::isDone);
        // By its class alone, because the exception may be one that cannot be printed.
        Throwable thrown =
                future.handle((value, e) -> e == null ? null : Futures.cause(e)).join();
        assertThat(thrown == null ? Void.class : thrown.getClass())
                .as("the caller's exception")
                .isAssignableTo(failure);
    }

    /** If the mistake throws, waits until a log line or a problem names its exception and that text. */
    void awaitReport(String text) {
        if (mistake.isThrown()) {
            pair.await("the exception is reported").until(() -> isReported(text));
        }
    }

    boolean isReported(String text) {
        return reports.all().anyMatch(report -> mistake.isNamedIn(report) && report.contains(text));
    }

    /** Makes a call that blocks, on a thread of its own. */
    static CompletableFuture<Boolean> inBackground(ThrowingCallable call) {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                call.call();
                result.complete(true);
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return result;
    }
}
