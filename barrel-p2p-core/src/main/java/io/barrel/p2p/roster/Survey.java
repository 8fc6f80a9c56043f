package io.barrel.p2p.roster;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Probes other members when this node loses several neighbours at once (docs/protocol.md, section 8.4). Others may
 * have failed too, without a neighbour that could detect it, and this node may have missed which nodes left. It probes
 * members until some have responded, and two more for each that did not.
 */
final class Survey {

    /** Probing begins when this many neighbours are lost within {@link #TOGETHER_MILLIS}. */
    static final int LOSSES = 2;

    static final long TOGETHER_MILLIS = 2_000;

    /** How many members must respond. */
    static final int ANSWERS = 3;

    /** How many members are dialled in the first wave; each later wave is twice as large. */
    static final int FIRST_WAVE = 4;

    /** Time between two waves, in milliseconds. */
    static final long WAVE_MILLIS = 200;

    /** Max members that are probed after one mass failure. */
    static final int MOST = 64;

    /** The min time between the beginnings of two series of probes, in milliseconds. */
    static final long PAUSE_MILLIS = 1_000;

    private final RosterContext context;
    private final Members members;
    private final Probing probing;
    private final Deque<Long> losses = new ArrayDeque<>();
    private final Set<NodeId> dialled = new HashSet<>();
    private final Set<NodeId> open = new HashSet<>();
    private long begunAt = -PAUSE_MILLIS;
    private boolean due;
    private int wave;
    private int answers;

    Survey(RosterContext context, Members members, Probing probing) {
        this.context = context;
        this.members = members;
        this.probing = probing;
    }

    /** A neighbour left or failed. */
    void neighborLost(long now) {
        losses.add(now);
        losses.removeIf(lostAt -> now - lostAt > TOGETHER_MILLIS);
        if (losses.size() >= LOSSES && !due) {
            due = true;
            schedule(Math.max(0, begunAt + PAUSE_MILLIS - now));
        }
    }

    private void schedule(long delayMillis) {
        context.schedule(new RosterTimer.Survey(), delayMillis);
    }

    void elapsed(long now) {
        if (due) {
            begin(now);
        }
        if (answers < ANSWERS) {
            dial(wave);
            wave *= 2;
            if (!open.isEmpty()) {
                schedule(WAVE_MILLIS);
            }
        }
    }

    private void begin(long now) {
        due = false;
        begunAt = now;
        losses.clear();
        dialled.clear();
        open.clear();
        wave = FIRST_WAVE;
        answers = 0;
    }

    private void dial(int most) {
        Predicate<NodeId> excluded =
                node -> dialled.contains(node) || context.links().isLinked(node);
        for (Peer peer : members.anyAlive(context.random(), Math.min(most, MOST - dialled.size()), excluded)) {
            dialled.add(peer.node());
            if (probing.dial(peer.node(), SuspicionReason.PROBE_FAILED, true)) {
                open.add(peer.node());
            }
        }
    }

    /** A probe ended. Returns whether it belongs to this series. */
    boolean ended(NodeId node, boolean reached) {
        if (!open.remove(node)) {
            return false;
        }
        if (reached) {
            answers++;
        } else {
            dial(2);
        }
        return true;
    }

    void stop() {
        due = false;
        losses.clear();
        open.clear();
        context.cancel(new RosterTimer.Survey());
    }
}
