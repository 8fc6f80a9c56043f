package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import java.util.function.Consumer;

/**
 * Decides the {@link JoinStatus} of a node from what its contacts, its registry and its synchronization have shown.
 * {@link #decide} is the whole table. Times are monotonic milliseconds. No I/O.
 */
final class JoinMachine {

    /**
     * How long a search may stay without a result, and for how long after a refusal silence proves nothing: as long as
     * a look-up of contacts may take, and more than a node needs between two searches.
     */
    static final long SEARCH_MILLIS = 10_000;

    private final Consumer<JoinStatus> listener;
    private JoinStatus status = JoinStatus.SEARCHING;
    private NodeInput.RegistryRead registry = NodeInput.RegistryRead.NOTHING;
    private boolean refused;
    private boolean wasRefused;
    private boolean isSynchronized;
    private long searchEndsAt = Long.MAX_VALUE;

    /** The listener learns of each change of the status. */
    JoinMachine(Consumer<JoinStatus> listener) {
        this.listener = listener;
    }

    JoinStatus status() {
        return status;
    }

    /**
     * A search has led to no new node. A node with neighbours counts as refused only if as many contacts refuse it as it
     * knows live members, itself included: the cluster is then probably on their side.
     *
     * @return the result on which the replicas are to act
     */
    ContactSearchResult onContactsTried(NodeInput.ContactsTried tried, boolean hasNeighbours, int members, long now) {
        // A search proves that there is nobody only if this node was listed meanwhile, and the others could be.
        boolean unlisted = registry.expectsRenewals() || (status == JoinStatus.REFUSED && registry.exists());
        refused = tried.refusals() >= (hasNeighbours ? Math.max(2, members) : 1);
        wasRefused |= refused;
        searchEndsAt = refused ? now + SEARCH_MILLIS : wasRefused ? searchEndsAt : now;
        review(now);
        return unlisted ? ContactSearchResult.UNANSWERED : tried.result();
    }

    void onRegistryRead(NodeInput.RegistryRead facts, long now) {
        registry = facts;
        review(now);
    }

    /**
     * Time has passed, or the synchronization has made progress.
     *
     * @param complete whether maps and reminders have been synchronized
     * @param copying whether a neighbour has entries for this node
     */
    void onProgress(boolean complete, boolean copying, long now) {
        isSynchronized |= complete;
        searchEndsAt = Math.min(searchEndsAt, copying && !wasRefused ? now : now + SEARCH_MILLIS);
        review(now);
    }

    private void review(long now) {
        JoinStatus next = decide(now);
        if (next != status) {
            status = next;
            listener.accept(next);
        }
    }

    private JoinStatus decide(long now) {
        if (isSynchronized) {
            return JoinStatus.ACCEPTED;
        } else if (registry.unverified() && !registry.excluded()) {
            return JoinStatus.AWAITING_DATABASE;
        } else if (registry.excluded() || refused) {
            return JoinStatus.REFUSED;
        }
        return now < searchEndsAt ? JoinStatus.SEARCHING : JoinStatus.UNOPPOSED;
    }
}
