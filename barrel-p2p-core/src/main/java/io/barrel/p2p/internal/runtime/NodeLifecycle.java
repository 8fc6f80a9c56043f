package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.concurrent.ContextClassLoaders;
import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.lease.ScopeLeaseClient;
import io.barrel.p2p.internal.runtime.engine.NodeEngine;
import io.barrel.p2p.internal.runtime.engine.SharedState;
import io.barrel.p2p.internal.runtime.loop.ShutdownSteps;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops a node, and takes its {@link Capabilities} through their life cycle. Any thread may call it. Its
 * monitor is held for a whole start or stop, and the volatile engine is read without it.
 */
public final class NodeLifecycle {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.NodeLifecycle");

    /** How long a stop waits for {@link Capability#onLeaving} before the node leaves. */
    private static final Duration LEAVING_TIMEOUT = Duration.ofMillis(500);

    public final Capabilities capabilities;

    private final SharedState shared;
    private final NotRunning notRunning;
    private final RestartLimit restarts = new RestartLimit();

    /** Kept as it is returned, so that reads allocate nothing. */
    private volatile Optional<NodeEngine> engine = Optional.empty();

    /** The supervisor of the latest start that succeeded. */
    private volatile @Nullable Supervisor supervisor;

    /** The context class loader of the first start, which the threads of every run inherit. */
    private @Nullable ClassLoader loader;

    /**
     * Creates a node that does not run yet.
     *
     * @param misuse logs calls that fail because the node does not run
     */
    public NodeLifecycle(SharedState shared, Logger misuse) {
        this.shared = shared;
        this.notRunning = new NotRunning(misuse, () -> failure().map(NodeFailure::problem));
        this.capabilities = new Capabilities(shared, this::running, notRunning);
        capabilities.registerHandlers(shared.handlers);
        capabilities.registerChecks(shared.problems);
        new NodeProblems(shared, this).register();
    }

    /** Starts the node, unless it runs. If that fails, nothing stays open. */
    public synchronized void start() {
        if (engine.isEmpty()) {
            if (loader == null) {
                loader = Thread.currentThread().getContextClassLoader();
            }
            ContextClassLoaders.run(loader, this::startEngine);
        }
    }

    private void startEngine() {
        Supervisor next = new Supervisor(this, restarts);
        try {
            engine = Optional.of(NodeAssembly.start(shared, capabilities, next));
            shared.failures.setRunning(true);
            capabilities.onStarted();
            supervisor = next;
            shared.problems.setRunning(true);
        } catch (RuntimeException | Error e) {
            next.close();
            // The node may run already, but without some of what the application has registered.
            new ShutdownSteps().step(() -> stop(Duration.ZERO));
            Optional<LinkageProblem> linkage =
                    e instanceof NodeStartException ? Optional.empty() : LinkageProblem.in(e);
            if (linkage.isPresent()) {
                throw linkage.get().toStartException();
            }
            throw e;
        }
    }

    /** Stops the node, if it runs. */
    public synchronized void stop(Duration handOverTimeout) {
        NodeEngine running = engine.orElse(null);
        if (running == null) {
            return;
        }
        running.beginStop();
        Supervisor watching = supervisor;
        if (watching != null) {
            watching.close();
        }
        try {
            ShutdownSteps shutdown = new ShutdownSteps();
            shutdown.step(() -> shared.problems.setRunning(false));
            // Listeners to shards stop before the next owners begin. A warning follows if they outlast the stop too.
            shutdown.step(() ->
                    await(capabilities.onLeaving(), LEAVING_TIMEOUT, "all calls of ShardListener.lost have returned"));
            shutdown.step(() -> await(
                    capabilities.scopeLease.release(),
                    ScopeLeaseClient.RELEASE_TIMEOUT,
                    "the lease of the scope is released"));
            shutdown.step(() -> running.stop(handOverTimeout));
            shutdown.throwIfFailed();
        } finally {
            notRunning.onStopped();
            shared.failures.setRunning(false);
            capabilities.onClosed();
            engine = Optional.empty();
            capabilities.onStopped();
            // Updates the meter of problems, because nothing polls a stopped node.
            new ShutdownSteps().step(shared.problems::current);
        }
    }

    private void await(CompletableFuture<Void> ready, Duration timeout, String awaited) {
        try {
            if (!ready.isDone()) {
                shared.runtime.await(ready, timeout);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            log.atDebug().setCause(e).log("Leaving before {}", awaited);
        }
    }

    /** The engine; empty while the node does not run. */
    public Optional<NodeEngine> running() {
        return engine;
    }

    /** Whether the node runs, and has not been stopped since the start that created this supervisor. */
    boolean isRunOf(Supervisor candidate) {
        return engine.isPresent() && candidate.equals(supervisor);
    }

    /** Whether the node runs, but has left the overlay. */
    boolean hasLeft() {
        return running().filter(NodeEngine::hasLeft).isPresent();
    }

    /** The unexpected error that has stopped the node; empty if there was none since its latest start. */
    public Optional<NodeFailure> failure() {
        Supervisor latest = supervisor;
        return latest == null ? Optional.empty() : latest.failure();
    }
}
