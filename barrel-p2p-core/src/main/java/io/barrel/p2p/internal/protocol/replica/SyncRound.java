package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One round of anti-entropy that this node initiates: its session, and the context for evaluating the result. */
final class SyncRound {

    final SyncSession session;
    final boolean withArchive;
    final boolean handsOver;

    /** When the round began, in milliseconds of the monotonic clock. */
    final long startedAt;

    /** The entries that the peer lacks and did not get, because this copy is stale. */
    final Set<ReplicaEntry> inDoubt = new LinkedHashSet<>();

    /** The keys whose entries the peer has refused. */
    final Set<ByteString> lacking = new LinkedHashSet<>();

    /** When the round began, in milliseconds since 1970. */
    long startedWall;

    /** The epoch of the {@link Synchronizer} when the round began. A round of an earlier epoch proves nothing. */
    long epoch;

    /** The entries of the last response, until they are merged. An abandoned session drops them, as if lost. */
    List<ReplicaEntry> fetched = List.of();

    boolean responded;

    /** The summary in the peer's first response; null if it sends none. */
    @Nullable
    ReplicaSummary peerSummary;

    /** What became of the entries that the peer got. */
    ReplicaMessage.Receipt receipt = ReplicaMessage.Receipt.REFUSED;

    SyncRound(SyncSession session, boolean withArchive, boolean handsOver, long startedAt) {
        this.session = session;
        this.withArchive = withArchive;
        this.handsOver = handsOver;
        this.startedAt = startedAt;
    }

    NodeId peer() {
        return session.peer();
    }
}
