package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.StatePorts;
import io.barrel.p2p.internal.state.claim.ClaimView;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node for a retry: round-robin by name among the nodes that have the job or handle the topic. The
 * assignee needs no seat. The entry delays the seat holder a little longer, so the holder takes over if the assignee
 * does not start. On the loop.
 */
public final class AttemptFailover {

    /** How long the holder of the seat waits for an assignee. */
    private static final long WAIT_MILLIS = 10_000;

    /** An assignee begins nothing this shortly before the holder would. */
    private static final long MARGIN_MILLIS = 2_000;

    /** How much more time an assignee takes when it has no thread. It asks when half of the wait is left. */
    private static final long EXTENSION_MILLIS = 60_000;

    private final StatePorts ports;
    private final ClaimView claims;
    private final UnaryOperator<String> groups;

    /**
     * Creates the failover policy.
     *
     * @param groups gives the group of a job or a reminder
     */
    public AttemptFailover(StatePorts ports, ClaimView claims, UnaryOperator<String> groups) {
        this.ports = ports;
        this.claims = claims;
        this.groups = groups;
    }

    private List<Participant> participants(String name) {
        return claims.group(groups.apply(name)).participants();
    }

    /** The first remote participant after a node, wrapping around; null if there is none. */
    private @Nullable Participant successor(String name, NodeId node) {
        GroupView group = claims.group(groups.apply(name));
        Participant first = null;
        for (Participant other : group.participants()) {
            if (other.seats() > 1 && group.isExclusive(other.node())) {
                // The lease of a topic does not follow a single attempt.
                continue;
            }
            if (other.eligible()
                    && !other.node().equals(node)
                    && !isSuspected(other)
                    && !other.node().equals(ports.self())) {
                if (other.node().compareTo(node) > 0) {
                    return other;
                }
                first = first == null ? other : first;
            }
        }
        return first;
    }

    private boolean isSuspected(Participant participant) {
        MemberLiveness liveness = ports.roster().apply(participant.node());
        return liveness != null && liveness.suspected();
    }

    /** A run has ended on this node. If it has failed and is to be retried, the next node gets that attempt. */
    JobState afterLocalRun(String name, JobState ended) {
        Participant next = ports.self().equals(ended.failedAt()) ? successor(name, ports.self()) : null;
        return next == null ? ended : assigned(ended, next.node(), ended.notBefore());
    }

    /**
     * This node cannot read the payload of its running attempt. Returns the state with the same attempt for the next
     * node that has not tried it; null if there is none, so that the attempt fails.
     */
    @Nullable
    JobState passedOn(String name, JobState running, long wall) {
        List<NodeId> refusedBy = Stream.concat(running.attempt().refusedBy().stream(), Stream.of(ports.self()))
                .distinct()
                .toList();
        List<NodeId> untried = participants(name).stream()
                .filter(other -> other.eligible() && !isSuspected(other) && !refusedBy.contains(other.node()))
                .map(Participant::node)
                .toList();
        if (untried.isEmpty() || refusedBy.size() > AttemptState.MAX_REFUSALS) {
            return null;
        }
        NodeId next = untried.stream()
                .filter(node -> node.compareTo(ports.self()) > 0)
                .findFirst()
                .orElse(untried.get(0));
        return running.requeued(wall).retried(wall + WAIT_MILLIS, AttemptState.assigned(next, wall, refusedBy));
    }

    /** This node cannot begin an attempt that is due. Returns the state with it for another; null if there is none. */
    @Nullable
    JobState reassigned(String name, JobState state, long wall) {
        NodeId currentAssignee = state.attempt().assignee();
        Participant next = currentAssignee == null ? null : successor(name, currentAssignee);
        next = next == null ? successor(name, ports.self()) : next;
        return next == null ? null : assigned(state, next.node(), wall);
    }

    private static JobState assigned(JobState state, NodeId node, long from) {
        return state.retried(
                from + WAIT_MILLIS,
                AttemptState.assigned(node, from, state.attempt().refusedBy()));
    }

    /** Whether the holder of the seat has to wait for an assignee. */
    boolean isAssignedElsewhere(String name, JobState state) {
        NodeId assignee = state.attempt().assignee();
        return assignee != null
                && !assignee.equals(ports.self())
                && participants(name).stream()
                        .anyMatch(participant -> participant.node().equals(assignee));
    }

    /** Whether this node is the assignee and may work, and the holder of the seat still waits for it. */
    boolean isAssignedHere(String name, JobState state, long wall) {
        return ports.self().equals(state.attempt().assignee())
                && wall < state.notBefore() - MARGIN_MILLIS
                && !claims.isBlocked(groups.apply(name));
    }

    /** When an assignee without a thread is to ask for more time. */
    static long extendAt(JobState state) {
        return state.notBefore() - WAIT_MILLIS / 2;
    }

    /** The state with more time for its assignee; null if it has had enough. */
    static @Nullable JobState extended(JobState state, long wall) {
        return wall - state.due() < JobState.MAX_RETRY_MILLIS
                ? state.retried(wall + EXTENSION_MILLIS, state.attempt())
                : null;
    }
}
