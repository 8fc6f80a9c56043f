package io.barrel.p2p.roster;

import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Schedules and counts vouches: a node with recent traffic from a suspect vouches for it, after a grace period in
 * which the suspect can refute the suspicion itself. The vouches of a node are bounded, so that a dishonest one can
 * only delay the decision about a dead member.
 */
final class Vouching {

    /** How long the suspect has to refute the suspicion itself, in milliseconds. */
    static final int PATIENCE = 500;

    /** Nodes wait up to this much longer before they vouch, so that not all do. */
    static final int JITTER = 500;

    /** A node with a new link to the suspect waits for less than this. */
    static final int HURRY = 100;

    /** Max age of traffic from the suspect, in keep-alive periods: an idle neighbour sends in every second one. */
    private static final int KEEP_ALIVES = 3;

    /** How many accusations of one member, at one incarnation and refutation, a node can end. */
    static final int PER_VOUCHER = 3;

    /** How many all nodes together can end: a node that passes on broadcasts can invent any number of others. */
    static final int PER_SUSPECT = Suspicions.MAX_ACCUSERS * PER_VOUCHER;

    /** How many suspects are counted for. */
    static final int BOUND = 1_024;

    /** Max scheduled vouches, in all. */
    static final int MAX_WAITING = 64;

    private final RosterContext context;
    private final Set<RosterTimer.Vouch> waiting = new HashSet<>();
    private final Map<NodeId, Counted> counted = new LinkedHashMap<>();

    private record Counted(long incarnation, long refutation, List<NodeId> vouchers) {

        boolean count(NodeId voucher) {
            boolean accepted = vouchers.size() < PER_SUSPECT && Collections.frequency(vouchers, voucher) < PER_VOUCHER;
            return accepted && vouchers.add(voucher);
        }
    }

    Vouching(RosterContext context) {
        this.context = context;
    }

    /** A member was accused: schedules a vouch if there is recent traffic from it. */
    void consider(OpenSuspicion suspicion, NodeId accuser) {
        schedule(suspicion, accuser, PATIENCE + context.random().nextInt(JITTER));
    }

    /** There is a new link to a suspect: it is alive, and may not know yet that it is suspected. */
    void hurry(OpenSuspicion suspicion) {
        suspicion
                .accusers()
                .forEach(
                        accuser -> schedule(suspicion, accuser, context.random().nextInt(HURRY)));
    }

    private void schedule(OpenSuspicion suspicion, NodeId accuser, long delay) {
        NodeId node = suspicion.suspect().node();
        RosterTimer.Vouch timer = new RosterTimer.Vouch(node, accuser);
        boolean room = waiting.contains(timer) || waiting.size() < MAX_WAITING;
        if (!accuser.equals(context.self()) && room && hears(node)) {
            waiting.add(timer);
            context.schedule(timer, delay);
        }
    }

    /** It is no longer necessary to vouch against that accuser. */
    void cancel(NodeId node, NodeId accuser) {
        RosterTimer.Vouch timer = new RosterTimer.Vouch(node, accuser);
        if (waiting.remove(timer)) {
            context.cancel(timer);
        }
    }

    void elapsed(RosterTimer.Vouch timer) {
        waiting.remove(timer);
    }

    RosterBroadcast.@Nullable Vouch due(OpenSuspicion suspicion, NodeId accuser) {
        MemberEntry suspect = suspicion.suspect();
        boolean objects = suspicion.accusers().contains(accuser) && hears(suspect.node());
        return objects
                ? new RosterBroadcast.Vouch(suspect.node(), suspect.incarnation(), suspect.refutation(), accuser)
                : null;
    }

    private boolean hears(NodeId node) {
        return context.links().heardWithin(node, KEEP_ALIVES * context.keepAliveMillis());
    }

    /** Whether the node may vouch once more for the suspect; if so, it is counted. */
    boolean accepts(OpenSuspicion suspicion, NodeId voucher) {
        MemberEntry suspect = suspicion.suspect();
        Counted count = counted.get(suspect.node());
        if (count == null || !suspicion.isOf(count.incarnation(), count.refutation())) {
            count = new Counted(suspect.incarnation(), suspect.refutation(), new ArrayList<>());
            counted.remove(suspect.node());
            counted.put(suspect.node(), count);
            if (counted.size() > BOUND) {
                counted.remove(counted.keySet().iterator().next());
            }
        }
        return count.count(voucher);
    }
}
