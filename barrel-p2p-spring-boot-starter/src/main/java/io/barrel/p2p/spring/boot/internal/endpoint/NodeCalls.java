package io.barrel.p2p.spring.boot.internal.endpoint;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.store.SyncState;
import io.barrel.p2p.store.SyncStatus;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Calls the node for endpoint operations and turns each failure into a {@link P2pOperationException}. Any thread. */
public final class NodeCalls {

    /** Longer than the node's own limit for a join, so that no caller waits forever. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private NodeCalls() {}

    /** Runs work that needs a running node. */
    public static <T> T whileRunning(BarrelP2p node, Supplier<T> work) {
        if (node.node().isEmpty()) {
            throw P2pOperationException.notRunning();
        }
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw P2pOperationException.of(e);
        }
    }

    /** Waits for a stage, for 60 s at most, and returns its result. */
    public static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw P2pOperationException.of(e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            throw P2pOperationException.unavailable(
                    "timeout", "The node did not finish within " + TIMEOUT.toSeconds() + " s; it keeps trying.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw P2pOperationException.unavailable("interrupted", "The application is stopping.");
        }
    }

    /** The response if a map, reminder or job is unknown: 404, or 503 from a running node that may not have it yet. */
    public static P2pOperationException absent(BarrelP2p node, String error, String reason) {
        SyncState state = node.synchronization().status().state();
        if (state == SyncState.SYNCHRONIZED || state == SyncState.STOPPED) {
            return P2pOperationException.notFound(error, reason);
        }
        return notSynchronized(state);
    }

    /** Answers 503 at once where a read of a map would wait for the node's first synchronization. */
    public static void requireSynchronized(BarrelP2p node) {
        SyncStatus status = node.synchronization().status();
        if (!status.hasBeenSynchronized()) {
            throw notSynchronized(status.state());
        }
    }

    private static P2pOperationException notSynchronized(SyncState state) {
        return P2pOperationException.unavailable(
                "not_synchronized",
                "This node is not synchronized (" + state.word()
                        + "), so it cannot tell whether that exists. Ask another node, or try again later.");
    }

    /** Reads the name of a node from a path. Text that cannot be a name is treated as an unknown node. */
    public static NodeId knownNode(String name) {
        try {
            return NodeId.of(name);
        } catch (MalformedInputException e) {
            throw P2pOperationException.notFound("unknown_node", e.getMessage() + ".");
        }
    }
}
