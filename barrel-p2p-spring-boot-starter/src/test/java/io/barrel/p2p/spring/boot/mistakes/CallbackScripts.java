package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.map.ReplicatedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Has callbacks called that are chained to the futures of the node. */
final class CallbackScripts {

    /** So many repeat the mistake. That takes all four threads, and puts several callbacks into one batch. */
    private static final int CALLBACKS = 32;

    private CallbackScripts() {}

    static void ofReply(Trial trial) {
        chainTo(trial, () -> OtherFeatures.echo(trial.pair.host, trial.pair.peer));
    }

    static void ofMapWrite(Trial trial) {
        ReplicatedMap<String, String> map = Pair.map(trial.pair.host, trial.name);
        chainTo(trial, () -> map.put("key", "value"));
    }

    private static void chainTo(Trial trial, Supplier<CompletionStage<?>> call) {
        List<CompletableFuture<Void>> stages = new ArrayList<>();
        stages.add(chainInTime(trial, call, true));
        trial.awaitFirstCall();
        while (stages.size() < CALLBACKS) {
            stages.add(chainInTime(trial, call, true));
        }
        trial.proceed("callback:replies");

        if (trial.mistake.isUnprintable()) {
            // JDK 17 prints an exception to wrap it, and so cannot fail the stage with this one.
            trial.pair
                    .await("the stage fails, or the exception is logged")
                    .until(() -> stages.get(0).isCompletedExceptionally() || trial.isReported(""));
        } else {
            stages.forEach(stage -> trial.awaitOutcome(stage, Throwable.class));
            assertThat(trial.isReported(""))
                    .as("logged although a stage has it")
                    .isFalse();
        }
        trial.pair.awaitSuccess("the next callback", chainInTime(trial, call, false));
    }

    /** Repeats the call until its future is still open, because the callback would otherwise run on this thread. */
    private static CompletableFuture<Void> chainInTime(
            Trial trial, Supplier<CompletionStage<?>> call, boolean makesMistake) {
        while (true) {
            AtomicBoolean late = new AtomicBoolean();
            CompletableFuture<?> future = call.get().toCompletableFuture();
            CompletableFuture<Void> stage = future.thenRun(() -> {
                if (trial.isOnScriptThread()) {
                    late.set(true);
                } else {
                    trial.call(makesMistake);
                }
            });
            if (!late.get()) {
                return stage;
            }
        }
    }
}
