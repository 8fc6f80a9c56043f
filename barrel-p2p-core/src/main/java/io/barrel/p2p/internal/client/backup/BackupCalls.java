package io.barrel.p2p.internal.client.backup;

import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Blocking calls to the replicated states that are exported. Not on the loop. */
final class BackupCalls {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private BackupCalls() {}

    /** Waits until a command is applied. */
    static void execute(BackupPort node, StateCommand command) {
        CommandResult result = await(node, node.submit(command));
        if (result.outcome() != CommandResult.Outcome.DONE) {
            throw new IllegalStateException("The node refuses: " + result.detail());
        }
    }

    /** Waits until all changes until now are on disk. */
    static void awaitDisk(BackupPort node) {
        DurableStates.NAMES.forEach(state -> await(node, node.awaitOnDisk(state)));
    }

    /** As {@link #awaitDisk}, for the shared store, if the node has one. */
    static void awaitStored(BackupPort node) {
        DurableStates.NAMES.forEach(state -> await(node, node.awaitStored(state)));
    }

    private static <T> T await(BackupPort node, CompletableFuture<T> call) {
        try {
            node.await(call, TIMEOUT);
            return call.get();
        } catch (TimeoutException e) {
            throw new IllegalStateException(
                    "The node has not answered for " + TIMEOUT.toMinutes() + " minutes; check its disk", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The thread was interrupted", e);
        }
    }
}
