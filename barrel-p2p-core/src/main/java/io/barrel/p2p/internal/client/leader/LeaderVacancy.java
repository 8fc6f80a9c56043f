package io.barrel.p2p.internal.client.leader;

import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.leader.Candidacy;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks since when an election has had no leader, and the callers that wait for one.
 *
 * <p>The loop reports the leaders, and any thread may wait; its monitor guards all its state.
 */
final class LeaderVacancy {

    private final Claims claims;
    private final Supplier<String> cause;

    @SuppressWarnings("UndefinedEquals") // futures are compared by identity
    private final Set<CompletableFuture<Void>> waiting = new HashSet<>();

    private boolean running;
    private boolean ledHere;
    private boolean ledElsewhere;
    private boolean ledByNonMember;
    private long since;

    /**
     * Begins without a leader.
     *
     * @param cause explains why nobody leads, and what to do
     */
    LeaderVacancy(Claims claims, Supplier<String> cause) {
        this.claims = claims;
        this.cause = cause;
        this.running = claims.isRunning();
        this.since = claims.now();
    }

    /** The node starts, and knows no leader yet. */
    synchronized void started() {
        running = true;
        ledElsewhere = false;
        since = claims.now();
    }

    /** The node has stopped, or no longer takes part. */
    synchronized void stopped() {
        running = false;
        completeAll(notRunning());
    }

    private static IllegalStateException notRunning() {
        return new IllegalStateException("The node is not running, or no longer takes part in the election");
    }

    synchronized void setLedHere(boolean led) {
        update(() -> ledHere = led);
    }

    synchronized void setLedElsewhere(boolean led) {
        update(() -> ledElsewhere = led);
    }

    synchronized void setLedByNonMember(boolean led) {
        update(() -> ledByNonMember = led);
    }

    /** Whether the lease is held by a node that does not appear in the claims. */
    synchronized boolean isLedByNonMember() {
        return ledByNonMember;
    }

    private boolean isLed() {
        return ledHere || ledElsewhere || ledByNonMember;
    }

    private void update(Runnable change) {
        if (isLed()) {
            since = claims.now();
        }
        change.run();
        if (isLed()) {
            completeAll(null);
        }
    }

    /** As {@link Candidacy#decided}. */
    @SuppressWarnings("FutureReturnValueIgnored") // cleaning up does not fail
    synchronized CompletableFuture<Void> await(long maxMillis) {
        if (!running) {
            return CompletableFuture.failedFuture(notRunning());
        }
        if (isLed()) {
            return CompletableFuture.completedFuture(null);
        }
        long left = since + maxMillis - claims.now();
        if (left <= 0) {
            return CompletableFuture.failedFuture(new TimeoutException(cause.get()));
        }
        CompletableFuture<Void> decided = new NodeFuture<>();
        waiting.add(decided);
        Runnable cancelTimeout = claims.schedule(left, () -> onTimeout(decided));
        decided.whenComplete((done, failure) -> {
            cancelTimeout.run();
            removeWaiter(decided);
        });
        return claims.awaitable(decided);
    }

    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    private synchronized boolean removeWaiter(CompletableFuture<Void> decided) {
        return waiting.remove(decided);
    }

    private void onTimeout(CompletableFuture<Void> decided) {
        if (removeWaiter(decided)) {
            complete(decided, new TimeoutException(cause.get()));
        }
    }

    private void completeAll(@Nullable Exception failure) {
        Set<CompletableFuture<Void>> all = Set.copyOf(waiting);
        waiting.clear();
        all.forEach(decided -> complete(decided, failure));
    }

    /** Not on the loop: the stages that depend on the future are application code. */
    private void complete(CompletableFuture<Void> decided, @Nullable Exception failure) {
        if (failure == null) {
            claims.complete(decided, null);
        } else {
            claims.fail(decided, failure);
        }
    }
}
