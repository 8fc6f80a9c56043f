package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.lock.LockReply.Outcome;
import io.barrel.p2p.internal.client.lock.LockRequest.Kind;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.wire.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a new leader knows enough to grant a lock. The replica may lack the last writes of its predecessor, so
 * it requests the records of all candidates: a holder is always one of them. It queries its neighbours too: if one has
 * crashed undetected, the claim of a competing candidate may not have arrived. On the loop.
 */
final class LeaderTakeovers {

    /**
     * How long a leader waits after it last saw its predecessor lead. A predecessor that resigned is no candidate any
     * more. A broadcast that was lost is repeated within a second, and leaders are seen once in a period.
     */
    static final long PREDECESSOR_MILLIS = 1_000 + LockMachine.PERIOD_MILLIS;

    /** A live candidate that does not answer is not waited for any longer: its broadcasts have arrived by then. */
    private static final long TIMEOUT_MILLIS = 10_000;

    private final LockContext context;
    private final LockElections elections;
    private final LockTable table;
    private final Map<String, Takeover> names = new HashMap<>();

    private static final class Takeover {
        final Leadership leadership;
        final long begunAt;
        final List<NodeId> neighbours;
        final Set<NodeId> requested = new HashSet<>();
        final Set<NodeId> responded = new HashSet<>();
        boolean complete;

        Takeover(Leadership leadership, long begunAt, List<NodeId> neighbours) {
            this.neighbours = neighbours;
            this.leadership = leadership;
            this.begunAt = begunAt;
        }
    }

    LeaderTakeovers(LockContext context, LockElections elections, LockTable table) {
        this.context = context;
        this.elections = elections;
        this.table = table;
    }

    /** The leadership under which this node may decide for a name now; null if it may not. Goes on with a takeover. */
    @Nullable
    Leadership readyLeadership(String name) {
        Leadership leadership = elections.leadership(name);
        if (leadership == null) {
            return null;
        }
        Takeover takeover = names.get(name);
        if (takeover == null || !takeover.leadership.equals(leadership)) {
            takeover = new Takeover(leadership, context.now(), context.neighbours());
            names.put(name, takeover);
        }
        takeover.complete = takeover.complete || advance(name, takeover);
        return takeover.complete && context.phase() == SyncView.Phase.SYNCHRONIZED ? leadership : null;
    }

    private boolean advance(String name, Takeover takeover) {
        List<NodeId> missing = Stream.concat(
                        elections.candidates(name).stream().map(Participant::node),
                        takeover.neighbours.stream().filter(context::isPresent))
                .filter(node -> !takeover.responded.contains(node))
                .toList();
        missing.forEach(node -> requestRecords(name, takeover, node));
        return (missing.isEmpty() || context.now() - takeover.begunAt >= TIMEOUT_MILLIS)
                && !elections.wasLedByOther(name, PREDECESSOR_MILLIS);
    }

    private void requestRecords(String name, Takeover takeover, NodeId node) {
        if (takeover.requested.add(node)) {
            context.send(node, LockRequest.about(Kind.TAKE_OVER, name, context.scope()), reply -> {
                table.merge(node, reply.records());
                takeover.requested.remove(node);
                if (reply.outcome() == Outcome.DONE) {
                    takeover.responded.add(node);
                }
            });
        }
    }

    /** Forgets the names for which this node is no candidate any more. */
    void maintain() {
        names.keySet().removeIf(name -> !elections.has(name));
    }
}
