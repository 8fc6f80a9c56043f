package io.barrel.p2p.internal.client;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.revocation.Revocation;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Implements {@link Revocations}, across restarts of the node. Any thread. */
public final class RevocationsClient implements Revocations, Capability {

    private final Supplier<Optional<? extends Revocations>> running;
    private final Supplier<Number> inForce;
    private final NotRunning notRunning;

    /**
     * The revocations of the node that currently runs.
     *
     * @param running the running node; empty while none runs
     * @param inForce returns how many are in force
     */
    public RevocationsClient(
            Supplier<Optional<? extends Revocations>> running, Supplier<Number> inForce, NotRunning notRunning) {
        this.running = running;
        this.inForce = inForce;
        this.notRunning = notRunning;
    }

    @Override
    public CompletionStage<Revocation> revoke(NodeId node, String reason) {
        return running.get()
                .map(revocations -> revocations.revoke(node, reason))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new IllegalStateException(notRunning.warnAndMessage("revoke " + node))));
    }

    @Override
    public List<Revocation> all() {
        return running.get().map(Revocations::all).orElse(List.of());
    }

    @Override
    public boolean isRevoked(NodeId node) {
        return running.get().filter(revocations -> revocations.isRevoked(node)).isPresent();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("barrel.p2p.revocations", inForce)
                .description("Revocations in force on this node")
                .strongReference(true)
                .register(registry);
    }
}
