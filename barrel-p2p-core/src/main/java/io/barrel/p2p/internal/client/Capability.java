package io.barrel.p2p.internal.client;

import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.CompletableFuture;

/**
 * The life cycle of something that a node offers to the application, such as elections, jobs or maps. A capability is
 * created once and keeps what the application has registered while the node stops and starts again.
 *
 * <p>The methods are declared in the order of their calls, and do nothing by default. Unless noted, they are called by
 * the thread that starts or stops the node.
 */
public interface Capability {

    /** Registers the handlers of its reserved addresses. Called once, when the node is created. */
    default void registerHandlers(HandlerRegistry handlers) {}

    /** Registers meters. Any thread. A capability is no {@code MeterBinder}: Spring Boot would bind its bean twice. */
    default void bindTo(MeterRegistry registry) {}

    /** Registers its checks for problems. Called once, when the node is created. */
    default void registerChecks(Problems problems) {}

    /** The node has started. Its replicas know nothing of what the application has registered. */
    default void onStarted() {}

    /** A notice, possibly for another capability. On the loop, even before {@link #onStarted}; must not block. */
    default void onNotice(StateNotice notice) {}

    /**
     * The node is about to leave the cluster and stop.
     *
     * @return completes when other nodes may take over; the node waits only briefly for it
     */
    default CompletableFuture<Void> onLeaving() {
        return CompletableFuture.completedFuture(null);
    }

    /**
     * The node has left the cluster, and closes its links next.
     *
     * @return completes when other nodes need nothing more of it, at the latest after that time
     */
    default CompletableFuture<Void> onLeft(long timeoutMillis) {
        return CompletableFuture.completedFuture(null);
    }

    /** The loop has ended and the grace period of callbacks is over. Those that still run are interrupted next. */
    default void onGraceExpired() {}

    /** The engine is closed, but the node still counts as running. */
    default void onClosed() {}

    /** The node has stopped. */
    default void onStopped() {}
}
