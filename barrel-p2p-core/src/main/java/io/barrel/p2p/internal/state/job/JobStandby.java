package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.wire.NodeId;
import java.util.List;

/** A local job on standby while other nodes have a later definition. Decides when to take it back. On the loop. */
final class JobStandby {

    /** After this time, a definition that no other node has is replaced by that of this node. */
    private static final long ALONE_MILLIS = 10_000;

    /** The shorter wait that applies if the nodes with the other definition were seen to go, as in a rollback. */
    private static final long LEFT_ALONE_MILLIS = 2_000;

    /** A definition that is gone within this time and has never run is that of a failed release. */
    private static final long FAILED_RELEASE_MILLIS = 600_000;

    /** A rollout has ended or is stuck if no node with the other definition has come or gone for this time. */
    private static final long SETTLED_MILLIS = 300_000;

    private final StatePorts ports;
    private final long startedAtWall;

    /** When a node with the other definition was last seen unsuspected. */
    private long lastSeenWall;

    private long aloneSince = Long.MAX_VALUE;
    private boolean sawOthers;

    /** The nodes with the other definition, and since when they have been the same. */
    private List<NodeId> nodes = List.of();

    private long nodesSince;

    JobStandby(StatePorts ports) {
        this.ports = ports;
        this.startedAtWall = ports.wallMillis().getAsLong();
        this.lastSeenWall = startedAtWall;
    }

    /** Whether no other node has had the job for long enough. */
    boolean hasExpired(List<Participant> participants, long now) {
        List<Participant> others = participants.stream()
                .filter(other -> !other.node().equals(ports.self()))
                .toList();
        if (others.stream().anyMatch(this::isUnsuspected)) {
            lastSeenWall = ports.wallMillis().getAsLong();
        }
        List<NodeId> names = others.stream().map(Participant::node).toList();
        nodesSince = names.equals(nodes) ? nodesSince : now;
        nodes = names;
        sawOthers |= !others.isEmpty();
        aloneSince = others.isEmpty() ? Math.min(aloneSince, now) : Long.MAX_VALUE;
        return others.isEmpty() && now - aloneSince >= (sawOthers ? LEFT_ALONE_MILLIS : ALONE_MILLIS);
    }

    /** The nodes with the other definition; empty while a rollout may be in progress. */
    List<NodeId> settledNodes(long now) {
        return now - nodesSince >= SETTLED_MILLIS ? nodes : List.of();
    }

    private boolean isUnsuspected(Participant participant) {
        MemberLiveness liveness = ports.roster().apply(participant.node());
        return liveness != null && !liveness.suspected();
    }

    /** From when on the ticks of this node's definition count again, in milliseconds since 1970. */
    long resumesFrom(JobState state) {
        long wall = ports.wallMillis().getAsLong();
        JobRun last = state.last();
        long ran = state.isStarted()
                ? state.occurrence().scheduledFor()
                : last == null ? 0 : last.scheduledFor().toEpochMilli();
        long since =
                ran <= startedAtWall && wall - startedAtWall <= FAILED_RELEASE_MILLIS ? startedAtWall : lastSeenWall;
        return Math.min(wall, Math.max(since, Math.max(ran, state.control().pauseChangedAt())));
    }
}
