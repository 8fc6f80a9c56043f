package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Elects the node that leads the election of each new name at once. A candidate ordinarily waits a second for a
 * competing claim, which would limit a thread to one new name a second. Nodes that ask the coordinator first make no
 * competing claim. On the loop.
 */
final class LockCoordinator {

    /** No lock has this name. */
    private static final String ELECTION = LockNames.election("");

    private final LockContext context;
    private @Nullable Candidacy candidacy;
    private Set<NodeId> candidates = Set.of();
    private @Nullable NodeId leader;
    private long stableFrom = Long.MIN_VALUE;

    LockCoordinator(LockContext context) {
        this.context = context;
    }

    /** Takes part in its election, unless this node does already. */
    void enter() {
        if (candidacy == null) {
            candidacy = context.elections().campaign(ELECTION, CandidacyOptions.DEFAULT, false);
        }
    }

    void quit() {
        if (candidacy != null) {
            candidacy.close();
            candidacy = null;
        }
    }

    /** The coordinator; null if there is none. */
    @Nullable
    NodeId node() {
        return context.leader(ELECTION);
    }

    /** Notes when a node has left or ceased to lead: its last claims and records may still be in flight. */
    void maintain() {
        GroupView election = context.election(ELECTION);
        Set<NodeId> present =
                election.participants().stream().map(Participant::node).collect(Collectors.toUnmodifiableSet());
        NodeId now = node();
        if (!present.containsAll(candidates) || (leader != null && !leader.equals(now))) {
            stableFrom = context.now() + LeaderTakeovers.PREDECESSOR_MILLIS;
        }
        candidates = present;
        leader = now;
    }

    /** Whether this node is the coordinator, and the last updates of other nodes have had time to arrive. */
    boolean isSettledHere() {
        maintain();
        return candidacy != null
                && candidacy.leadership().filter(Leadership::isHeld).isPresent()
                && context.now() >= stableFrom;
    }

    /**
     * Whether this node leads names for a node with that scope. It does not for another application without a scope:
     * that would look like a conflict of names.
     */
    boolean canServe(Scope sender) {
        Scope localScope = context.scope();
        return localScope.name().equals(sender.name())
                && (localScope.name().isPresent() || !localScope.isOtherApplication(sender));
    }
}
