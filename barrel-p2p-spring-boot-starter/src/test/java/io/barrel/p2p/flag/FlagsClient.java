package io.barrel.p2p.flag;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The flags of a node that may be started and stopped. Any thread. */
public final class FlagsClient implements Flags, Capability {

    private final Supplier<? extends Optional<? extends StateGateway>> running;
    private final NotRunning notRunning;

    /**
     * The flags of the node that runs.
     *
     * @param running empty while none does
     */
    public FlagsClient(Supplier<? extends Optional<? extends StateGateway>> running, NotRunning notRunning) {
        this.running = running;
        this.notRunning = notRunning;
    }

    @Override
    public CompletionStage<Void> raise(String flag) {
        return submit("raise the flag " + flag, new FlagCommand(flag, true));
    }

    @Override
    public CompletionStage<Void> lower(String flag) {
        return submit("lower the flag " + flag, new FlagCommand(flag, false));
    }

    private CompletionStage<Void> submit(String what, FlagCommand command) {
        StateGateway node = running.get().orElse(null);
        if (node == null) {
            return CompletableFuture.failedFuture(new IllegalStateException(notRunning.message(what)));
        }
        return node.submit(command).thenAccept(answer -> {
            if (answer.outcome() != CommandResult.Outcome.DONE) {
                throw new IllegalStateException("Cannot " + what + ": " + answer.detail());
            }
        });
    }

    @Override
    public List<String> raised() {
        return running.get()
                .map(node -> node.state(FlagPart.NAME, FlagPart.class).raised())
                .orElse(List.of());
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("barrel.p2p.flags", () -> raised().size())
                .description("Flags that are up")
                .strongReference(true)
                .register(registry);
    }
}
