package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.NodeLeft;
import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The members that were marked dead without leaving, and have neither returned nor been replaced. A new name replaces
 * the member that has been missing longest, also one that is only suspected so far, because a pod may be replaced
 * faster than it is marked dead. The loop reports events and any thread checks for problems; its monitor guards its
 * state.
 */
final class LostMembers {

    /** The news that a member has left may arrive just after it was marked dead. */
    private static final long GRACE_MILLIS = 2_000;

    /** After this time, the smaller cluster counts as intended. */
    private static final long RETENTION_MILLIS = 3_600_000;

    private final Roster roster;
    private final Set<NodeId> present = new HashSet<>();

    /** When each was suspected or marked dead, oldest first. */
    private final Map<NodeId, Long> missing = new LruMap<>(MembershipEventLog.MAX_GONE);

    /**
     * The members that have left, or were revoked or replaced. They are not missed, and their return replaces nobody.
     */
    private final Set<NodeId> retired = Collections.newSetFromMap(new LruMap<>(MembershipEventLog.MAX_GONE));

    LostMembers(Roster roster) {
        this.roster = roster;
    }

    synchronized void onEvent(NodeEvent event, long now) {
        if (event instanceof MemberUp up) {
            onUp(up.node(), now);
        } else if (event instanceof MemberSuspected suspected) {
            miss(suspected.node(), now);
        } else if (event instanceof MemberDown down) {
            present.remove(down.node());
            if (down.left()) {
                retire(down.node());
            } else {
                miss(down.node(), now);
            }
        } else if (event instanceof NodeRevoked revoked) {
            retire(revoked.node());
        } else if (event instanceof NodeLeft) {
            present.clear();
            missing.clear();
        }
    }

    private void onUp(NodeId node, long now) {
        boolean returned = missing.remove(node) != null || retired.remove(node);
        if (present.add(node) && !returned) {
            replaceOldest(now);
        }
    }

    private void replaceOldest(long now) {
        Iterator<Map.Entry<NodeId, Long>> oldestFirst = missing.entrySet().iterator();
        while (oldestFirst.hasNext()) {
            Map.Entry<NodeId, Long> oldest = oldestFirst.next();
            if (isMissed(oldest, now)) {
                retire(oldest.getKey());
                return;
            }
            oldestFirst.remove();
        }
    }

    private void miss(NodeId node, long now) {
        if (!retired.contains(node)) {
            missing.put(node, now);
        }
    }

    private void retire(NodeId node) {
        missing.remove(node);
        retired.add(node);
    }

    /** No event reports that a dead member turns out to have left. */
    private boolean isMissed(Map.Entry<NodeId, Long> entry, long now) {
        return now - entry.getValue() < RETENTION_MILLIS
                && roster.member(entry.getKey())
                        .filter(member -> member.status() != MemberStatus.LEFT)
                        .isPresent();
    }

    synchronized Stream<Problem> problems(long now) {
        missing.entrySet().removeIf(entry -> !isMissed(entry, now));
        List<NodeId> lost = missing.entrySet().stream()
                .filter(entry -> !present.contains(entry.getKey()) && now - entry.getValue() >= GRACE_MILLIS)
                .map(Map.Entry::getKey)
                .toList();
        if (lost.isEmpty()) {
            return Stream.empty();
        }
        return Stream.of(ProblemCode.MEMBERS_LOST.warning(
                null,
                Problem.count(lost.size(), "member") + " stopped responding without leaving the cluster: "
                        + MembershipEventLog.names(lost) + ".",
                "Restart or replace nodes that crashed or were killed. If they still run, they may be short of heap or"
                        + " CPU: look for node_pausing in their logs. Otherwise this is a network partition, and without"
                        + " a database both sides may run jobs: check that UDP passes between them."));
    }
}
