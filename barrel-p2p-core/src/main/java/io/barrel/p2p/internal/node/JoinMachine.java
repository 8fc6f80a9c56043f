package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.replica.ContactSearchResult;
import java.util.function.Consumer;

/**
 * Decides the {@link JoinStatus} of a node from what its contacts, its registry and its synchronization have shown. All
 * rules are in {@link #decide}. Times are monotonic milliseconds. No I/O. The loop drives it; other threads read only
 * its two volatile fields.
 */
final class JoinMachine {

    /**
     * How long a search for contacts may go without a result before the node counts as unopposed. For the same time
     * after a refusal, silent contacts do not show that the refusal has ended. It is as long as a look-up of contacts
     * may take, and more than a node needs between two searches.
     */
    private static final long SEARCH_MILLIS = 10_000;

    /** How long members get to reach their database again: a pool reconnects within seconds after an outage. */
    private static final long DATABASE_MILLIS = 20_000;

    private static final long NEVER = Long.MAX_VALUE / 2;

    private final Consumer<JoinStatus> listener;
    private JoinStatus status = JoinStatus.SEARCHING;
    private volatile NodeInput.RegistryRead registry = NodeInput.RegistryRead.NOTHING;
    private boolean outlastsRefusals;
    private volatile boolean isRefused;
    private boolean hasNeighbours;
    private boolean contactsRefuse;
    private boolean wasRefused;
    private boolean isSynchronized;
    private boolean hasForeignData;
    private long startedAt = NEVER;
    private long searchEndsAt = NEVER;
    private long withoutDatabaseSince = NEVER;

    /** Creates a machine in the status SEARCHING. The listener learns of each change of the status. */
    JoinMachine(Consumer<JoinStatus> listener) {
        this.listener = listener;
    }

    /**
     * Whether contacts or registered nodes keep this node out of their cluster. Unlike the status, this can also hold
     * for a node that has been synchronized, while it has no neighbour. Any thread.
     */
    boolean isRefused() {
        return isRefused;
    }

    /** Whether the node must not count as synchronized from its own copy, however long its peers stay silent. */
    boolean holdsSynchronization() {
        return status.isBlocked() || awaitsOwner();
    }

    boolean awaitsOwner() {
        return status == JoinStatus.AWAITING_OWNER;
    }

    /**
     * Whether this node may run only work that the database guards, by a lease or a record of its runs, because an
     * older node that is no member may be doing the rest. Any thread.
     */
    boolean defersWork() {
        return registry.defersWork();
    }

    /** As {@link NodeInput.RegistryRead#listsUnreachable}. */
    boolean knowsUnreachableNode() {
        return registry.listsUnreachable();
    }

    boolean isOnlyRegisteredNode() {
        return registry.state() == RegistryState.NONE;
    }

    boolean servesFromTables() {
        return status == JoinStatus.UNVERIFIED;
    }

    /**
     * Takes the result of a search that has found no new node. A node with neighbours counts as refused only if as many
     * contacts refuse it as it knows live members, itself included: the cluster is then probably on the side of those
     * contacts.
     *
     * @return the result on which the replicas are to act
     */
    ContactSearchResult onContactsTried(NodeInput.ContactsTried tried, boolean hasNeighbours, int members, long now) {
        // An empty search proves that this node is alone only if the registry listed this node during the search, and
        // the other nodes have had time to renew their rows.
        boolean unlisted = registry.expectsRenewals()
                || (status == JoinStatus.REFUSED && registry.state() != RegistryState.NO_REGISTRY);
        this.hasNeighbours = hasNeighbours;
        contactsRefuse = tried.refusals() >= (hasNeighbours ? Math.max(2, members) : 1);
        wasRefused |= contactsRefuse;
        searchEndsAt = contactsRefuse ? now + SEARCH_MILLIS : wasRefused ? searchEndsAt : now;
        review(now);
        return unlisted ? ContactSearchResult.UNANSWERED : tried.result();
    }

    /** Follows the {@link ForeignDataGate}. */
    void onForeignData(boolean isClosed, long now) {
        hasForeignData = isClosed;
        review(now);
    }

    void onRegistryRead(NodeInput.RegistryRead facts, long now) {
        registry = facts;
        withoutDatabaseSince =
                facts.state() == RegistryState.MEMBER_WITHOUT_DATABASE ? Math.min(withoutDatabaseSince, now) : NEVER;
        review(now);
    }

    /** Takes whether the {@link StartRule} lets the node start although its contacts refuse it. */
    void onStartReviewed(boolean mayIgnoreRefusals, long now) {
        if (outlastsRefusals != mayIgnoreRefusals) {
            outlastsRefusals = mayIgnoreRefusals;
            review(now);
        }
    }

    /**
     * Decides the status again, because time has passed or the synchronization has made progress.
     *
     * @param complete whether maps and reminders have been synchronized
     * @param copying whether a neighbour has entries for this node
     */
    void onProgress(boolean complete, boolean copying, boolean hasNeighbours, long now) {
        this.hasNeighbours = hasNeighbours;
        isSynchronized |= complete;
        searchEndsAt = Math.min(searchEndsAt, copying && !wasRefused ? now : now + SEARCH_MILLIS);
        review(now);
    }

    private void review(long now) {
        startedAt = Math.min(startedAt, now);
        boolean hasJoined = isSynchronized && hasNeighbours;
        contactsRefuse &= !hasJoined;
        isRefused = contactsRefuse || (registry.state().isRefusal() && !hasJoined);
        JoinStatus next = decide(now);
        if (next != status) {
            status = next;
            listener.accept(next);
        }
    }

    private JoinStatus decide(long now) {
        RegistryState state = registry.state();
        if (hasForeignData) {
            JoinStatus waiting = now - startedAt < SEARCH_MILLIS ? JoinStatus.AWAITING_OWNER : JoinStatus.FOREIGN_DATA;
            return contactsRefuse || state == RegistryState.EXCLUDED ? JoinStatus.REFUSED : waiting;
        }
        if (now - withoutDatabaseSince >= DATABASE_MILLIS) {
            return JoinStatus.UNVERIFIED;
        } else if (isSynchronized) {
            return JoinStatus.ACCEPTED;
        } else if (state == RegistryState.DATABASE_UNAVAILABLE || state == RegistryState.MEMBER_WITHOUT_DATABASE) {
            return JoinStatus.AWAITING_DATABASE;
        } else if (state == RegistryState.EXCLUDED || (contactsRefuse && !outlastsRefusals)) {
            return JoinStatus.REFUSED;
        }
        boolean awaitsListedNode = state == RegistryState.LISTED_NODE && now - startedAt < SEARCH_MILLIS;
        return awaitsListedNode || (now < searchEndsAt && !contactsRefuse)
                ? JoinStatus.SEARCHING
                : JoinStatus.UNOPPOSED;
    }
}
