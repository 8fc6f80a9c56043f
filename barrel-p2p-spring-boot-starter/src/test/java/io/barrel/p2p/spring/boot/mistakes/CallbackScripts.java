package io.barrel.p2p.spring.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.concurrent.CallbackScheduler;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.testsupport.node.PatientNodes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Has callbacks called that are chained to the futures of the node. */
final class CallbackScripts {

    /** So many repeat the mistake. That takes more than four threads, and puts several callbacks into one batch. */
    private static final int CALLBACKS = 32;

    private CallbackScripts() {}

    static void ofReply(Trial trial) {
        chainTo(trial, () -> OtherFeatures.echo(trial.pair.host, trial.pair.peer));
    }

    static void ofMapWrite(Trial trial) {
        ReplicatedMap<String, String> map = Pair.map(trial.pair.host, trial.name);
        chainTo(trial, () -> map.put("key", "value"));
    }

    /** Chains a callback to each of so many requests, which are answered together afterwards. */
    static CompletableFuture<?> chain(Pair pair, int count, Runnable callback) {
        CompletableFuture<ByteBuffer> reply = new CompletableFuture<>();
        String address = "held-" + UUID.randomUUID();
        pair.peer.node().messaging().handle(address, message -> reply.thenApply(ByteBuffer::duplicate));
        CompletableFuture<?>[] stages = Stream.generate(() -> pair.host
                        .node()
                        .messaging()
                        .request(pair.peerName, address, ByteBuffer.allocate(0), PatientNodes.TIMEOUT)
                        .handle((value, failure) -> {
                            callback.run();
                            return null;
                        })
                        .toCompletableFuture())
                .limit(count)
                .toArray(CompletableFuture<?>[]::new);
        reply.complete(ByteBuffer.allocate(0));
        return CompletableFuture.allOf(stages);
    }

    private static void chainTo(Trial trial, Supplier<CompletionStage<?>> call) {
        List<CompletableFuture<Void>> stages = new ArrayList<>();
        stages.add(chainInTime(trial, call, true));
        trial.awaitFirstCall();
        while (stages.size() < (trial.mistake == Mistake.HANG ? CallbackScheduler.MAX_BLOCKED : CALLBACKS)) {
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
