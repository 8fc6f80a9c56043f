package io.barrel.p2p.test;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.ServiceDown;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.ServiceUnregistered;
import io.barrel.p2p.event.ServiceUpdated;
import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The invariants of all events that nodes publish, under any fault: no node goes down or is suspected that was not up,
 * no service ends that was not offered, no broadcast is delivered twice, and honest nodes refuse nothing of each other
 * but echoes.
 */
class EventInvariants implements SimProtocols.Listener {

    private static final int MAX_VIOLATIONS = 10;

    private final List<String> violations = new ArrayList<>();
    private final Map<Integer, Map<NodeId, MemberStatus>> members = new HashMap<>();
    private final Map<Integer, Map<String, Boolean>> services = new HashMap<>();
    private final Map<Integer, Map<String, Integer>> received = new HashMap<>();

    /** A node is down: its events begin again when it is up. */
    void ended(int node) {
        members.remove(node);
        services.remove(node);
        received.remove(node);
    }

    /** What was wrong so far. */
    List<String> violations() {
        return List.copyOf(violations);
    }

    /** How often a node got a broadcast in this incarnation. */
    int received(int node, String text) {
        return received.getOrDefault(node, Map.of()).getOrDefault(text, 0);
    }

    /** The node's current view of a member: its events must have reported it, except how a departed member left. */
    void expectReported(int node, Member member) {
        MemberStatus reported = members.getOrDefault(node, Map.of()).get(member.node());
        boolean same = reported == member.status()
                || (!isPresent(reported) && !member.status().isPresent());
        if (!member.node().equals(name(node)) && !same) {
            violation(node, "reported " + member.node() + " as " + reported + " and shows it as " + member.status());
        }
    }

    private static boolean isPresent(@Nullable MemberStatus status) {
        return status != null && status.isPresent();
    }

    @Override
    public void event(int node, NodeEvent event) {
        if (event instanceof MemberUp up) {
            members(node).put(up.node(), MemberStatus.ALIVE);
        } else if (event instanceof MemberSuspected suspected) {
            become(node, event, suspected.node(), MemberStatus.SUSPECT, MemberStatus.ALIVE);
        } else if (event instanceof MemberDown down) {
            become(
                    node,
                    event,
                    down.node(),
                    down.left() ? MemberStatus.LEFT : MemberStatus.DEAD,
                    MemberStatus.ALIVE,
                    MemberStatus.SUSPECT);
        } else if (event instanceof ServiceRegistered registered) {
            offer(node, event, registered.service(), registered.node(), false, true);
        } else if (event instanceof ServiceUpdated updated) {
            offer(node, event, updated.service(), updated.node(), true, true);
        } else if (event instanceof ServiceUnregistered unregistered) {
            offer(node, event, unregistered.service(), unregistered.node(), true, false);
        } else if (event instanceof ServiceDown down) {
            offer(node, event, down.service(), down.node(), true, false);
        }
    }

    private void become(int node, NodeEvent event, NodeId member, MemberStatus status, MemberStatus... from) {
        MemberStatus was = members(node).put(member, status);
        if (was == null || !List.of(from).contains(was)) {
            violation(node, "reports " + event + ", and reported it as " + was + " before");
        }
    }

    private void offer(int node, NodeEvent event, String service, NodeId by, boolean before, boolean after) {
        boolean was = Boolean.TRUE.equals(
                services.computeIfAbsent(node, key -> new HashMap<>()).put(service + " of " + by, after));
        if (was != before) {
            violation(node, "reports " + event + ", and it was " + (was ? "offered" : "not offered") + " before");
        }
    }

    @Override
    public void delivered(int node, Broadcast broadcast, int hops) {
        String text =
                StandardCharsets.UTF_8.decode(broadcast.payload().duplicate()).toString();
        int times = received.computeIfAbsent(node, key -> new HashMap<>()).merge(text, 1, Integer::sum);
        if (times > 1) {
            violation(node, "received " + text + " " + times + " times");
        }
    }

    @Override
    public void refused(int node, RefusedUpdate refused) {
        if (refused.refusal() != Refusal.ECHO) {
            violation(node, "refused " + refused);
        }
    }

    private Map<NodeId, MemberStatus> members(int node) {
        return members.computeIfAbsent(node, key -> new HashMap<>());
    }

    private static NodeId name(int node) {
        return NodeId.of("n" + node + "@sim");
    }

    private void violation(int node, String what) {
        if (violations.size() < MAX_VIOLATIONS) {
            violations.add("n" + node + " " + what);
        }
    }
}
