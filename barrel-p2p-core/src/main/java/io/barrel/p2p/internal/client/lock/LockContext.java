package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.leader.LeaderElectionClient;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The clocks, messaging and storage of a {@link LockMachine}. On the loop; callbacks run later, on the loop too. */
interface LockContext {

    NodeId self();

    Scope scope();

    /** Monotonic milliseconds. */
    long now();

    /** Milliseconds since 1970. */
    long wallMillis();

    /** Whether this node has left its cluster. */
    boolean hasLeft();

    /** Whether this node has the records of its cluster. */
    SyncView.Phase phase();

    /** Whether a member is alive or only suspected. */
    boolean isPresent(NodeId node);

    /** The peers in the active view. */
    List<NodeId> neighbours();

    LeaderElectionClient elections();

    /** The leader and the candidates of an election. */
    GroupView election(String election);

    /** The leader of an election; null if there is none. */
    default @Nullable NodeId leader(String election) {
        Fence holder = election(election).holder(0);
        return holder == null ? null : holder.holder();
    }

    /** Sends a request, also to this node. A missing reply is reported as {@link LockReply.Outcome#UNKNOWN}. */
    void send(NodeId to, LockRequest request, Consumer<LockReply> reply);

    /** Replicates a record, and answers when it is on this node's disk and a neighbour's, as far as they can write. */
    void write(LockRecord record, Consumer<CommandResult> callback);

    /** Calls {@link LockMachine#onTimer} after a delay in milliseconds. There is one timer: this replaces it. */
    void scheduleWakeup(long delayMillis);
}
