package io.barrel.p2p.internal.runtime;

import io.barrel.p2p.internal.client.SynchronizationClient.FutureAwaiter;
import io.barrel.p2p.internal.runtime.engine.NodeEngine;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.claim.Seniority;
import io.barrel.p2p.scope.NameConflict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Tells a starting application whether another one had any of its names first. Any thread but the loop; no state. */
public final class NameCheck {

    /** A decision takes about a round trip. */
    private static final Duration POLL = Duration.ofMillis(20);

    private static final Duration LOOP_TIMEOUT = Duration.ofSeconds(1);

    private final Supplier<Optional<NodeEngine>> running;
    private final FutureAwaiter awaiter;

    NameCheck(Supplier<Optional<NodeEngine>> running, FutureAwaiter awaiter) {
        this.running = running;
        this.awaiter = awaiter;
    }

    /**
     * Waits for a moment on the node's clock.
     *
     * @return whether {@link #obstacle} is still unknown for a name that the application has registered
     */
    public boolean awaitAndIsPending() throws InterruptedException {
        NodeEngine node = running.get().orElse(null);
        if (node == null
                || !node.canWait()
                || claims(node).view().scope().application().isEmpty()) {
            return false;
        }
        // A job or topic enters its group in a later step, which only the second command is sure to follow.
        boolean entered = check(node);
        if (entered && check(node) && !isPending()) {
            return false;
        }
        succeeds(new CompletableFuture<>(), POLL);
        return true;
    }

    private boolean check(NodeEngine node) throws InterruptedException {
        return succeeds(node.submit(new Seniority.Check(node.isCatchingUp())), LOOP_TIMEOUT);
    }

    private boolean succeeds(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
        try {
            awaiter.await(future, timeout);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            // The loop is busy, or the node is stopping. The caller asks again.
            return false;
        }
    }

    /** Whether the answer is not known yet. That ends at the latest when this node and its rivals may claim seats. */
    public boolean isPending() {
        return running.get()
                .filter(node -> seniority(node).mayYield())
                .filter(node -> node.isCatchingUp() || !seniority(node).isDecided())
                .isPresent();
    }

    /** The cause and the fix, if this node leaves a name to another application. */
    public Optional<String> obstacle() {
        List<NameConflict> yielded =
                running.get().map(node -> seniority(node).yielded()).orElse(List.of());
        return yielded.stream()
                .findFirst()
                .map(first -> "The application " + first.application() + " already uses the name " + first.name()
                        + " (" + first.kind().word() + ")" + (yielded.size() > 1 ? ", among other conflicts" : "")
                        + ". " + ScopeConflictReporter.fix(first)
                        + " If that application has been removed, restart this one, or wait for five minutes.");
    }

    private static Seniority seniority(NodeEngine node) {
        return claims(node).seniority();
    }

    private static ClaimReplica claims(NodeEngine node) {
        return node.state(ClaimReplica.NAME, ClaimReplica.class);
    }
}
