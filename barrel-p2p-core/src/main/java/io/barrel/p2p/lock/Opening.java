package io.barrel.p2p.lock;

import io.barrel.p2p.lock.LockReply.Outcome;
import io.barrel.p2p.lock.LockRequest.Kind;
import io.barrel.p2p.wire.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Asks the {@link Coordinator} to lead a new name, and waits for its successor if it fails. Until a crash is noticed,
 * broadcasts can take longer than a candidate waits, so nodes that campaigned at once could all lead. On the loop.
 */
final class Opening {

    /** Longer than a failover of the coordinator takes. */
    private static final long PATIENCE_MILLIS = 15_000;

    private final LockContext context;
    private final String name;
    private final long giveUpAt;

    /** The coordinator that has agreed, or whose reply is awaited. */
    private @Nullable NodeId asked;

    private boolean refused;

    Opening(LockContext context, String name) {
        this.context = context;
        this.name = name;
        this.giveUpAt = context.now() + PATIENCE_MILLIS;
    }

    /** Asks the present coordinator, if there is one. Returns false if this node is to campaign without it. */
    boolean proceed(@Nullable NodeId coordinator) {
        if (refused || context.now() >= giveUpAt) {
            return false;
        }
        if (coordinator != null && !coordinator.equals(asked)) {
            asked = coordinator;
            context.send(coordinator, LockRequest.about(Kind.OPEN, name, context.scope()), reply -> {
                Outcome outcome = reply.outcome();
                if (outcome == Outcome.RETRY || outcome == Outcome.UNKNOWN) {
                    asked = null;
                } else {
                    refused = outcome != Outcome.DONE;
                }
            });
        }
        return true;
    }
}
