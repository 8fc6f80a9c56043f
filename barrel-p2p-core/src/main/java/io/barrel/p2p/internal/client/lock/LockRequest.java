package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.scope.Scope;
import org.jspecify.annotations.Nullable;

/**
 * A request from one node to another about a lock. Every request is idempotent.
 *
 * @param scope that of the sender
 * @param token the same for all requests about one grant
 * @param millis for how long from now the lock is to be held
 * @param tick null unless a scheduler asks for the lock
 */
record LockRequest(
        Kind kind,
        String name,
        Scope scope,
        long token,
        long millis,
        @Nullable SchedulerTick tick) {

    enum Kind {
        /** Asks the leader for the lock. */
        ACQUIRE,
        /** Asks the leader for a new end. */
        EXTEND,
        /** Notifies the leader that the holder has finished. */
        RELEASE,
        /** Asks the leader to end the grant with that token, for an operator on any node. */
        FREE,
        /** Asks for the records of a name. */
        READ,
        /** As {@link #READ}, by a new leader. The receiver ignores the replies of former leaders from then on. */
        TAKE_OVER,
        /** Reports that the application of the sender uses the name too. */
        CONFLICT,
        /** Asks the {@link LockCoordinator} to lead the election of a name that has no candidates. */
        OPEN
    }

    /** A request that is not about one grant. */
    static LockRequest about(Kind kind, String name, Scope scope) {
        return new LockRequest(kind, name, scope, 0, 0, null);
    }
}
