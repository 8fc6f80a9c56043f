package io.barrel.p2p.internal.client.lease;

import io.barrel.p2p.internal.state.claim.Confirmations;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.scope.Scope;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the sides of a network partition compare their sizes through the arbiter. The n-th node of a side that waits for
 * the lease of its scope holds the lease {@code scope:waiting:n}, so that lease is held if a side of n nodes waits.
 *
 * <p>The loop calls it. The thread that completes a call of the arbiter sets the volatile field.
 */
final class LeaseRivals {

    private static final String WAITING = ScopeLease.NAME + ":waiting:";

    private final ArbiterCalls arbiter;
    private final Scope scope;
    private final Supplier<String> holders;
    private volatile @Nullable LeaseRequest waiting;

    /** Who waits for the lease. */
    enum Rival {
        NONE,
        NOT_LARGER,
        LARGER
    }

    /** {@code holders} gives a new name for the holder of each request. */
    LeaseRivals(ArbiterCalls arbiter, Scope scope, Supplier<String> holders) {
        this.arbiter = arbiter;
        this.scope = scope;
        this.holders = holders;
    }

    /** Shows for a few seconds that this node waits, as the one with that rank on its side, counted from 1. */
    CompletableFuture<Void> announce(int rank) {
        LeaseRequest held = waiting;
        if (held != null && held.name().equals(WAITING + rank)) {
            return arbiter.renew(held).thenAccept(renewed -> waiting = renewed ? held : null);
        }
        LeaseRequest request =
                new LeaseRequest(WAITING + rank, scope, holders.get(), Duration.ofMillis(Confirmations.MILLIS));
        return withdraw()
                .thenCompose(done -> arbiter.acquire(request, 1))
                .thenAccept(term -> waiting = term.isPresent() ? request : null);
    }

    boolean isAnnounced() {
        return waiting != null;
    }

    /** Releases the lease that marks this node as waiting. The future does not fail. */
    CompletableFuture<Boolean> withdraw() {
        LeaseRequest held = waiting;
        waiting = null;
        return held == null ? CompletableFuture.completedFuture(true) : arbiter.release(held);
    }

    /** Compares the sides that wait with a side of that size. */
    CompletableFuture<Rival> find(int size) {
        return withdraw()
                .thenCompose(done -> isHeld(WAITING + 1, scope))
                .thenCompose(any -> any
                        ? isHeld(WAITING + (size + 1), scope)
                                .thenApply(larger -> larger ? Rival.LARGER : Rival.NOT_LARGER)
                        : CompletableFuture.completedFuture(Rival.NONE));
    }

    /** Whether a lease is held. An arbiter has no query, so this takes the lease for a moment. */
    CompletableFuture<Boolean> isHeld(String name, Scope of) {
        LeaseRequest request = new LeaseRequest(name, of, holders.get(), Duration.ofMillis(1));
        return arbiter.acquire(request, 1)
                .thenCompose(term -> term.isEmpty()
                        ? CompletableFuture.completedFuture(true)
                        : arbiter.release(request).thenApply(released -> false));
    }
}
