package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.lock.LockReply.Outcome;
import io.barrel.p2p.internal.client.lock.LockRequest.Kind;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Asks the {@link LockCoordinator} to lead a new name, and awaits its successor if it fails. Until a crash is noticed,
 * broadcasts can outlast a candidate's wait, so nodes that campaigned at once could all lead. On the loop.
 */
final class CoordinatorRequest {

    /** Longer than a failover of the coordinator takes. */
    private static final long TIMEOUT_MILLIS = 15_000;

    private final LockContext context;
    private final String name;
    private final long deadline;

    /** The coordinator that has agreed, or whose reply is awaited. */
    private @Nullable NodeId target;

    private boolean refused;

    CoordinatorRequest(LockContext context, String name) {
        this.context = context;
        this.name = name;
        this.deadline = context.now() + TIMEOUT_MILLIS;
    }

    /** Asks the present coordinator, if there is one. Returns false if this node is to campaign without it. */
    boolean advance(@Nullable NodeId coordinator) {
        if (refused || context.now() >= deadline) {
            return false;
        }
        if (coordinator != null && !coordinator.equals(target)) {
            target = coordinator;
            context.send(coordinator, LockRequest.about(Kind.OPEN, name, context.scope()), reply -> {
                Outcome outcome = reply.outcome();
                if (outcome == Outcome.RETRY || outcome == Outcome.UNKNOWN) {
                    target = null;
                } else {
                    refused = outcome != Outcome.DONE;
                }
            });
        }
        return true;
    }
}
