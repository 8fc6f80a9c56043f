package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import io.barrel.p2p.internal.runtime.join.RegistryMonitor;
import io.barrel.p2p.internal.runtime.storage.SharedStoreDriver;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node out of the database until it is known that its cluster does not refuse it. After the first
 * synchronization, refusals change nothing. On the loop.
 */
final class RefusalGate {

    /** A node not refused by then may write: a large state or a failing database delays its synchronization. */
    private static final long MAX_HOLD_MILLIS = 10_000;

    private enum State {
        UNDECIDED,
        REFUSED,
        NOT_REFUSED,
        ACCEPTED
    }

    private final @Nullable SharedStoreDriver store;
    private final @Nullable RegistryMonitor registry;
    private State state = State.UNDECIDED;

    RefusalGate(@Nullable SharedStoreDriver store, @Nullable RegistryMonitor registry, Loop loop) {
        this.store = store;
        this.registry = registry;
        if (store != null) {
            store.holdWrites();
        }
        if (store != null || registry != null) {
            loop.schedule(
                    () -> {
                        if (state == State.UNDECIDED) {
                            enter(isExcluded() ? State.REFUSED : State.NOT_REFUSED);
                        }
                    },
                    MAX_HOLD_MILLIS);
        }
    }

    /** All contacts were tried. Returns the result on which the node is to act. */
    ContactSearchResult onContactsTried(ContactSearchResult result, boolean hasNeighbours) {
        if (state == State.ACCEPTED) {
            return result;
        }
        if (registry != null && !registry.isExcluded() && registry.isUnverified()) {
            // The node waits as a refused one does, but needs its row to be admitted.
            enter(State.NOT_REFUSED);
            return ContactSearchResult.OUTNUMBERED;
        }
        ContactSearchResult verdict = isExcluded() ? ContactSearchResult.OUTNUMBERED : result;
        boolean refused = verdict == ContactSearchResult.OUTNUMBERED
                || (verdict == ContactSearchResult.REFUSED && !hasNeighbours);
        // A search proves that there is nobody only if this node was listed meanwhile, and the others could be.
        boolean unlisted = registry != null && (state == State.REFUSED || registry.expectsRenewals());
        enter(refused ? State.REFUSED : State.NOT_REFUSED);
        return unlisted && !refused ? ContactSearchResult.UNANSWERED : verdict;
    }

    private boolean isExcluded() {
        return registry != null && registry.isExcluded();
    }

    void onSynchronized() {
        enter(State.ACCEPTED);
    }

    private void enter(State next) {
        if (state == next) {
            return;
        }
        state = next;
        if (store != null && next == State.REFUSED) {
            store.refuseWrites(NodeRegistry.REFUSED);
        } else if (store != null) {
            store.releaseWrites();
        }
        if (registry != null) {
            registry.setRefused(next == State.REFUSED);
            if (next == State.ACCEPTED) {
                registry.onAccepted();
            }
        }
    }
}
